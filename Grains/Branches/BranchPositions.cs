using Platform.Storage.Queries;

namespace Grains.Branches;

/// <summary>Where an organisation stands in the tree of reports.</summary>
/// <param name="Parent">The organisation to which it reports; null for the root.</param>
/// <param name="Depth">1 for the root.</param>
/// <param name="IsBranch">It is a branch, and neither a level above the branches nor a 党小组.</param>
public sealed record BranchPosition(string? Parent, int Depth, bool IsBranch)
{
    /// <summary>Of an organisation that has ended, or that has not been read yet.</summary>
    public static readonly BranchPosition None = new(null, 1, false);
}

/// <summary>
/// Reads organisations' positions for their grains. A virtual branch reports to the organisation that supervises it. The
/// grains of one level ask at the same moment, so their reads share a query.
/// </summary>
public sealed class BranchPositions(HubDatabase database) : IFeature
{
    private GatheredReads<BranchPosition> Reads => field ??= new(ReadAll);

    /// <summary>The id of the organisation that supervises the virtual branch <c>v</c>: its county, or else the root.</summary>
    public static Sql Supervisor =>
        $"""
            coalesce((select county.id from node county where county.id = v.county and county.dissolved_at is null),
                (select min(root.id) from node root
                    where root.parent is null and root.path >= '/b-' and root.path < '/b.' and root.dissolved_at is null))
            """;

    public async Task<BranchPosition> Get(string node) => await Reads.OfAsync(node) ?? BranchPosition.None;

    private async Task<IReadOnlyDictionary<string, BranchPosition>> ReadAll(IReadOnlyCollection<string> nodes)
    {
        var rows = await database.Query<(string Id, NodeKind Kind, string? Parent, string? ParentPath)>(
            $"""
            select n.id, n.kind, above.id, above.path from node n
                left join node above on above.id = case when n.kind = 'Virtual'
                    then (select {Supervisor} from virtual_branch v where v.node = n.id) else n.parent end
            where n.id in {nodes.ToArray()} and n.dissolved_at is null
            """
        );
        return rows.ToDictionary(
            static row => row.Id,
            static row => new BranchPosition(
                row.Parent,
                NodePaths.Upwards(row.ParentPath ?? "").Length + 1,
                row.Kind is NodeKind.Branch or NodeKind.JointBranch or NodeKind.Virtual
            )
        );
    }
}
