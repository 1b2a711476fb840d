namespace Platform.Organisation;

/// <summary>Changes who may see that the member belongs to the organisation; the member's own command.</summary>
/// <param name="Conflicts">Names of people who may not see the member's in any list.</param>
public sealed record SetPrivacy(string? RequestId, Audience? Audience, [Text(40)] string?[]? Conflicts);

/// <summary>What members have chosen about who sees them.</summary>
public sealed class PrivacyService(CommandRunner commands, HubDatabase database, UnconfirmedAccounts accounts)
    : IFeature
{
    public Task<Refusal?> Set(string member, SetPrivacy request) =>
        commands.Run(member, request.RequestId, "privacy", async now =>
            await CheckAccount(member) ?? Decide(member, request, now)
        );

    public async Task<PrivacySettings> OfAsync(string member, CancellationToken cancellation = default) =>
        new(
            Enum.Parse<Audience>(
                await database.First<string>($"select audience from privacy where member = {member}", cancellation)
                    ?? nameof(Audience.Members)
            ),
            [
                .. await database.Query<string>(
                    $"select name from privacy_conflict where member = {member} order by name",
                    cancellation
                ),
            ]
        );

    /// <summary>An unconfirmed account can't undo a choice that is older than its code, or read from whom the member hides.</summary>
    public async Task<Refusal?> CheckAccount(string member) =>
        await accounts.CheckEarlier(
            member,
            await database.First<DateTimeOffset?>(
                $"""
                select changed_at from privacy p where member = {member}
                    and (audience <> 'Members' or exists (select 1 from privacy_conflict c where c.member = p.member))
                """
            )
        );

    // The audit says that the settings changed, never whom they name.
    private static Changes Decide(string member, SetPrivacy request, DateTimeOffset now)
    {
        if (
            request is not { Audience: { } audience, Conflicts: { } typed }
            || !Enum.IsDefined(audience)
            || typed.Contains(null)
        )
        {
            return CommonRefusals.Invalid;
        }

        if (
            Texts.Each(() => request.Conflicts)?.Distinct().ToArray()
            is not { Length: <= PrivacySettings.MaxConflicts } names
        )
        {
            return PrivacyRefusals.Names;
        }

        var changes = new Changes()
            .Must(
                $"""
                insert into privacy (member, audience, changed_at) values ({member}, {audience}, {now})
                on conflict (member) do update set audience = excluded.audience, changed_at = excluded.changed_at
                """
            )
            .May($"delete from privacy_conflict where member = {member}")
            .Audit(PrivacyActions.Set, member, $"{audience}")
            .Push(member, NoticeKinds.Me, member);
        foreach (var name in names)
        {
            changes.Must($"insert into privacy_conflict (member, name) values ({member}, {name})");
        }

        return changes;
    }
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class PrivacyActions
{
    public const string Set = "privacy.set";
}
