namespace Platform.Core;

/// <summary>Gathers the cells of one row after another, for every form of workbook.</summary>
internal sealed class RowBuilder
{
    private readonly List<string> _cells = new(16);
    private ColumnSet _texts;
    private ColumnSet _struck;
    private ColumnSet _yearless;
    private Dictionary<int, string>? _unrounded;

    /// <summary>Of the row that is being gathered.</summary>
    public int Line { get; set; }

    /// <summary>Characters of all cells so far.</summary>
    public long Length { get; private set; }

    /// <summary>A cell that the workbook holds as text.</summary>
    public void Text(int column, string text)
    {
        Put(column, text);
        _texts = _texts.With(column);
    }

    public void Number(int column, double number, CellFormat format, bool from1904 = false)
    {
        Put(column, format.Show(number, from1904));
        _yearless = format.HidesYear ? _yearless.With(column) : _yearless;
        if (format.MayRound(number))
        {
            (_unrounded ??= [])[column] = CellFormat.Exact(number);
        }
    }

    public void Date(int column, DateTime moment, CellFormat format)
    {
        Put(column, format.Show(moment));
        _yearless = format.HidesYear ? _yearless.With(column) : _yearless;
    }

    /// <summary>Says of a cell that has been put that it is struck through. An empty one shows no line.</summary>
    public void Strike(int column) =>
        _struck = _cells.ElementAtOrDefault(column) is { Length: > 0 } ? _struck.With(column) : _struck;

    /// <exception cref="TableException">It stands too far to the right.</exception>
    public void Put(int column, string shown)
    {
        if (string.IsNullOrWhiteSpace(shown) || column < 0)
        {
            return;
        }

        if (column >= Table.MaxColumns)
        {
            throw TableException.TooWide(Line);
        }

        while (_cells.Count <= column)
        {
            _cells.Add("");
        }

        _cells[column] = shown;
        Length += shown.Length;
    }

    /// <summary>Ends the row; null where it is blank.</summary>
    public TableRow? End(bool isHidden = false)
    {
        HeavyWork.GiveWay();
        TableRow? row =
            _cells.Count == 0
                ? null
                : new TableRow(Line, [.. _cells])
                {
                    IsHidden = isHidden,
                    Texts = _texts,
                    Struck = _struck,
                    Yearless = _yearless,
                    Unrounded = _unrounded,
                };
        _cells.Clear();
        (_texts, _struck, _yearless, _unrounded) = (default, default, default, null);
        return row;
    }
}
