using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>Where a hit stands in the order: the next page begins behind it.</summary>
/// <param name="Fit">0 where the words are the name, 1 where it begins with them, 2 where it holds them.</param>
/// <param name="Far">How many steps up from the searcher's place until a node has the hit below it.</param>
public readonly record struct Found(long Fit, long Far, string Id);

/// <summary>
/// What anyone signed in may find: an organisation, an enterprise, or what members founded; nobody who belongs to it.
/// </summary>
/// <param name="Kind">Absent for an enterprise.</param>
/// <param name="Line">What tells it from others of its name: the organisation above, a topic, an industry.</param>
/// <param name="Path">Of the node, or of the one that covers the enterprise.</param>
[method: ExplicitConstructor]
public sealed record Hit(
    string Id,
    string Name,
    NodeKind? Kind,
    string? Line,
    string? Region,
    string Path,
    long Fit,
    long Far
);

/// <summary>
/// What is looked for. <paramref name="Region"/>: how the six digits of the county begin; <paramref name="From"/>: path
/// of the searcher's place.
/// </summary>
/// <param name="After">The last hit of the page before.</param>
public sealed record FindSearch(string Words, string Region, string From, Found? After, int Count)
{
    /// <summary>
    /// What the searcher is interested in: among equal matches, what members founded about it comes first.
    /// </summary>
    public IReadOnlyList<string> Topics { get; init; } = [];
}

/// <summary>
/// Finds organisations, enterprises and what members founded: the best match first, then the nearest, then by name.
/// </summary>
public sealed class FindQueries(HubDatabase database) : IFeature
{
    /// <summary>So many steps up from the searcher's place are told apart.</summary>
    private const int Steps = 6;

    /// <summary>Organisations whose name holds the words.</summary>
    public async Task<IReadOnlyList<Hit>> Organisations(FindSearch search, CancellationToken cancellation = default)
    {
        Sql hits = $"""
            select p.id, p.name, p.kind, p.path, p.parent, p.region, {Fit(search, $"p.name")} as fit,
                {Far(search)} as far
            from node p
            where p.dissolved_at is null and p.kind not in ('Virtual', 'LifeGroup') and p.id <> 'x-outside'
                and {Holds(search, $"p.name")} and {InRegion(search)}
            """;
        var page = await Page(search, hits, cancellation);
        // The region of a node is its own or that of the nearest node above that names one: looked up for a page, not for every hit.
        return await database.Query<Hit>(
            $"""
            select n.id, n.name, n.kind, a.name as line,
                coalesce(n.region, (
                    select u.region from node u
                    where u.region is not null and n.path >= u.path
                        and n.path < substr(u.path, 1, length(u.path) - 1) || '0'
                    order by length(u.path) desc limit 1)) as region,
                n.path, n.fit, n.far
            from ({page}) n left join node a on a.id = n.parent
            order by n.fit, n.far, n.name, n.id
            """,
            cancellation
        );
    }

    /// <summary>Active virtual branches or life groups whose name or topic holds the words.</summary>
    public async Task<IReadOnlyList<Hit>> Founded(
        NodeKind kind,
        FindSearch search,
        CancellationToken cancellation = default
    )
    {
        Sql far =
            search.Topics.Count == 0
                ? Far(search)
                : $"""
                    case when {Any(
                        [.. search.Topics.Select(static topic => (Sql)$"{Like.Holding(topic)}")],
                        static topic => $"lower(v.topic || ' ' || n.name) like {topic} escape '!'"
                    )}
                        then 0 else 1 + {Far(search)} end
                    """;
        Sql hits = $"""
            select v.node as id, n.name, n.kind, v.topic || coalesce(' · ' || p.name, '') as line, null as region,
                n.path,
                {Fit(search, $"n.name", $"v.topic")} as fit, {far} as far
            from virtual_branch v join node n on n.id = v.node left join node p on p.id = v.county
                and p.dissolved_at is null
            where v.state = 'Active' and n.kind = {kind} and n.dissolved_at is null
                and {Holds(search, $"n.name", $"v.topic")} and {InRegion(search)}
            """;
        return await database.Query<Hit>(await Page(search, hits, cancellation), cancellation);
    }

    /// <summary>Running enterprises whose industry or name holds the words.</summary>
    public async Task<IReadOnlyList<Hit>> Enterprises(FindSearch search, CancellationToken cancellation = default)
    {
        Sql hits = $"""
            select e.id, e.name, null as kind,
                case when e.industry = '' then '' else e.industry || ' · ' end || case when e.region = '' then ''
                    else e.region || ' · ' end || p.name as line,
                null as region, p.path, {Fit(search, $"e.name", $"e.industry")} as fit, {Far(search)} as far
            from enterprise e join node p on p.id = e.node
            where e.state = 'Active' and p.dissolved_at is null and {Holds(search, $"e.name", $"e.industry")}
                and {InRegion(search)}
            """;
        return await database.Query<Hit>(await Page(search, hits, cancellation), cancellation);
    }

    private async Task<Sql> Page(FindSearch search, Sql hits, CancellationToken cancellation)
    {
        var (fit, far, id) = search.After ?? new Found(-1, -1, "");
        var name =
            id.Length == 0
                ? ""
                : await database.First<string>(
                    $"select name from node where id = {id} union all select name from enterprise where id = {id}",
                    cancellation
                ) ?? "";
        Sql page = $"""
            select * from ({hits}) hit
            where fit > {fit} or (fit = {fit}
                and (far > {far} or (far = {far} and (name > {name} or (name = {name} and id > {id})))))
            order by fit, far, name, id limit {Paging.Clamp(search.Count)}
            """;
        return page;
    }

    private static Sql Fit(FindSearch search, params Sql[] texts) =>
        $"""
            case when {Any(texts, text => $"lower({text}) = {search.Words.ToLowerInvariant()}")} then 0
                when {Any(texts, text =>
                $"lower({text}) like {Like.Beginning(search.Words)} escape '!'"
            )} then 1 else 2 end
            """;

    private static Sql Holds(FindSearch search, params Sql[] texts) =>
        Any(texts, text => $"lower({text}) like {Like.Holding(search.Words)} escape '!'");

    private static Sql Any(Sql[] texts, Func<Sql, Sql> test) =>
        $"({texts.Select(test).Aggregate<Sql>(static (one, other) => $"{one} or {other}")})";

    /// <summary>How far the hit's place in the tree, <c>p</c>, is from the searcher's.</summary>
    private static Sql Far(FindSearch search)
    {
        Sql near = $"";
        var path = search.From;
        for (var step = 0; step < Steps; step++)
        {
            // Above the root there is nothing that a path could lie in.
            near =
                $"{near} when p.path >= {path} and p.path < {(path.Length > 1 ? Paths.End(path) : path)} then {step}";
            path = path.Length > 1 ? path[..(path.LastIndexOf('/', path.Length - 2) + 1)] : path;
        }

        return $"case {near} else {Steps} end";
    }

    private static Sql InRegion(FindSearch search) =>
        $"""
            ({search.Region} = '' or exists (
                select 1 from node r
                where r.region like {Like.Beginning(search.Region)} escape '!' and p.path >= r.path
                and p.path < substr(r.path, 1, length(r.path) - 1) || '0'))
            """;
}
