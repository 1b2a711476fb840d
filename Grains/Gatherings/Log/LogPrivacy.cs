using Platform.Organisation;
using Platform.Storage;

namespace Grains.Gatherings;

/// <summary>Who may read what was said in a meeting, as SQL conditions.</summary>
public static class LogPrivacy
{
    /// <summary>The body of an entry whose text was erased.</summary>
    public const string Blank = """{"authorName":"","text":""}""";

    /// <summary>Whether the gathering <c>g</c> is a 生活会.</summary>
    public static Sql IsLife => $"g.type in ({GatheringType.OrganisationalLife}, {GatheringType.DemocraticLife})";

    /// <summary>
    /// A condition on the gathering <c>g</c>: the log of a 生活会 is only for the people who were inside, in the hands that their
    /// account was in then. An account that was reset before the meeting closed reads it once its owner is confirmed.
    /// </summary>
    public static Sql IsReadableBy(string member) =>
        $"""
            (not {IsLife} or exists (select 1 from attendance_mark a where a.gathering = g.id and a.member = {member}
                and {IdentityLock.IsInSameHands(member, InsideSince)} and not {IdentityLock.AwaitsConfirmation(
                $"a.member"
            )}))
            """;

    /// <summary>
    /// A condition on the flag <c>f</c> of the message <c>m</c>. In a 生活会 it is for the officers who were inside, and goes to the
    /// others only if none but its author was.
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

    private static Sql InsideSince =>
        $"case when code.witness is null then a.at else coalesce(g.closed_at, code.at) end";
}
