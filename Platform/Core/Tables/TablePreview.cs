using System.Globalization;

namespace Platform.Core;

/// <summary>How a file was read: every sheet, column and line with what it was taken for.</summary>
/// <param name="Fields">What a column can be read as.</param>
/// <param name="Notes">What the import assumes and does; none of it stops the import.</param>
/// <param name="Problems">What stops it, one entry for each kind.</param>
public sealed record TablePreview(
    string Form,
    SheetPreview[] Sheets,
    FieldName[] Fields,
    TableNote[] Notes,
    ProblemGroup[] Problems
)
{
    /// <summary>Records of one sheet that are shown at a time.</summary>
    public const int PageSize = 50;

    /// <summary>What the import asks about; absent where the file is clean.</summary>
    public TableDoubt[]? Doubts { get; init; }

    /// <summary>For who may see how a file was read, but not whom it lists.</summary>
    public TablePreview WithoutCells() =>
        this with
        {
            Doubts = Doubts?.Take(PageSize).Select(static it => it with { Text = "" }).ToArray(),
            Sheets =
            [
                .. Sheets.Select(static it =>
                    it with
                    {
                        Rows = [],
                        Passed = [.. it.Passed.Select(static line => line with { Text = "" })],
                    }
                ),
            ],
        };
}

public sealed record FieldName(string Id, string Zh, string En)
{
    /// <summary>True where several columns can be read as it; absent otherwise.</summary>
    public bool? Repeats { get; init; }
}

/// <param name="Name">Empty where the file is one sheet.</param>
/// <param name="Skipped">Why it is not read; absent where it is.</param>
/// <param name="Records">How many were read.</param>
/// <param name="Rows">One page of them, and those with a problem.</param>
/// <param name="Passed">The first of <paramref name="PassedCount"/> lines that are no records.</param>
public sealed record SheetPreview(
    string Name,
    SheetSkip? Skipped,
    int Records,
    ColumnPreview[] Columns,
    RowPreview[] Rows,
    PassedLine[] Passed,
    int PassedCount
);

public enum SheetSkip
{
    Empty,
    Hidden,

    /// <summary>Its name or title says that it lists something else, such as those who left.</summary>
    Named,

    /// <summary>It lacks the column by which a record is recognised.</summary>
    Headings,
    Chosen,
}

/// <param name="Column">From 0.</param>
/// <param name="Heading">Empty where it has none.</param>
/// <param name="Field">What it is read as; absent where it is not read.</param>
public sealed record ColumnPreview(int Column, string Heading, string? Field);

/// <param name="Cells">By column.</param>
public sealed record RowPreview(int Line, string[] Cells)
{
    /// <summary>What the line is stored as. Absent where it is not, and in imports that list their results apart.</summary>
    public LineResult? Result { get; init; }
}

public sealed record LineResult(string Zh, string En);

public sealed record PassedLine(int Line, LineKind Kind, string Text);

/// <summary>Why a line is no record.</summary>
public enum LineKind
{
    Title,

    /// <summary>The headings once more, as on each printed page.</summary>
    Headings,

    /// <summary>It names the part of the table below it.</summary>
    Section,

    /// <summary>It has a 序号 and nothing to import.</summary>
    Unfilled,
    Total,
    Signature,
    Note,

    /// <summary>It or its section says that it lists something else, such as somebody who left.</summary>
    Aside,
    Chosen,
}

/// <summary>Something that an import assumes or does. <c>{n}</c> in its sentences has been filled with the count.</summary>
/// <param name="Items">Whom or what it concerns: the first of <paramref name="Count"/>.</param>
public sealed record TableNote(string Kind, string Zh, string En, int Count, string[] Items);

/// <summary>Something that must be mended before anything is imported. It never repeats a person's name, phone or number.</summary>
/// <param name="Line">Line of the file on which the record starts, from 1.</param>
/// <param name="Kind">Stable id of the kind of problem.</param>
public sealed record TableProblem(int Line, string Kind, string Zh, string En)
{
    /// <summary>The sheet; empty where the file is one sheet.</summary>
    public string Sheet { get; init; } = "";

    /// <summary>The field whose cell is wrong; absent where it is no single one.</summary>
    public string? Field { get; init; }

    public string Sentence(bool chinese) =>
        chinese ? $"{Place(Sheet, Line, true)}：{Zh}" : $"{Place(Sheet, Line, false)}: {En}";

    public TableProblem In(TableField field) => this with { Field = field.Id };

    /// <summary>As the refusal of a whole file: the rule and status of another, with this as its cause.</summary>
    public Refusal Refusing(Refusal rule) =>
        rule with
        {
            Zh = $"{Zh.TrimEnd('。')}。",
            En = $"{char.ToUpperInvariant(En[0])}{En[1..].TrimEnd('.')}.",
        };

    public static string Place(string sheet, int line, bool chinese) =>
        chinese
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{(sheet.Length == 0 ? "" : $"工作表“{sheet}”")}第 {line} 行"
            )
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{(sheet.Length == 0 ? "" : $"sheet {sheet}, ")}line {line}"
            );

    public static TableProblem MissingColumn(int line, TableField field) =>
        new TableProblem(line, "column-missing", $"缺少“{field.Zh}”列", $"the column {field.Zh} is missing").In(field);

    public static TableProblem Blank(int line, TableField field) =>
        new TableProblem(line, "blank", $"“{field.Zh}”没有填写", $"{field.Zh} is not filled in").In(field);

    public static TableProblem Word(int line, TableField field) =>
        new TableProblem(line, "word", $"“{field.Zh}”的写法无法识别", $"{field.Zh} is not a word the hub knows").In(
            field
        );

    public static TableProblem Rounded(int line, TableField field) =>
        new TableProblem(
            line,
            "rounded",
            $"“{field.Zh}”被表格软件改成了科学计数，请把该列设为文本后重新导出",
            $"{field.Zh} was rounded by the spreadsheet: format it as text and export again"
        ).In(field);

    internal static TableProblem Width(int line) =>
        new(line, "width", "单元格比表头多，可能有多余的分隔符", "more cells than headings: a separator may be stray");
}

/// <summary>Problems of one kind, in the words of the first.</summary>
/// <param name="Places">The first of <paramref name="Count"/>.</param>
public sealed record ProblemGroup(string Kind, string Zh, string En, string? Field, int Count, ProblemPlace[] Places);

/// <param name="Column">Of the cell that is wrong; absent where it is no single one.</param>
public sealed record ProblemPlace(string Sheet, int Line, int? Column);
