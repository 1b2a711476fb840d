using System.Security.Cryptography;
using System.Text;
using Dapper;
using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Queries;

namespace Grains.VirtualBranches;

/// <summary>A text that members sign, in one version. The names of documents are stored; never rename one.</summary>
/// <param name="Signed">The member who asks has signed this version, or a later one.</param>
[method: ExplicitConstructor]
public sealed record SignedText(
    string Document,
    long Version,
    string TitleZh,
    string TitleEn,
    string TextZh,
    string TextEn,
    string Sha256,
    long EffectiveAt,
    bool Signed
)
{
    /// <summary>虚拟党支部成立规则: signed by every member of a virtual branch.</summary>
    public const string Rules = "virtual-rules";

    /// <summary>虚拟党支部书记公约: signed by its secretary.</summary>
    public const string Pledge = "virtual-pledge";

    /// <summary>
    /// What a signature is of: the UTF-8 text in Chinese, a line feed, and in English; lower-case hex.
    /// </summary>
    public static string Hash(string zh, string en) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{zh}\n{en}")));
}

/// <summary>A virtual branch or life group on a list. <paramref name="County"/> and its name are null in the central queue.</summary>
[method: ExplicitConstructor]
public sealed record VirtualSummary(
    string Id,
    NodeKind Kind,
    string Name,
    string Topic,
    string? County,
    string? CountyName,
    long FoundedAt,
    int Members,
    VirtualState State,
    long SeenAt
);

/// <summary>One of the member's own. <paramref name="Leads"/>: holds its post; <paramref name="Requested"/>: has asked to join.</summary>
/// <param name="Requests">How many wait for an answer, for its leader alone.</param>
[method: ExplicitConstructor]
public sealed record OwnVirtual(
    string Id,
    NodeKind Kind,
    string Name,
    string Topic,
    int Members,
    VirtualState State,
    bool Leads,
    bool Requested,
    int Requests,
    bool Electing
);

/// <summary>Who has asked to join.</summary>
[method: ExplicitConstructor]
public sealed record JoinRequest(string Member, string Name, Category Category, long At);

/// <summary>A member of a virtual branch or life group, for its leader and the officers in charge: no number, no phone.</summary>
[method: ExplicitConstructor]
public sealed record VirtualMember(
    string Member,
    [property: NameOf("Member")] string Name,
    Category Category,
    string Unit,
    long Since
);

/// <summary>A committee that may be in charge.</summary>
[method: ExplicitConstructor]
public sealed record County(string Node, string Name, string? Above);

/// <summary>How many are in a virtual branch, and how many lead one.</summary>
[method: ExplicitConstructor]
public sealed record Signers(long Members, long Secretaries);

/// <summary>
/// Reads virtual branches and life groups. Nothing here reads a roster but page by page, so a large one costs what a
/// small one does.
/// </summary>
public sealed class VirtualQueries(HubDatabase database) : IFeature
{
    /// <summary>Unix milliseconds at the end of the year 9999: later ones are no moments.</summary>
    public const long MaxMoment = 253_402_300_799_000;

    private static readonly Sql Select = $"""
        select v.node as id, n.kind, n.name, v.topic, c.id as county, c.name as county_name, v.founded_at, v.members,
            v.state, v.seen_at
        from virtual_branch v join node n on n.id = v.node left join node c on c.id = v.county
            and c.dissolved_at is null
        """;

    private static readonly Sql CountyPath =
        $"select c.path from node c where c.id = v.county and c.dissolved_at is null";

    private static readonly Sql Secretary = $"""
        select o.member from office o where o.node = v.node and o.until is null and o.role in ('Secretary', 'GroupLeader')
        """;

    public async Task<VirtualBranchRow?> Row(string node, CancellationToken cancellation = default)
    {
        var row = await database.First<VirtualBranchRow>(
            $"""
            select v.node, n.kind, n.name, v.founder, v.founded_at, v.topic, v.about, v.county,
                ({CountyPath}) as county_path, v.state, v.reason, v.open_joining, v.member_summons, v.members,
                ({Secretary}) as secretary,
                v.heir, v.seen_at, v.due_at, v.version, v.election as election_id
            from virtual_branch v join node n on n.id = v.node where v.node = {node}
            """,
            cancellation
        );
        return row?.ElectionId is { } id ? row with { Election = await Election(id, cancellation) } : row;
    }

