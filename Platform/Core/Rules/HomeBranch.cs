namespace Platform.Core;

/// <summary>
/// The organisation that a roster belongs to. It is never a 党小组, which holds no relation and has no committee.
/// </summary>
public sealed record HomeBranch
{
    private HomeBranch(string id, string path) => (Id, Path) = (id, path);

    public string Id { get; }

    public string Path { get; }

    public static HomeBranch From(string node, string path, bool isGroup) =>
        isGroup && NodePaths.Above(path) is { } above ? new(NodePaths.Upwards(above)[0], above) : new(node, path);
}
