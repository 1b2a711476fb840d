namespace Platform.Core;

/// <summary>Paths of nodes, such as <c>/b-root/b-branch/</c>.</summary>
public static class NodePaths
{
    /// <summary>Path of the parent; null for a root.</summary>
    public static string? Above(string path)
    {
        var cut = path.LastIndexOf('/', path.Length - 2);
        return cut <= 0 ? null : path[..(cut + 1)];
    }

    /// <summary>Ids from a node of this path up to the root.</summary>
    public static string[] Upwards(string path) =>
        [.. path.Split('/', StringSplitOptions.RemoveEmptyEntries).Reverse()];

    /// <summary>Every node where the member belongs, and all above them.</summary>
    public static string[] LinesOf(Actor actor) =>
        [
            .. actor
                .Memberships.Select(static it => it.Path)
                .Prepend(actor.Path)
                .SelectMany(Upwards)
                .Except([OutsideTree.NoBranch]),
        ];
}
