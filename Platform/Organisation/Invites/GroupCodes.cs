namespace Platform.Organisation;

/// <summary>The code for an organisation's group chat.</summary>
[method: ExplicitConstructor]
public sealed record GroupCode(string Secret, DateTimeOffset Until)
{
    public override string ToString() => nameof(GroupCode);
}

/// <summary>
/// One code for everybody in an organisation and below it. It opens no account: it lets people ask for theirs.
/// </summary>
public sealed class GroupCodes(CommandRunner commands, HubDatabase database, TimeProvider clock) : IFeature
{
    /// <summary>The node's code, valid for the full time from now on.</summary>
    /// <param name="renew">The code that has been passed around stops working.</param>
    public async Task<(Refusal? Refusal, GroupCode? Code)> Show(Actor actor, string node, bool renew)
    {
        var now = clock.Now();
        var refusal = await commands.Run(
            new Changes()
                .May($"delete from group_code where node = {node} and (until <= {now} or {renew} = 1)")
                .May(
                    $"""
                    insert into group_code (node, secret, until)
                    values ({node}, {Ids.New("")}, {now + AccountLimits.CodeLife})
                    on conflict (node) do update set until = excluded.until
                    """
                )
                .Audit(InvitationActions.GroupCode, node),
            actor.Member
        );
        return (refusal, await database.First<GroupCode>($"select secret, until from group_code where node = {node}"));
    }

    /// <summary>The organisation whose code it is; null where it is unknown, replaced or expired.</summary>
    public Task<NodeRow?> Find(string? secret) =>
        database.First<NodeRow>(
            $"""
            select n.id, n.parent, n.kind, n.name, n.path from group_code c join node n on n.id = c.node
            where c.secret = {secret ?? ""} and c.until > {clock.Now()} and n.dissolved_at is null
            """
        );
}
