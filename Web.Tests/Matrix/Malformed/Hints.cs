using System.Text.Json.Nodes;

namespace Web.Tests.Matrix.Malformed;

/// <summary>Reads <c>hints.txt</c>.</summary>
internal static class Hints
{
    private static readonly string[][] Lines =
    [
        .. File.ReadLines(Path.Combine(Repository.Root(), "Web.Tests", "Matrix", "Malformed", "hints.txt"))
            .Where(static line => line is [not '#', ..])
            .Select(static line => line.Split('|', StringSplitOptions.TrimEntries)),
    ];

    public static string? CallerOf(string row) =>
        Of(row).Select(static cells => cells[1]).LastOrDefault(static it => it.Length > 0);

    public static IEnumerable<KeyValuePair<string, JsonNode?>> ValuesOf(string row) =>
        Of(row)
            .Where(static cells => cells.Length > 2)
            .SelectMany(static cells => JsonNode.Parse(cells[2])!.AsObject());

    private static IEnumerable<string[]> Of(string row) =>
        Lines.Where(cells =>
            cells[0] is [.. var start, '*'] ? row.StartsWith(start, StringComparison.Ordinal) : row == cells[0]
        );
}
