namespace Platform.Organisation;

/// <summary>Reads the columns of one sheet that the office keeps as text, and adds what is wrong to the problems.</summary>
internal sealed class KeptCells
{
    private readonly TableReading _reading;
    private readonly List<(int Column, string Heading)> _columns = [];

    public KeptCells(TableSheet sheet, TableReading reading)
    {
        _reading = reading;
        foreach (var column in sheet.ColumnsOf(RosterColumn.Kept))
        {
            var heading = HeadingOf(sheet.HeadingAt(column), column);
            // Among many numbers, one that has lost a digit is an identity card's too.
            var cells = sheet
                .FirstRows.Select(it => TableText.Tidy(it[column]))
                .Where(static it => !TableText.IsNothing(it))
                .ToList();
            if (
                cells.Count(IdentityCard.IsIn) * 2 > cells.Count
                || IdentityCard.IsIn(heading)
                || heading.Contains("身份证", StringComparison.Ordinal)
            )
            {
                reading.Note(
                    "identity-column",
                    "{n} 列是身份证号，不保存：系统从不保存身份证号",
                    "Columns of identity-card numbers, which the hub never stores: {n}",
                    heading
                );
                continue;
            }

            // The second 备注 is another column.
            var nth = 1;
            while (_columns.Exists(it => it.Heading == Numbered(heading, nth)))
            {
                nth++;
            }

            _columns.Add((column, Numbered(heading, nth)));
            reading.Note(
                "kept-columns",
                "{n} 列作为附加信息保留，只出现在党员档案和导出的名册里，本人可以看到",
                "Columns that are kept as text, for the member's file and the roster's export; members see their own: {n}",
                _columns[^1].Heading
            );
        }
    }

    /// <summary>Says that a cell is left out for the number in it.</summary>
    public static void NoteIdentityCard(TableReading reading, TableRecord row, string heading) =>
        reading.Note(
            "identity-cell",
            "{n} 个单元格里有身份证号，不保存：系统从不保存身份证号",
            "Cells with an identity-card number, which the hub never stores: {n}",
            $"{row.Text(RosterColumn.Name)}：{heading}"
        );

    public IReadOnlyList<KeptValue> Read(TableRecord row) =>
        _columns.Count == 0 ? [] : [.. _columns.Select(it => Read(row, it.Column, it.Heading)).OfType<KeptValue>()];

    private static string Numbered(string heading, int nth) => nth == 1 ? heading : $"{heading} {nth}";

    private static string HeadingOf(string written, int column)
    {
        var heading = PlainText.Clean(written);
        heading =
            heading.StartsWith(KeptValue.Mark, StringComparison.Ordinal)
            && heading[KeptValue.Mark.Length..] is ['：' or ':', .. var own]
                ? own.Trim()
                : heading;
        return heading.Length == 0 ? $"第 {column + 1} 列" : TableText.Shorten(heading, KeptValue.MaxHeading);
    }

    private KeptValue? Read(TableRecord row, int column, string heading)
    {
        var text = PlainText.Clean(row.Text(column));
        if (PlainText.CodePoints(text) > KeptValue.MaxText)
        {
            _reading.Problems.Add(
                new TableProblem(
                    row.Line,
                    "too-long",
                    $"“{heading}”超过 {KeptValue.MaxText} 个字",
                    $"{heading} is longer than {KeptValue.MaxText} characters"
                )
            );
            return null;
        }

        if (IdentityCard.IsIn(text))
        {
            NoteIdentityCard(_reading, row, heading);
            return null;
        }

        return text.Length == 0 ? null : new KeptValue(heading, text);
    }
}
