using Storage;

namespace Grains.Core;

/// <summary>
/// The organisation that a roster belongs to. It is never a 党小组, which holds no relation and has no committee.
/// </summary>
public sealed record HomeBranch
{
    private HomeBranch(string id, string path) => (Id, Path) = (id, path);

    public string Id { get; }

    public string Path { get; }

    internal static HomeBranch Of(string node, string path, bool isGroup) =>
        isGroup && NodePaths.Above(path) is { } above ? new(NodePaths.Upwards(above)[0], above) : new(node, path);

    /// <summary>The id of the branch for the id of a roster's node.</summary>
    internal static Sql IdOf(Sql node) =>
        $"(select case when place.kind = 'Group' then place.parent else place.id end from node place where place.id = {node})";

    /// <summary>Every branch has a 第一党小组, so a group is named with its branch.</summary>
    public static string PlaceName(string branch, string group) => $"{branch} · {group}";

    /// <summary>The same for the alias of a row of <c>node</c>. Any other node has just its own name.</summary>
    internal static Sql PlaceName(Sql node) =>
        $"""
            case when {node}.kind = 'Group'
                then (select whole.name from node whole where whole.id = {node}.parent) || ' · ' || {node}.name
                else {node}.name end
            """;
}
