namespace Platform.Organisation;

/// <summary>Parts of statements about a node and all below it. They call the node <c>n</c>.</summary>
public static class Subtree
{
    public static Sql Below(Stretch stretch) => $"{stretch.Holds} and n.dissolved_at is null";

    public static string RootOf(string path) => path.Split('/')[1];

    /// <summary>Whether one path is the other or lies below it, in a form that the index of paths serves.</summary>
    public static Sql Within(Sql path, Sql top) =>
        $"{path} >= {top} and {path} < substr({top}, 1, length({top}) - 1) || '0'";
}

/// <summary>
/// Where a list in tree order goes on: after this line of this node. A client hands it back as it got it.
/// </summary>
public readonly record struct ListMark(string Path, string Id)
{
    public const int PageSize = 50;

    public static ListMark Start => new("", "");

    public static ListMark Parse(string? text) =>
        text?.Split(':', 2) is [var path, var id] ? new ListMark(path, id) : Start;

    /// <summary>Null where the page is the last.</summary>
    public static string? Next<T>(IReadOnlyList<T> page, Func<T, ListMark> mark) =>
        page.Count < PageSize ? null : mark(page[^1]).ToString();

    public override string ToString() => $"{Path}:{Id}";

    /// <summary>
    /// The lines of a subtree that come after this one. The index of paths is entered at the mark, so every page costs
    /// the same.
    /// </summary>
    public Sql After(Stretch top, Sql id) =>
        $"""
            n.path >= {(
                string.CompareOrdinal(Path, top.From) > 0 ? Path : top.From
            )} and n.path < {top.To} and n.dissolved_at is null and (n.path > {Path} or {id} > {Id})
            """;
}
