using Platform.Http;

namespace Platform.Organisation;

/// <summary>Picks a page of organisations in the <see cref="UnitOrder"/>, which the database cannot sort by.</summary>
internal static class NodeOrder
{
    /// <summary>The ids of the first nodes <c>n</c> that meet the condition and come after the one named.</summary>
    public static async Task<string[]> Page(
        HubDatabase database,
        Sql which,
        int count,
        (string Name, string Id)? after = null,
        CancellationToken cancellation = default
    )
    {
        var nodes = await database.Query<(string Name, string Id)>(
            $"select n.name, n.id from node n where {which}",
            cancellation
        );
        var last = after is { } named ? KeyOf(named) : "";
        return
        [
            .. nodes
                .Select(static node => (node.Id, Key: KeyOf(node)))
                .Where(node => string.CompareOrdinal(node.Key, last) > 0)
                .OrderBy(static node => node.Key, StringComparer.Ordinal)
                .Take(count)
                .Select(static node => node.Id),
        ];
    }

    private static string KeyOf((string Name, string Id) node) => $"{UnitOrder.KeyOf(node.Name)}\t{node.Id}";
}
