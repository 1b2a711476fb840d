using Platform.Organisation;

namespace Grains.Gatherings;

/// <summary>
/// SQL conditions that keep the log of a criticism and self-criticism meeting (生活会) confidential. Queries embed
/// them, and must use the table aliases that each one names.
/// </summary>
public static class LogPrivacy
{
    /// <summary>The body of an entry whose text was erased.</summary>
    public const string Blank = """{"authorName":"","text":""}""";

    /// <summary>True if the gathering <c>g</c> is a criticism meeting.</summary>
    public static Sql IsCriticismMeeting =>
        $"g.type in ({GatheringType.OrganisationalLife}, {GatheringType.DemocraticLife})";

    /// <summary>
    /// True unless the gathering <c>g</c> is a criticism meeting that the member may not read. Only those who were in
    /// the room may, and only if their account cannot have changed hands since. A reset (an officer issues a new
    /// sign-in code) casts that doubt until another officer, the witness, confirms who has the account. That restores
    /// access only if the reset came before the meeting closed.
    /// </summary>
    public static Sql IsReadableBy(string member) =>
        $"""
            (not {IsCriticismMeeting} or exists (select 1 from attendance_mark a where a.gathering = g.id and a.member = {member}
                and {IdentityLock.IsInSameHands(member, InsideSince)} and not {IdentityLock.AwaitsConfirmation(
                $"a.member"
            )}))
            """;

    /// <summary>
    /// True if the officer may see the flag <c>f</c>, a member's report of the message <c>m</c>. In a criticism meeting
    /// it goes to the officers who were in the room. Other officers get it only if no officer but the message's author
    /// was there. So the SQL denies it only if this officer may not read the log, and somebody else who attended
    /// (<c>i</c>) holds a moderating post (<c>o</c>) in an organisation (<c>n</c>) at or above the meeting's.
    /// </summary>
    public static Sql FlagReaches(string officer) =>
        $"""
            not exists (
                select 1 from gathering g join attendance_mark i on i.gathering = g.id
                    join office o on o.member = i.member join node n on n.id = o.node
                where g.id = f.gathering and not {IsReadableBy(officer)} and i.member <> m.author
                    and o.ended_at is null
                    and o.role in {Array.ConvertAll(Rights.ModeratorRoles, static role => role.ToString())}
                    and substr(g.node_path, 1, length(n.path)) = n.path)
            """;

    /// <summary>
    /// The time after which a reset denies access: the member's attendance mark <c>a</c> or, once a witness has
    /// confirmed the reset, the close of the meeting. If it is still open, no such reset is after that time.
    /// <c>code</c> is the reset's row, an alias that <see cref="IdentityLock.IsInSameHands"/> introduces.
    /// </summary>
    private static Sql InsideSince =>
        $"case when code.witness is null then a.at else coalesce(g.closed_at, code.at) end";
}
