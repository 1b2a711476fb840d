using System.IO.Enumeration;
using Platform.Storage;

namespace Web.Tests.Matrix;

/// <summary>
/// A paragraph of <c>Areas/*.txt</c>: rows of the matrix, with <c>*</c> for any text, and below them the indented steps
/// that let somebody get through. A row takes the steps of every paragraph that names it. <see cref="Steps"/> plays them.
/// </summary>
internal sealed record Script(string[] Rows, string[] Lines)
{
    public static List<Script> All { get; } = [.. Read()];

    public static string[] Scripted { get; } =
    [.. Operation.Table.Rows.Where(static row => All.Exists(it => it.Names(row)))];

    /// <summary>Rows that are tried as rehearsed. So is the set-up, because only a hub past it has members.</summary>
    public static string[] Unscripted { get; } =
    [.. Operation.Table.Rows.Except(Scripted.Where(static row => !Operation.Of(row).NeedsEmptyHub))];

    public static IEnumerable<string> LinesOf(string row) =>
        All.Where(it => it.Names(row)).SelectMany(static it => it.Lines);

    public static bool Matches(string pattern, string row) =>
        FileSystemName.MatchesSimpleExpression(pattern, row, ignoreCase: false);

    public static Sql SqlOf(string text)
    {
        var sql = new Sql(text.Length, 0);
        sql.AppendLiteral(text);
        return sql;
    }

    private static IEnumerable<Script> Read() =>
        from file in Directory
            .GetFiles(Path.Combine(Repository.Root(), "Web.Tests", "Matrix", "Areas"), "*.txt")
            .Order()
        from paragraph in File.ReadAllText(file).ReplaceLineEndings("\n").Split("\n\n")
        let lines = paragraph
            .Split('\n')
            .Where(static it => it.Trim() is [not '#', ..])
            .ToLookup(static it => it[0] == ' ')
        select new Script([.. lines[false]], [.. lines[true].Select(static it => it.Trim())]);

    private bool Names(string row) => Array.Exists(Rows, pattern => Matches(pattern, row));
}
