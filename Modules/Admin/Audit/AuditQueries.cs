using System.Text.Json.Serialization;
using Modules.Cases;
using Modules.Registry;

namespace Modules.Admin;

/// <summary>An entry of the audit. Who, whom and where are told by the names that their ids stand for today.</summary>
/// <param name="Id">
/// Stays in the hub: a gap among the numbers would tell a reader of a line that is kept from them.
/// </param>
/// <param name="Removed">Retention has taken who, whom and the detail.</param>
[method: ExplicitConstructor]
internal sealed record AuditEntry(
    [property: JsonIgnore] long Id,
    long At,
    string Actor,
    string Action,
    string Subject,
    string Detail,
    string Place,
    bool Removed,
    [property: JsonIgnore] string ActorId,
    [property: JsonIgnore] string SubjectId
);

/// <summary>A look at a list with the member on it: who, in which way, at which gathering's or organisation's list.</summary>
[method: ExplicitConstructor]
internal sealed record AccessLogEntry(
    [property: JsonIgnore] long Id,
    long At,
    [property: NamesInText("Actor")] string By,
    string Action,
    string What,
    string Place
)
{
    [JsonIgnore]
    public string? Actor { get; init; }
}

/// <summary>What an id stands for.</summary>
internal sealed record AuditName(string Id, string Name);

/// <summary>
/// Reads the audit for officers above and for those whom it concerns. What members ask their branch in confidence
/// (<c>consultation.*</c>) and whom they hide from (<c>privacy.*</c>) is not for offices above: it is left out. So are
/// the lines of a case that involves the reader or has not come up to them, and of a dispute that was taken up against them. Throws where the database is away.
/// </summary>
internal sealed class AuditQueries(HubDatabase database, IEnumerable<IAuditSource> sources) : IFeature
{
    public const int Page = 50;
    private const int ManyPlaces = 12;

    /// <summary>The detail of a case's line <c>a</c> begins with its id.</summary>
    private static Sql CaseOfLine => $"substr(a.detail, 1, 25)";

    private Sql ActorName => Sql.FirstOf(sources.Select(static source => source.ActorName));

    private Sql ViewerName => Sql.FirstOf(sources.Select(static source => source.ActorNameShownToSubject));

    private Sql SubjectName => Sql.FirstOf(sources.Select(static source => source.SubjectName));

    /// <summary>A page of what was done in the subtree, newest first.</summary>
    /// <param name="kind">An action or what stands before its dot; empty: everything.</param>
    /// <param name="before">Position below which the page begins; null: from the newest.</param>
    public async Task<IReadOnlyList<AuditEntry>> OfSubtreeAsync(
        Actor reader,
        string path,
        string kind,
        long? from,
        long? to,
        long? before,
        CancellationToken cancellation
    )
    {
        var places = await database.First<long>(
            $"select count(*) from (select 1 from node where path >= {path} and path < {Paths.End(path)} limit {ManyPlaces}) few",
            cancellation
        );
        // The lines of a few places are sorted. Those of many are found sooner by reading the audit backwards.
        Sql place = places < ManyPlaces ? $"a.place" : (Sql)$"a.place || ''";
        return await database.Query<AuditEntry>(
            $"""
            select a.id, a.at, coalesce(who.name, {ActorName}, a.actor) as actor, a.action,
                coalesce(m.name, n.name, nullif(g.topic, ''), e.name, c.title, t.member_name, k.member_name,
                    {SubjectName}, a.subject) as subject,
                a.detail, p.name as place, case when a.salt = '' then 1 else 0 end as removed, a.actor as actor_id,
                    coalesce(t.member, k.member, a.subject) as subject_id
            from audit a
            join node p on p.id = {place}
            left join member who on who.id = a.actor
            left join member m on m.id = a.subject
            left join node n on n.id = a.subject
            left join gathering g on g.id = a.subject
            left join enterprise e on e.id = a.subject
            left join census c on c.id = a.subject
            left join transfer t on t.id = a.subject
            left join card k on k.id = a.subject
            where {ReadBy(reader, path)} and a.id < {before ?? long.MaxValue} and a.at >= {from ?? 0}
                and a.at < {to ?? long.MaxValue}
                and ({kind} = '' or a.action = {kind} or (a.action >= {kind + "."} and a.action < {kind + "/"}))
            order by a.id desc limit {Page}
            """,
            cancellation
        );
    }

    /// <summary>
    /// Marks an entry without its number: by its moment, its action, and its place among those of both that the reader
    /// reads.
    /// </summary>
    public async Task<string> MarkOf(Actor reader, string path, AuditEntry entry, CancellationToken cancellation) =>
        string.Join(
            '~',
            entry.At,
            entry.Action,
            await database.First<long>(
                $"select count(*) {Alike(reader, path, entry.Action, entry.At)} and a.id < {entry.Id}",
                cancellation
            )
        );

