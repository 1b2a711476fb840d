namespace Platform.Organisation;

/// <summary>Whose calendar address it is, and for how long it works.</summary>
[method: ExplicitConstructor]
public sealed record CalendarAddress(string Member, DateTimeOffset Since, DateTimeOffset Until);

/// <summary>
/// The secret address from which a calendar app fetches a member's meetings. A member has one at most, and it works for a year.
/// </summary>
public sealed class CalendarAddresses(HubDatabase database, CommandRunner commands, TimeProvider clock) : IFeature
{
    /// <summary>How long before the end the member is told.</summary>
    public static readonly TimeSpan Warning = TimeSpan.FromDays(30);

    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(365);

    /// <summary>When the address <c>a</c> ends.</summary>
    internal static Sql Until => $"coalesce(a.until, a.at + {(long)Lifetime.TotalMilliseconds})";

    private static Sql Rows => $"select a.member, a.at as since, {Until} as until from calendar_address a";

    /// <summary>The member's address, even if it has ended.</summary>
    public Task<CalendarAddress?> Get(string member, CancellationToken cancellation) =>
        database.First<CalendarAddress>($"{Rows} where a.member = {member}", cancellation);

    /// <summary>The address with this secret, if it still works.</summary>
    public Task<CalendarAddress?> Find(string secret, CancellationToken cancellation) =>
        database.First<CalendarAddress>(
            $"""
            {Rows} where a.hash = {SessionToken.IdOf(secret)} and {Until} > {clock.Now()}
                and not exists (select 1 from credential c where c.member = a.member and c.locked_at is not null)
            """,
            cancellation
        );

    /// <summary>Replaces the address, or revokes it where <paramref name="secret"/> is null.</summary>
    public Task<Refusal?> Set(string member, string? secret)
    {
        var changes = new Changes()
            .May($"delete from calendar_address where member = {member}")
            .Audit(TokenActions.Calendar, member);
        return commands.Run(
            secret is null
                ? changes
                : changes.Must(
                    $"insert into calendar_address (member, hash, at) values ({member}, {SessionToken.IdOf(secret)}, {clock.Now()})"
                ),
            member
        );
    }
}