    internal Task<VirtualStamp?> Stamp(string node) =>
        database.First<VirtualStamp>(
            $"""
            select v.version, n.name, ({CountyPath}) as county_path, ({Secretary}) as secretary
            from virtual_branch v join node n on n.id = v.node where v.node = {node}
            """
        );

    internal Task<IReadOnlyList<string>> Applicants(string node) =>
        database.Query<string>($"select member from join_request where node = {node}");

    internal async Task<VirtualElection> Election(string id, CancellationToken cancellation = default)
    {
        var election = (
            await database.First<ElectionRow>(
                $"select cause, opened_at, closes_at, ballots from virtual_election where id = {id}",
                cancellation
            )
        )!;
        var stood = await database.Query<(string Member, int Place, bool Withdrawn)>(
            $"select member, place, withdrawn from virtual_candidate where election = {id} order by at, member",
            cancellation
        );
        return new VirtualElection(
            id,
            election.Cause,
            election.OpenedAt,
            election.ClosesAt,
            election.Ballots,
            [.. stood.Where(static it => !it.Withdrawn).Select(static it => it.Member)],
            stood.ToDictionary(static it => it.Member, static it => it.Place)
        );
    }

    internal Task<SecretTally?> Tally(string node, VirtualElection election) =>
        SecretTally.Read(database, node, election.Id, election.EmptyTally());

    internal async Task<VirtualTurnout> Turnout(string node, VirtualElection election)
    {
        var tally = await Tally(node, election);
        // Among two electors more than there are ballots, two have not voted.
        var electors = await database.Query<string>($"{Electors(node)} limit {(tally?.Ballots ?? 0) + 2}");
        return new VirtualTurnout(tally, [.. electors.Where(member => tally?.HasVoted(member) != true)]);
    }

    internal Task<string?> LastElection(string node) =>
        database.First<string>(
            $"select id from virtual_election where node = {node} and closed_at is not null order by closed_at desc limit 1"
        );

    private static Sql Electors(string node) =>
        $"""
            select x.member from virtual_branch v join virtual_election e on e.id = v.election
                join membership x on x.node = v.node
            where v.node = {node} and x.until is null and x.since <= e.opened_at
                and (select p.category from member p where p.id = x.member) in ('Full', 'Probationary', 'Disciplined')
            """;

    /// <summary>How the member stands to it.</summary>
    public async Task<VirtualPlace> Place(string node, string member, CancellationToken cancellation = default) =>
        (
            await database.First<VirtualPlace>(
                $"""
                select
                    case when exists (select 1 from membership where member = {member} and node = {node}
                        and until is null) then 1 else 0 end as member,
                    case when exists (select 1 from join_request where node = {node} and member = {member}) then 1
                        else 0 end as requested,
                    (select count(*) from membership where member = {member}
                    and kind = {OutsideTree.MembershipOf(OutsideTree.KindOf(node))}
                    and until is null) as memberships,
                    coalesce((select max(version) from signature where member = {member}
                        and document = 'virtual-rules'), 0) as rules,
                    coalesce((select max(version) from signature where member = {member}
                        and document = 'virtual-pledge'), 0) as pledge,
                    case when exists ({Electors(node)} and x.member = {member}) then 1 else 0 end as elector
                """,
                cancellation
            )
        )!;

    /// <summary>Texts in force at <paramref name="now"/>: the latest version of each.</summary>
    public Task<IReadOnlyList<SignedText>> Texts(
        DateTimeOffset now,
        string member = "",
        CancellationToken cancellation = default
    )
    {
        Sql latest = $"""
            where t.effective_at <= {now}
                and not exists (select 1 from signed_text x where x.document = t.document and x.version > t.version
                    and x.effective_at <= {now})
            """;
        return Texts(latest, member, cancellation);
    }

    /// <summary>Every version of each text, the newest first, those to come as well.</summary>
    public Task<IReadOnlyList<SignedText>> Versions(string member, CancellationToken cancellation) =>
        Texts($"", member, cancellation);

