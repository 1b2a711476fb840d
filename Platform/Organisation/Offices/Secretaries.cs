using Platform.Storage.Journal;

namespace Platform.Organisation;

/// <summary>A member as the server's commands name them.</summary>
[method: ExplicitConstructor]
public sealed record NamedMember(string Member, string Number, string Branch);

/// <summary>
/// Secretaries whom no officer appoints: the first one of a hub, and one named at the server where nobody is in charge.
/// </summary>
public sealed class Secretaries(HubDatabase database, IJournal journal)
{
    /// <summary>Those with this registration number, phone or name.</summary>
    public Task<IReadOnlyList<NamedMember>> Find(string who) =>
        database.Query<NamedMember>(
            $"""
            select m.id as member, m.number,
                {BranchOfGroup.PlaceName($"n")} as branch from member m join node n on n.id = m.node
            where m.number = {who} or m.phone = {who} or m.name = {who} order by m.number
            """
        );

    /// <summary>The name of the node's secretary; null where it has none.</summary>
    public Task<string?> Get(string node, DateTimeOffset now) =>
        database.First<string>(
            $"""
            select m.name from office o join member m on m.id = o.member where o.node = {node} and {Runs(now)}
            """
        );

    /// <summary>Whether the member can sign in without a new code.</summary>
    public async Task<bool> HasPassword(string member) =>
        await database.First<long>(
            $"select count(*) from credential where member = {member} and must_change = 0 and hash <> ''"
        ) > 0;

    /// <summary>
    /// Appoints as the hub itself, also while a hub runs. With somebody in charge, a set-up that was left half done is over.
    /// </summary>
    public async Task<Refusal?> Appoint(Actor member, NodeRow node, DateTimeOffset now)
    {
        var changes = new Changes()
            .May($"update setup set ended_at = {now} where ended_at is null and node = {node.Id}")
            .Then(await Appointment(database, member, node, now));
        return changes.Refusal
            ?? (
                await journal.AppendAsync(changes.ToWrites("hub", null, now)) == Commit.Done
                    ? null
                    : CommonRefusals.Overtaken
            );
    }

    /// <summary>The root, where it has nobody who could appoint or invite others.</summary>
    public static Task<NodeRow?> Leaderless(HubDatabase database, DateTimeOffset now) =>
        database.First<NodeRow>(
            $"""
            select n.id, n.parent, n.kind, n.name, n.path from node n where n.parent is null
                and substr(n.path, 1, 3) = '/b-'
                and not exists (
                    select 1 from office o where o.node = n.id and o.role in ('Secretary', 'Deputy', 'Organisation')
                        and o.ended_at is null and (o.until is null or o.until > {now}))
            """
        );

    /// <summary>The member takes the post from whoever has it, without a term, like an imported post.</summary>
    internal static async Task<Changes> Appointment(
        HubDatabase database,
        Actor member,
        NodeRow node,
        DateTimeOffset now
    )
    {
        if (
            (
                OfficeRules.Has(node.Kind, Role.Secretary)
                    ? Rights.Authorize(member.Category, member.Relation, Right.Stand)
                    : OfficeRefusals.Role
            ) is
            { } refusal
        )
        {
            return refusal;
        }

        var holder = await database.First<string>(
            $"select o.member from office o where o.node = {node.Id} and {Runs(now)}"
        );
        return holder == member.Member ? new Changes() : (
                holder is null
                    ? new Changes()
                    : OfficeService
                        .Change(OfficeActions.Dismiss, node.Id, holder, Role.Secretary)
                        .Must(
                            $"""
                            update office set term_until = until, until = {now}, ended_at = {now},
                                ended_why = 'dismissed'
                            where node = {node.Id} and member = {holder} and role = 'Secretary' and ended_at is null
                            """
                        )
            ).Then(OfficeService.Change(OfficeActions.Appoint, node.Id, member.Member, Role.Secretary)).Then(Promotion.Get(member.Member, node.Id, Role.Secretary)).May(OfficeService.Expire(node.Id, Role.Secretary, now)).Must($"insert into office (member, node, role, since) values ({member.Member}, {node.Id}, 'Secretary', {now})");
    }

    private static Sql Runs(DateTimeOffset now) =>
        $"o.role = 'Secretary' and o.ended_at is null and (o.until is null or o.until > {now})";
}
