using Platform.Organisation;

namespace Grains.Gatherings;

/// <summary>
/// Implements the queries about past gatherings that lower projects need but cannot make themselves: how active a
/// branch and its clubs (linked life groups) are, and which gathering a member's points came from.
/// </summary>
public sealed class GatheringHistory(HubDatabase database) : IFeature, IGatheringHistory, IPointOrigin
{
    public Task<IReadOnlyList<LinkedClub>> Clubs(
        string branch,
        DateTimeOffset since,
        CancellationToken cancellation = default
    ) =>
        database.Query<LinkedClub>(
            $"""
            select l.club as id, n.name, v.topic, l.since,
                (select count(*) from gathering g where g.node = l.club and g.opened_at >= l.since
                    and g.opened_at >= {since}) as held,
                (select max(g.opened_at) from gathering g where g.node = l.club and g.opened_at >= l.since) as last_at
            from club_link l join node n on n.id = l.club join virtual_branch v on v.node = l.club
            where l.branch = {branch} and l.until is null and n.dissolved_at is null
            order by n.name, l.club limit {ClubService.MaxLines}
            """,
            cancellation
        );

    public async Task<(int Own, int ByClubs)> Activity(
        string branch,
        string path,
        DateTimeOffset since,
        CancellationToken cancellation = default
    )
    {
        var own = await database.First<long>(
            $"""
            select count(*) from node n cross join gathering g
            where n.path >= {path} and n.path < {Paths.End(path)} and g.node = n.id and g.opened_at >= {since}
            """,
            cancellation
        );
        // A link that has ended counts for the time that it lasted. A gathering counts once, even if it falls within
        // several links.
        var byClubs = await database.First<long>(
            $"""
            select count(distinct g.id) from club_link l join gathering g on g.node = l.club
            where l.branch = {branch} and g.opened_at >= {since} and g.opened_at >= l.since
                and (l.until is null or g.opened_at < l.until)
            """,
            cancellation
        );
        return ((int)own, (int)byClubs);
    }

    public async Task<bool> HasGathered(NodeRow node, CancellationToken cancellation) =>
        await database.First<string>(
            $"""
            select g.id from node n join gathering g on g.node = n.id
            where n.path >= {node.Path} and n.path < {Paths.End(node.Path)} limit 1
            """,
            cancellation
        )
            is not null;

    public async Task<DateTimeOffset?> LastAttended(string node, string member, DateTimeOffset since)
    {
        var last = await database.First<long>(
            $"""
            select coalesce(max(a.at), 0) from attendance_mark a join gathering g on g.id = a.gathering
            where a.member = {member} and g.node = {node} and g.voided = 0 and a.at > {since}
            """
        );
        return last == 0 ? null : last.Moment();
    }

    public Sql WasVoidedAt(Sql id, Sql at) => Sql.AnyRow($"meeting_void where gathering = {id} and voided_at = {at}");

    public Sql TypeOf(Sql id) => $"select type from gathering where id = {id}";

    public Sql Title(Sql id) => $"select topic from gathering where id = {id}";
}
