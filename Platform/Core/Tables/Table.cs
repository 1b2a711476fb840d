namespace Platform.Core;

/// <summary>One line of a sheet, counted from 1, with its cells as they are shown.</summary>
public readonly record struct TableRow(int Line, string[] Cells)
{
    public bool IsBlank => Array.TrueForAll(Cells, string.IsNullOrWhiteSpace);

    /// <summary>A filter or its author has hidden it.</summary>
    public bool IsHidden { get; init; }

    /// <summary>Cells that repeat a merged cell from a line above.</summary>
    public ColumnSet Merged { get; init; }

    /// <summary>Cells that a workbook holds as text, so that no spreadsheet has taken a zero from them.</summary>
    public ColumnSet Texts { get; init; }

    /// <summary>Cells that are struck through, wholly or in part.</summary>
    public ColumnSet Struck { get; init; }

    /// <summary>Dates that are shown without a year. Theirs is the one in which they were typed.</summary>
    public ColumnSet Yearless { get; init; }

    /// <summary>The full value of numbers that are shown rounded, by column; null where there are none.</summary>
    public IReadOnlyDictionary<int, string>? Unrounded { get; init; }

    /// <summary>Empty where the line is shorter.</summary>
    public string this[int column] => column >= 0 && column < Cells.Length ? Cells[column] : "";
}

/// <summary>A set of the first 128 columns. Those further right are in no set.</summary>
public readonly record struct ColumnSet(UInt128 Bits)
{
    private const int Size = 128;

    public bool IsEmpty => Bits == 0;

    public bool Has(int column) => column is >= 0 and < Size && ((Bits >> column) & 1) != 0;

    public ColumnSet With(int column) => column < Size ? new(Bits | (UInt128.One << column)) : this;

    /// <summary>With the column if the other set has it.</summary>
    public ColumnSet With(int column, ColumnSet other) => other.Has(column) ? With(column) : this;
}

/// <summary>
/// A sheet of a file. Its rows can be read again and again, each time from the first; blank ones are left out.
/// </summary>
/// <param name="Sheet">Its name in the workbook; empty where the file is one sheet.</param>
/// <param name="Count">How many rows it has, known before they are read.</param>
public sealed record Table(string Sheet, int Count, IEnumerable<TableRow> Rows)
{
    /// <summary>Columns of a sheet. One with content further right is refused.</summary>
    public const int MaxColumns = 256;

    /// <summary>Characters of a cell that an import takes.</summary>
    public const int MaxCell = 2_000;

    public bool IsHidden { get; init; }

    /// <summary>Separators part its cells, so a stray one moves the rest of a line.</summary>
    public bool IsDelimited { get; init; }
}