    /// <summary>
    /// Whom a new version concerns: how many are in a virtual branch, and how many lead one. Counts every running
    /// membership, so ask rarely.
    /// </summary>
    public async Task<Signers> Signers(CancellationToken cancellation) =>
        (
            await database.First<Signers>(
                $"""
                select (select count(distinct member) from membership where kind = 'Virtual'
                    and until is null) as members,
                    (select count(distinct o.member) from office o join virtual_branch v on v.node = o.node
                        where o.ended_at is null and o.role = 'Secretary' and o.node like 'v-%') as secretaries
                """,
                cancellation
            )
        )!;

    /// <summary>Those that the clock has to wake, the longest due first.</summary>
    public Task<IReadOnlyList<string>> Due(DateTimeOffset now, int count, CancellationToken cancellation = default) =>
        database.Query<string>(
            $"select node from virtual_branch where due_at <= {now} order by due_at limit {count}",
            cancellation
        );

    /// <summary>What may be shown to anyone: active ones of the kind whose name or topic contains the word.</summary>
    public Task<IReadOnlyList<VirtualSummary>> Register(
        NodeKind kind,
        string search,
        string? county,
        VirtualSummary? after,
        int? count = null,
        CancellationToken cancellation = default
    ) =>
        Page(
            $"v.state = 'Active' and n.kind = {kind} and ({county ?? ""} = '' or v.county = {county ?? ""})",
            search,
            after,
            count,
            cancellation
        );

    /// <summary>Those under the committees at <paramref name="path"/> or below that have not ended.</summary>
    public Task<IReadOnlyList<VirtualSummary>> OfCounty(
        string path,
        string search,
        VirtualSummary? after,
        int? count = null,
        CancellationToken cancellation = default
    ) =>
        Page(
            $"""
            v.state in ('Active', 'Suspended') and n.kind = 'Virtual' and c.path >= {path} and c.path < {Paths.End(
                path
            )}
            """,
            search,
            after,
            count,
            cancellation
        );

    /// <summary>The central queue: no county, or one that is no more; life groups are there as well.</summary>
    public Task<IReadOnlyList<VirtualSummary>> Queue(
        string search,
        VirtualSummary? after,
        int? count = null,
        CancellationToken cancellation = default
    ) => Page($"v.state in ('Active', 'Suspended') and c.id is null", search, after, count, cancellation);

    /// <summary>One as a list shows it; null where there is none or it has ended.</summary>
    public Task<VirtualSummary?> One(string? id, CancellationToken cancellation = default) =>
        database.First<VirtualSummary>(
            $"{Select} where v.node = {id ?? ""} and v.state in ('Active', 'Suspended')",
            cancellation
        );

    /// <summary>Those the member is in or has asked to join, at most <see cref="Paging.Max"/>.</summary>
    public Task<IReadOnlyList<OwnVirtual>> OfMember(string member, CancellationToken cancellation = default) =>
        database.Query<OwnVirtual>(
            $"""
            select v.node as id, n.kind, n.name, v.topic, v.members, v.state, mine.leads, mine.requested,
                case when mine.leads = 1 then (select count(*) from join_request r where r.node = v.node)
                    else 0 end as requests,
                case when v.election is not null then 1 else 0 end as electing
            from (
                select s.node, s.since as at, 0 as requested,
                    case when exists (select 1 from office o where o.node = s.node and o.member = s.member
                        and o.until is null) then 1 else 0 end as leads
                from membership s where s.member = {member} and s.until is null and s.kind in ('Virtual', 'Life')
                union all
                select node, at, 1, 0 from join_request where member = {member}) mine
            join virtual_branch v on v.node = mine.node join node n on n.id = v.node
            where n.dissolved_at is null
            order by mine.requested desc, mine.at, v.node limit {Paging.Max}
            """,
            cancellation
        );

    /// <summary>Requests, the oldest first, after the moment given; at most <see cref="Paging.Default"/>.</summary>
    public Task<IReadOnlyList<JoinRequest>> Requests(
        string node,
        long after,
        CancellationToken cancellation = default
    ) =>
        database.Query<JoinRequest>(
            $"""
            select r.member, m.name, m.category, r.at from join_request r join member m on m.id = r.member
            where r.node = {node} and r.at > {after} order by r.at, r.member limit {Paging.Default}
            """,
            cancellation
        );