    /// <summary>Where the page with this mark begins. Null if it marks nothing that the reader reads.</summary>
    public async Task<long?> PositionOf(Actor reader, string path, string mark, CancellationToken cancellation) =>
        mark.Split('~') is [var moment, var action, var place]
        && long.TryParse(moment, out var at)
        && int.TryParse(place, out var nth)
        && nth >= 0
            ? await database.First<long?>(
                $"select a.id {Alike(reader, path, action, at)} order by a.id limit 1 offset {nth}",
                cancellation
            )
            : null;

    /// <summary>Looks of others at lists with the member on them, newest first, as far as they can be told.</summary>
    public Task<IReadOnlyList<AccessLogEntry>> LooksAtAsync(
        string member,
        long? before,
        int count,
        CancellationToken cancellation
    ) =>
        // A list is looked at by its gathering or by its organisation; of both the member was on the list.
        database.Query<AccessLogEntry>(
            $"""
            with recursive mine (id, parent) as (
                select n.id, n.parent from node n join member m on m.node = n.id where m.id = {member}
                union all
                select n.id, n.parent from node n join mine on n.id = mine.parent),
            looks as materialized (select a.id, a.at, a.actor, a.action, a.subject, a.place from audit a
            where a.actor <> {member} and a.id < {before ?? long.MaxValue}
                and (a.action like '%.look' or a.action like '%.export')
                and (a.subject = {member}
                    or {Sql.AnyOf(sources.Select(source => source.Listed(member)).OfType<Sql>())}
                    or a.subject in (select gathering from roster_line where member = {member})
                    or (a.action = {CaseActions.Look} and {CaseOfLine} in (select file from case_party
                        where member = {member} and role in ({PartyRole.Owner}, {PartyRole.Party})))
                    or (a.action in ('duty.look', 'unseen.look', 'members.look', 'people.export', 'gap.members.look',
                        'ledger.look', 'ledger.export', 'result.look', 'attendance.export', 'members.payers.look', 'evaluation.look', 'evaluation.export')
                        and a.subject in (select id from mine))
                    or (a.action = 'volunteering.short.look' and a.subject in (
                        select case when n.kind = 'Group' then n.parent else n.id end from member m
                            join node n on n.id = m.node where m.id = {member}))
                    or (a.action = 'transfer.pocket.look' and a.subject in (select id from mine) and exists (
                        select 1 from member m where m.id = {member} and {PocketService.WasListed($"a.at")})))
            order by a.id desc limit {count})
            select a.id, a.at, coalesce((select name from member where id = a.actor), {ViewerName}, '') as "by", a.action,
                coalesce((select name from node where id = a.subject), (select topic from gathering where id = a.subject), '') as what,
                coalesce((select name from node where id = a.place), '') as place, a.actor
            from looks a order by a.id desc
            """,
            cancellation
        );

    /// <summary>
    /// Names for the ids among <paramref name="ids"/>, as far as whoever reads the audit below <paramref name="path"/> may
    /// know them: units are no secret; a person is named to those whose audit covers the person's branch.
    /// </summary>
    public Task<IReadOnlyList<AuditName>> NamesAsync(string[] ids, string path, CancellationToken cancellation) =>
        database.Query<AuditName>(
            $"""
            select id, name from node where id in {ids}
            union all select id, name from enterprise where id in {ids}
            union all select id, title as name from census where id in {ids}
            union all
            select m.id, m.name from member m join node n on n.id = m.node
            where m.id in {ids} and n.path >= {path} and n.path < {Paths.End(path)}
            """,
            cancellation
        );

    /// <summary>Names of the nodes whose audit an officer may read.</summary>
    public Task<IReadOnlyList<AuditName>> NodesAsync(string[] ids, CancellationToken cancellation) =>
        database.Query<AuditName>(
            $"select id, name from node where dissolved_at is null and id in {ids} order by path",
            cancellation
        );

    private static Sql Alike(Actor reader, string path, string action, long at) =>
        $"from audit a join node p on p.id = a.place where a.action = {action} and a.at = {at} and {ReadBy(reader, path)}";

    private static Sql IsAtPostOf(Actor reader)
    {
        var posts = Array.ConvertAll(reader.Offices, static it => it.Node);
        Sql isAtPost = $"(a.place in {posts} or c.node in {posts} or coalesce(c.above, '') in {posts})";
        return isAtPost;
    }

    private static Sql ReadBy(Actor reader, string path) =>
        $"""
            p.path >= {path} and p.path < {Paths.End(path)}
                and not (a.action >= 'consultation.' and a.action < 'consultation/')
                and not (a.action >= 'privacy.' and a.action < 'privacy/')
                and not (a.action >= 'case.' and a.action < 'case/' and exists (
                    select 1 from case_file c
                    where c.id = {CaseOfLine} and ({CaseLists.Involves(reader)} or not {IsAtPostOf(reader)})))
                and not (a.action >= 'correction.' and a.action < 'correction/' and a.subject = a.place and exists (
                    select 1 from correction c where c.id = substr(a.detail, 1, 34)
                        and replace(c.barred, {reader.Member}, '') <> c.barred))
            """;
}
