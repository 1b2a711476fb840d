namespace Modules.Supervision;

/// <summary>
/// The stars of organisations, which everybody may see. Only a decision of the level above changes them.
/// </summary>
internal sealed class StarQueries(HubDatabase database) : IFeature
{
    /// <summary>The stars of the node <c>n</c> in a statement; 0 before its first assessment.</summary>
    public static Sql OfNode =>
        $"coalesce((select s.stars from star s where s.node = n.id order by s.version desc limit 1), 0)";

    /// <summary>0 before the first assessment.</summary>
    public Task<int> Get(string node, CancellationToken cancellation = default) =>
        database.First<int>($"select stars from star where node = {node} order by version desc limit 1", cancellation);
}
