using Platform.Organisation;
using Platform.Storage.Queries;

namespace Grains.VirtualBranches;

/// <summary>
/// A virtual branch or life group in a list. <paramref name="County"/> is the committee that supervises it. Without one
/// it is in the "central queue", which the root organisation supervises.
/// </summary>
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

/// <summary>A virtual branch or life group that the member is in or has applied to.</summary>
/// <param name="Leads">Whether the member is its secretary or leader.</param>
/// <param name="Requested">Whether the member has only applied to join.</param>
/// <param name="Requests">The number of open applications. It is 0 for everybody but the leader.</param>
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

/// <summary>An application to join.</summary>
[method: ExplicitConstructor]
public sealed record JoinRequest(string Member, string Name, Category Category, long At);

/// <summary>
/// A member of a virtual branch or life group, as its leader and the officers in charge see them. It has no
/// registration number and no phone number.
/// </summary>
[method: ExplicitConstructor]
public sealed record VirtualMember(
    string Member,
    [property: NameOf("Member")] string Name,
    Category Category,
    string Unit,
    long Since
);

/// <summary>A committee that can supervise virtual branches.</summary>
[method: ExplicitConstructor]
public sealed record County(string Node, string Name, string? Above);

/// <summary>How many people are members of a virtual branch, and how many are secretaries of one.</summary>
[method: ExplicitConstructor]
public sealed record Signers(long Members, long Secretaries);

/// <summary>
/// The queries about virtual branches and life groups, which members set up on their own outside the formal
/// organisation tree. Their grain and their routes use them. Rosters are read only in pages, so a large branch costs no
/// more than a small one.
/// </summary>
public sealed class VirtualQueries(HubDatabase database) : IFeature
{
    /// <summary>The end of the year 9999 in Unix milliseconds. A larger value is not a valid time.</summary>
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

    /// <summary>Returns the stored state with its running election. The row's type explains the columns.</summary>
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

    /// <summary>Returns the few values by which the grain sees whether its cached row is outdated.</summary>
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

    /// <summary>Returns the election's encrypted count of ballots, or null if it was lost.</summary>
    internal Task<SecretTally?> Tally(string node, VirtualElection election) =>
        SecretTally.Read(database, node, election.Id, election.EmptyTally());

    internal async Task<VirtualTurnout> Turnout(string node, VirtualElection election)
    {
        var tally = await Tally(node, election);
        // Callers only ask whether nobody, or only the current voter, has yet to vote. So a partial list will do: any
        // (ballots + 2) electors include two who have not voted.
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

    /// <summary>Returns the member's relation to the virtual branch or life group.</summary>
    public async Task<VirtualMemberStatus> GetStatus(
        string node,
        string member,
        CancellationToken cancellation = default
    ) =>
        (
            await database.First<VirtualMemberStatus>(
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

    /// <summary>
    /// Returns the rules and the pledge that members sign, in the versions in force at <paramref name="now"/>. Each
    /// says whether <paramref name="member"/>, if one is given, has signed it.
    /// </summary>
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

    /// <summary>Returns every version of each text, the newest first, including future ones.</summary>
    public Task<IReadOnlyList<SignedText>> Versions(string member, CancellationToken cancellation) =>
        Texts($"", member, cancellation);

    /// <summary>
    /// Counts the people who would have to sign a new version of a text. It scans all current memberships, so call it
    /// rarely.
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

    /// <summary>Returns the branches whose election or secretary's activity is due for a check, oldest first.</summary>
    public Task<IReadOnlyList<string>> Due(DateTimeOffset now, int count, CancellationToken cancellation = default) =>
        database.Query<string>(
            $"select node from virtual_branch where due_at <= {now} order by due_at limit {count}",
            cancellation
        );

    /// <summary>Returns a page of the public directory: the active ones whose name or topic matches.</summary>
    public Task<IReadOnlyList<VirtualSummary>> ListPublic(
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

    /// <summary>
    /// Returns a page of the active and suspended virtual branches that the committees at or below
    /// <paramref name="path"/> supervise.
    /// </summary>
    public Task<IReadOnlyList<VirtualSummary>> ListInCounty(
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

    /// <summary>
    /// Returns a page of the central queue: those without a county or whose county was dissolved, including life
    /// groups.
    /// </summary>
    public Task<IReadOnlyList<VirtualSummary>> ListWithoutCounty(
        string search,
        VirtualSummary? after,
        int? count = null,
        CancellationToken cancellation = default
    ) => Page($"v.state in ('Active', 'Suspended') and c.id is null", search, after, count, cancellation);

    /// <summary>Returns the summary, or null if the branch does not exist or has ended.</summary>
    public Task<VirtualSummary?> Find(string? id, CancellationToken cancellation = default) =>
        database.First<VirtualSummary>(
            $"{Select} where v.node = {id ?? ""} and v.state in ('Active', 'Suspended')",
            cancellation
        );

    /// <summary>Returns those that the member is in or has applied to, at most <see cref="Paging.Max"/>.</summary>
    public Task<IReadOnlyList<OwnVirtual>> ListForMember(string member, CancellationToken cancellation = default) =>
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

    /// <summary>Returns a page of the applications made after the given time, the oldest first.</summary>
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
    /// Returns a page of the roster in the order of joining, optionally filtered by name. <paramref name="since"/> and
    /// <paramref name="member"/> identify the last row of the previous page.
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

    /// <summary>Returns the members' names by id.</summary>
    public async Task<IReadOnlyDictionary<string, string>> Names(
        string[] members,
        CancellationToken cancellation = default
    ) =>
        members.Length == 0
            ? new Dictionary<string, string>()
            : (
                await database.Query<NameRow>($"select id, name from member where id in {members}", cancellation)
            ).ToDictionary(static row => row.Id, static row => row.Name, StringComparer.Ordinal);

    /// <summary>Returns the committees whose name contains the search text, higher levels first.</summary>
    public Task<IReadOnlyList<County>> Counties(string search, int count, CancellationToken cancellation = default) =>
        Counties(
            $"n.name like {Like.Word(search)} escape '!' order by length(n.path), n.name, n.id limit {count}",
            cancellation
        );

    /// <summary>Returns the committee with this id, region or name, or null if there is none.</summary>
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

    // The newest come first. The next page continues after the founding time and id of the last row.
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
