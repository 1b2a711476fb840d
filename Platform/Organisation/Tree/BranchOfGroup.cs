namespace Platform.Organisation;

/// <summary>Takes a 党小组 to its branch in statements and names, as <see cref="HomeBranch"/> does for a person.</summary>
public static class BranchOfGroup
{
    /// <summary>The id of the branch for the id of a roster's node.</summary>
    public static Sql IdOf(Sql node) =>
        $"(select case when place.kind = 'Group' then place.parent else place.id end from node place where place.id = {node})";

    /// <summary>Every branch has a 第一党小组, so a group is named with its branch.</summary>
    public static string PlaceName(string branch, string group) => $"{branch} · {group}";

    /// <summary>The same for the alias of a row of <c>node</c>. Any other node has just its own name.</summary>
    public static Sql PlaceName(Sql node) =>
        $"""
            case when {node}.kind = 'Group'
                then (select whole.name from node whole where whole.id = {node}.parent) || ' · ' || {node}.name
                else {node}.name end
            """;
}