    public async Task<int> RequestCount(string node, CancellationToken cancellation = default) =>
        (int)await database.First<long>($"select count(*) from join_request where node = {node}", cancellation);

    /// <summary>
    /// A page of the roster in the order of joining, after the row given; with a word, those whose name contains it.
    /// </summary>
    public Task<IReadOnlyList<VirtualMember>> Roster(
        string node,
        string? search,
        long since,
        string member,
        int? count = null,
        CancellationToken cancellation = default
    )
    {
        Sql named = $" and m.name like {Like.Word(search ?? "")} escape '!'";
        return database.Query<VirtualMember>(
            $"""
            select s.member, m.name, m.category,
                {BranchOfGroup.PlaceName($"h")} as unit, s.since
            from membership s join member m on m.id = s.member join node h on h.id = m.node
            where s.node = {node} and s.until is null and s.kind in ('Virtual', 'Life')
                and (s.since, s.member) > ({since}, {member}){(string.IsNullOrEmpty(search) ? Nothing : named)}
            order by s.since, s.member limit {Paging.Clamp(count)}
            """,
            cancellation
        );
    }

    /// <summary>Names by member id.</summary>
    public async Task<IReadOnlyDictionary<string, string>> Names(
        string[] members,
        CancellationToken cancellation = default
    ) =>
        members.Length == 0
            ? new Dictionary<string, string>()
            : (
                await database.Query<NameRow>($"select id, name from member where id in {members}", cancellation)
            ).ToDictionary(static row => row.Id, static row => row.Name, StringComparer.Ordinal);

    /// <summary>Committees whose name contains the word, the higher first.</summary>
    public Task<IReadOnlyList<County>> Counties(string search, int count, CancellationToken cancellation = default) =>
        Counties(
            $"n.name like {Like.Word(search)} escape '!' order by length(n.path), n.name, n.id limit {count}",
            cancellation
        );

    /// <summary>The committee that a lookup names by id, region or name; null where there is none.</summary>
    public async Task<County?> CountyOf(string key, CancellationToken cancellation = default) =>
        await Counties(
            $"(n.id = {key} or n.region = {key} or n.name = {key}) order by length(n.path), n.id limit 1",
            cancellation
        )
            is [var found]
            ? found
            : null;

    private static readonly Sql Nothing = $"";

    private Task<IReadOnlyList<County>> Counties(Sql which, CancellationToken cancellation) =>
        database.Query<County>(
            $"""
            select n.id as node, n.name, p.name as above from node n left join node p on p.id = n.parent
            where n.kind = 'Committee' and n.dissolved_at is null and {which}
            """,
            cancellation
        );

    private Task<IReadOnlyList<SignedText>> Texts(Sql which, string member, CancellationToken cancellation) =>
        database.Query<SignedText>(
            $"""
            select t.document, t.version, t.title_zh, t.title_en, t.text_zh, t.text_en, t.sha256, t.effective_at,
                case when exists (select 1 from signature s where s.member = {member} and s.document = t.document
                    and s.version >= t.version)
                    then 1 else 0 end as signed
            from signed_text t {which} order by t.document desc, t.version desc
            """,
            cancellation
        );

    // The youngest first; (founding, id) continues a page.
    private Task<IReadOnlyList<VirtualSummary>> Page(
        Sql which,
        string search,
        VirtualSummary? after,
        int? count,
        CancellationToken cancellation
    ) =>
        database.Query<VirtualSummary>(
            $"""
            {Select}
            where {which}
                and ({search} = '' or n.name like {Like.Word(search)} escape '!'
                or v.topic like {Like.Word(search)} escape '!')
                and (v.founded_at < {after?.FoundedAt ?? long.MaxValue}
                or (v.founded_at = {after?.FoundedAt ?? long.MaxValue} and v.node > {after?.Id ?? ""}))
            order by v.founded_at desc, v.node limit {Paging.Clamp(count)}
            """,
            cancellation
        );

    [method: ExplicitConstructor]
    private sealed record NameRow(string Id, string Name);

    [method: ExplicitConstructor]
    private sealed record ElectionRow(string Cause, DateTimeOffset OpenedAt, DateTimeOffset ClosesAt, int Ballots);
}
