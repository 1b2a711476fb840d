namespace Platform.Organisation;

/// <summary>What a count begins from.</summary>
/// <param name="Position">The last change that it holds.</param>
public sealed record CountsBasis(long Position, IReadOnlyList<CountedNode> Nodes, IReadOnlyList<CountedPeople> People);

/// <summary>A node as far as counting goes.</summary>
[method: ExplicitConstructor]
public sealed record CountedNode(
    string Id,
    string? Parent,
    string? SectorParent,
    NodeKind Kind,
    string Name,
    bool Dissolved
);

/// <summary>People of one category and relation on one node's own roster.</summary>
[method: ExplicitConstructor]
public sealed record CountedPeople(string Node, Category Category, Relation Relation, int Count);

/// <summary>A line of the log of changes.</summary>
/// <param name="Kind"><c>Standing</c>, <c>Node</c> or <c>Recount</c>.</param>
/// <param name="From">Where a person stood; null for somebody new, and for other kinds.</param>
/// <param name="To">Where a person stands now; null for somebody who left, and for other kinds.</param>
public sealed record OrganisationChange(
    long Seq,
    DateTimeOffset At,
    string Kind,
    string Subject,
    Place? From,
    Place? To
)
{
    public const string Standing = "Standing";
    public const string Node = "Node";
    public const string Recount = "Recount";
}

/// <summary>A node, and what a person is there.</summary>
public sealed record Place(string Node, Category Category, Relation Relation);

/// <summary>
/// Reads what counts are made of. Throws <see cref="System.Data.Common.DbException"/> while the database is away.
/// </summary>
public sealed class CountsStore(HubDatabase database) : IFeature
{
    /// <summary>Ids asked for in one statement: SQLite takes some thousand parameters.</summary>
    private const int Chunk = 500;

    // What members found themselves (v-…, l-…) stands outside the tree and holds nobody's formal relation.
    private static Sql AllNodes =>
        $"""
            select id, parent, sector_parent, kind, name, case when dissolved_at is null then 0 else 1 end as dissolved
            from node where kind not in ('Virtual', 'LifeGroup')
            """;

    /// <summary>
    /// Everything at one moment: the position in the log of changes first, then nodes and people, in one transaction
    /// that sees no later change. For 260,000 members about a second.
    /// </summary>
    public async Task<CountsBasis> Basis(CancellationToken cancellation)
    {
        using var lease = await database.ReadAsync(cancellation);
        await using var snapshot = await database.SnapshotAsync(lease.Connection, cancellation);
        // A change takes its seq in the order of commits: a snapshot that shows one shows all before it.
        var position = (await snapshot.Query<long>($"select coalesce(max(seq), 0) from organisation_change"))[0];
        var basis = new CountsBasis(
            position,
            await snapshot.Query<CountedNode>(AllNodes),
            await snapshot.Query<CountedPeople>(
                $"select node, category, relation, count(*) as count from member group by node, category, relation"
            )
        );
        await snapshot.CommitAsync(cancellation);
        return basis;
    }

    /// <summary>
    /// Changes after a position and up to another, in the order of their commits, at most <paramref name="max"/>.
    /// </summary>
    public async Task<IReadOnlyList<OrganisationChange>> After(
        long position,
        long until,
        int max,
        CancellationToken cancellation
    ) =>
        [
            .. (
                await database.Query<ChangeRow>(
                    $"""
                    select seq, at, kind, subject, from_node, from_category, from_relation, to_node, to_category,
                        to_relation
                    from organisation_change where seq > {position} and seq <= {until} order by seq limit {max}
                    """,
                    cancellation
                )
            ).Select(static row => row.Change),
        ];

    /// <summary>These nodes as they stand now, dissolved ones too.</summary>
    public async Task<IReadOnlyList<CountedNode>> Nodes(IReadOnlyCollection<string> ids, CancellationToken cancellation)
    {
        var nodes = new List<CountedNode>();
        foreach (var chunk in ids.Chunk(Chunk))
        {
            nodes.AddRange(await database.Query<CountedNode>($"{AllNodes} and id in {chunk}", cancellation));
        }

        return nodes;
    }

    [method: ExplicitConstructor]
    private sealed record ChangeRow(
        long Seq,
        DateTimeOffset At,
        string Kind,
        string Subject,
        string? FromNode,
        Category? FromCategory,
        Relation? FromRelation,
        string? ToNode,
        Category? ToCategory,
        Relation? ToRelation
    )
    {
        public OrganisationChange Change =>
            new(
                Seq,
                At,
                Kind,
                Subject,
                Place(FromNode, FromCategory, FromRelation),
                Place(ToNode, ToCategory, ToRelation)
            );

        // A change of a node names nodes without what a person is there.
        private static Place? Place(string? node, Category? category, Relation? relation) =>
            node is not null && category is { } what && relation is { } how ? new Place(node, what, how) : null;
    }
}
