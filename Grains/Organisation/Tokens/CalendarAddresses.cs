using Storage;

namespace Grains.Organisation;

/// <summary>
/// The secret address from which a calendar app fetches a member's meetings. A member has one at most.
/// </summary>
public sealed class CalendarAddresses(HubDatabase database, CommandRunner commands, TimeProvider clock) : IFeature
{
    public Task<DateTimeOffset?> Since(string member, CancellationToken cancellation) =>
        database.First<DateTimeOffset?>($"select at from calendar_address where member = {member}", cancellation);

    public Task<string?> Owner(string secret, CancellationToken cancellation) =>
        database.First<string>(
            $"""
            select a.member from calendar_address a where a.hash = {SessionToken.IdOf(secret)}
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
