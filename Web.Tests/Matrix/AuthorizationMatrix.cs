using System.Runtime.CompilerServices;

namespace Web.Tests.Matrix;

/// <summary>Reads <c>authorization-matrix.txt</c>: one row a route or hub method, one column a standing.</summary>
public sealed class AuthorizationMatrix
{
    private readonly Dictionary<string, string[]> _rows = new(StringComparer.Ordinal);

    private AuthorizationMatrix(IEnumerable<string> lines)
    {
        foreach (var line in lines.Where(static line => line.Length > 0 && line[0] != '#'))
        {
            var cells = line.Split('|', StringSplitOptions.TrimEntries);
            if (Columns.Length == 0)
            {
                Columns = cells[1..];
            }
            else
            {
                _rows.Add(cells[0], cells[1..]);
            }
        }
    }

    public string[] Columns { get; } = [];

    public IReadOnlyCollection<string> Rows => _rows.Keys;

    public static AuthorizationMatrix Load() => new(File.ReadLines(Path.Combine(Folder(), "authorization-matrix.txt")));

    /// <summary>Whether a cell says that the call did its work.</summary>
    public static bool GetsThrough(string? cell) => cell is "ok" or "101" or "302" or ['2', _, _];

    /// <summary>Whether a cell says that a signed-in caller was turned away: by its status, or by a rule's name.</summary>
    public static bool TurnsAway(string cell) => cell is "403" or "404" || cell.Contains('.', StringComparison.Ordinal);

    public IReadOnlyList<string> Cells(string row) => _rows[row];

    public string Expected(string row, string standing) => _rows[row][Array.IndexOf(Columns, standing)];

    /// <summary>Null where the post makes no difference.</summary>
    public string? ForPost(string row, string post) =>
        _rows[row].ElementAtOrDefault(Array.IndexOf(Columns, post)) is { Length: > 0 } cell ? cell : null;

    private static string Folder([CallerFilePath] string here = "") => Path.GetDirectoryName(here)!;
}
