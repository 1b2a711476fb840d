namespace Web.Tests.Releases;

/// <summary>A line of <c>exports.txt</c>. An empty cell stands for data, which may be anything.</summary>
/// <param name="Part">A sheet's name, or what else the row belongs to.</param>
internal sealed record ExportRow(string Export, string Part, string[] Cells)
{
    /// <summary>The part whose cells have no order.</summary>
    public const string Words = "words";

    /// <summary>The part whose rows have no order.</summary>
    public const string Columns = "columns";

    public static ExportRow Parse(string line) =>
        line.Split('\t') is [var export, var part, .. var cells]
            ? new(export, part, cells)
            : throw new FormatException(line);

    /// <summary>Every word must stay, every heading in its column, and the rows of a part in their order.</summary>
    public static IEnumerable<string> Broken(IEnumerable<ExportRow> recorded, IEnumerable<ExportRow> later)
    {
        var parts = later.ToLookup(static it => (it.Export, it.Part));
        foreach (var part in recorded.GroupBy(static it => (it.Export, it.Part)))
        {
            var (rows, next) = (parts[part.Key].ToList(), 0);
            foreach (var row in part)
            {
                if (row.Part == Words)
                {
                    foreach (var word in row.Cells.Except(rows.SelectMany(static it => it.Cells)))
                    {
                        yield return $"{row.Export} has lost the word {word}";
                    }
                }
                else if (rows.FindIndex(next, row.IsKeptBy) is >= 0 and var found)
                {
                    next = row.Part == Columns ? 0 : found + 1;
                }
                else
                {
                    yield return $"{row.Export}, {row.Part}: removed, renamed or moved in {string.Join('|', row.Cells)}";
                }
            }
        }
    }

    public string Line() => string.Join('\t', [Export, Part, .. Cells]).TrimEnd('\t');

    private bool IsKeptBy(ExportRow later) =>
        Cells.Index().All(it => it.Item == "" || it.Item == later.Cells.ElementAtOrDefault(it.Index));
}
