namespace Platform.Organisation;

/// <summary>
/// The person who has to act for an organisation: its secretary, else its deputies, else whoever acts for the level
/// above.
/// </summary>
public sealed class Responsible(HubDatabase database) : IFeature
{
    /// <summary>
    /// Ids of the organisations for which the member has to act. Groups are left out: they count to their branch.
    /// </summary>
    public static Sql Nodes(string member, DateTimeOffset now) => From($"o.member = {member}", now);

    /// <summary>The same, by the posts that the actor comes with.</summary>
    public static Sql Nodes(Actor officer, DateTimeOffset now) =>
        From(
            $"o.member = {officer.Member} and o.node in {officer.Offices.Select(static it => it.Node).ToArray()}",
            now
        );

    private static Sql From(Sql posts, DateTimeOffset now) =>
        $"""
            with recursive acts (id) as (
                select o.node from office o
                where {posts} and {Leads(now)} and (o.role = 'Secretary' or not exists (
                    select 1 from office s where s.node = o.node and s.role = 'Secretary' and s.ended_at is null
                        and (s.until is null or s.until > {now})))
                union
                select n.id from acts join node n on n.parent = acts.id
                where n.dissolved_at is null and n.kind <> 'Group'
                and not exists (select 1 from office o where o.node = n.id and {Leads(now)}))
            select id from acts
            """;

    /// <summary>Reads the secretaries and deputies of these paths' nodes and of all above them.</summary>
    public async Task<Leaders> Along(
        IEnumerable<string> paths,
        DateTimeOffset now,
        CancellationToken cancellation = default
    ) =>
        new(
            (
                await database.Query<(string Node, string Member, bool IsSecretary)>(
                    $"""
                    select o.node, o.member, case when o.role = 'Secretary' then 1 else 0 end from office o
                    where o.node in {paths.SelectMany(NodePaths.Upwards).Distinct().ToArray()} and {Leads(now)}
                    order by o.since, o.member
                    """,
                    cancellation
                )
            ).ToLookup(static it => it.Node, static it => (it.Member, it.IsSecretary))
        );

    /// <summary>Whether the post <c>o</c> is a secretary's or deputy's that is still held.</summary>
    public static Sql Leads(DateTimeOffset now) =>
        $"o.role in ('Secretary', 'Deputy') and o.ended_at is null and (o.until is null or o.until > {now})";
}

/// <summary>The secretaries and deputies along some paths.</summary>
public sealed class Leaders(ILookup<string, (string Member, bool IsSecretary)> posts)
{
    /// <summary>Who has to act for the node of this path.</summary>
    public string[] Acting(string path) => Nearest(NodePaths.Upwards(path));

    /// <summary>Who has to act for the level above it.</summary>
    public string[] Above(string path) => Nearest(NodePaths.Upwards(path).Skip(1));

    /// <summary>Who sees its changes live: its secretary and deputies, and the level above.</summary>
    public IEnumerable<string> Watching(string path) =>
        posts[NodePaths.Upwards(path)[0]].Select(static it => it.Member).Union(Above(path));

    private string[] Nearest(IEnumerable<string> line) =>
        line.FirstOrDefault(posts.Contains) is { } node
            ? [.. posts[node].GroupBy(static it => it.IsSecretary, static it => it.Member).MaxBy(static it => it.Key)!]
            : [];
}
