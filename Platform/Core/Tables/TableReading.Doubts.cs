namespace Platform.Core;

/// <summary>This part: lines that the file itself speaks against. They are left out until somebody ticks them.</summary>
public sealed partial class TableReading
{
    private const int MaxDoubts = 20_000;
    private const int MaxNamed = 5;

    private readonly Dictionary<(string Sheet, int Line, string Zh), TableDoubt> _doubts = [];
    private readonly HashSet<LineChoice> _taken;

    public TableNames People { get; }

    /// <summary>Of all sheets, without the doubtful ones. Each sheet is read once.</summary>
    public IEnumerable<TableRecord> Records() => Sheets.SelectMany(Records);

    /// <summary>None where the sheet lacks a column that the import has said it needs.</summary>
    public IEnumerable<TableRecord> Records(TableSheet sheet) => WithDoubtful(sheet).Where(static it => !it.IsHeld);

    /// <summary>Also those that <see cref="TableRecord.IsHeld"/>, for an import whose lines depend on each other.</summary>
    public IEnumerable<TableRecord> WithDoubtful() => Sheets.SelectMany(WithDoubtful);

    /// <summary>Asks about a line. True where it is held back, false where somebody has ticked it.</summary>
    public bool Doubt(TableRecord record, DoubtCause cause)
    {
        var (sheet, isTaken) = (record.Sheet.Name, IsTaken(record));
        record.IsHeld = !isTaken;
        if (_doubts.Count < MaxDoubts)
        {
            _doubts[(sheet, record.Line, cause.Zh)] = new TableDoubt(
                cause.Kind,
                cause.Zh,
                cause.En,
                sheet,
                record.Line,
                TableSheet.Beginning(record.Row),
                isTaken
            )
            {
                Column = cause.Column,
            };
            record.Sheet.Show(record.Row);
        }
        else if (record.IsHeld)
        {
            // No line is left out without being named.
            Problems.Add(new TableProblem(record.Line, cause.Kind, cause.Zh, cause.En));
        }

        return record.IsHeld;
    }

    internal bool IsTaken(TableRecord record) => _taken.Contains(new LineChoice(record.Sheet.Name, record.Line));

    /// <summary>Another answer has settled the line, as a tick would.</summary>
    public void Confirm(TableRecord record)
    {
        _taken.Add(new LineChoice(record.Sheet.Name, record.Line));
        record.IsHeld = false;
    }

    private IEnumerable<TableDoubt> FirstHeld => _doubts.Values.Where(static it => it.Taken == false).Take(MaxNamed);

    private TableDoubt[]? Doubts()
    {
        TableDoubt[] all =
        [
            .. Sheets.SelectMany(it => it.Totals.Doubts.Concat(Footnotes(it))),
            .. _doubts.Values.Select(it => it with { Taken = _taken.Contains(new LineChoice(it.Sheet, it.Line)) }),
        ];
        return all.Length > 0 ? all : null;
    }

    /// <summary>注：乔木长期病假 may be about any line.</summary>
    private IEnumerable<TableDoubt> Footnotes(TableSheet sheet) =>
        from it in sheet.Passed
        where
            it.Kind is LineKind.Note or LineKind.Title
            && People.In(it.Text).Any()
            && _kind.Signs.States.IsMatch(it.Text)
        select new TableDoubt(
            "note",
            $"“{it.Text}”没有算进去，请改正它说到的各行",
            $"“{it.Text}” is not taken into account; correct the lines that it is about",
            sheet.Name,
            it.Line,
            it.Text,
            null
        );

    /// <summary>A table is not empty because all its lines wait for a tick.</summary>
    private TableProblem Explained(TableProblem problem) =>
        problem.Kind == "empty" && _doubts.Values.FirstOrDefault(static it => it.Taken == false) is { } first
            ? new TableProblem(
                first.Line,
                "all-doubtful",
                $"每一行都需要确认。{string.Join('；', FirstHeld.Select(static it => $"第 {it.Line} 行：{it.Zh}"))}",
                $"every line has to be confirmed. {string.Join("; ", FirstHeld.Select(static it => $"Line {it.Line}: {it.En}"))}"
            )
            {
                Sheet = first.Sheet,
            }
            : problem;
}
