using System.Globalization;
using System.Text.RegularExpressions;
using static Modules.Dues.BaseColumn;

namespace Modules.Dues;

/// <summary>Finds the month with which the bases of one sheet begin, from each line and from the titles.</summary>
internal sealed class BaseStart(TableReading reading, TableSheet sheet, DateOnly today)
{
    private readonly (int Column, string Heading)[] _others = [.. sheet.OtherColumns()];

    /// <summary>That of the titles.</summary>
    public BasePeriod? Period { get; } = BasePeriod.From(sheet, reading.Sheets.Count > 1, today);

    /// <summary>Null where the lines or the titles say it, and say one thing.</summary>
    public TableProblem? Lack()
    {
        var missing = TableProblem.MissingColumn(sheet.HeadingLine, Since) with { Sheet = sheet.Name };
        var isByName = reading.Sheets.Count > 1 && NamedMonths.In(sheet.Name).Any();
        return Period switch
        {
            _ when sheet.Has(Since) => null,
            null => sheet.Has(Year) ? null : missing,
            { First: var first } period when !isByName && period.RivalIn(sheet, today) is { } rival => missing with
            {
                Zh = $"标题里除了 {Text(first)} 还写着“{rival}”，请填写基数从哪个月起算",
                En = $"beside {Text(first)} the titles say “{rival}”; give the month with which the bases begin",
            },
            _ => null,
        };
    }

    /// <summary>Null where that is a problem.</summary>
    public DateOnly? Find(TableRecord row)
    {
        var year = NamedMonths.YearIn($"{row.Plain(Year).TrimEnd('年', '度')}年");
        var first = (sheet.Has(Since) ? InCell(row, year) : ByTitles(row, year))?.FirstOfMonth();
        if (
            first is { } month
            && (year is not null && year != month.Year ? row.Plain(Year) : OtherMonth(row, month)) is { } words
        )
        {
            reading.Doubt(
                row,
                new DoubtCause(
                    "since",
                    $"这一行写着“{words}”；勾选后基数从 {Text(month)} 起算",
                    $"the line says “{words}”; if ticked, the base begins in {Text(month)}"
                )
            );
        }

        return first;
    }

    public static string Text(DateOnly month) => month.ToString("yyyy-MM", CultureInfo.InvariantCulture);

    private DateOnly? ByTitles(TableRecord row, int? year)
    {
        if (BasePeriod.From(sheet, reading.Sheets.Count > 1, today, year) is not { First: var month })
        {
            reading.Problems.Add(TableProblem.Blank(row.Line, Year));
            return null;
        }

        reading.Note(
            "since",
            $"{{n}} 个基数从 {month.Year} 年 {month.Month} 月起算，依据是{(year is null ? "" : "“年度”一列、")}标题或工作表的名称",
            $"Bases that begin in {Text(month)}, as {(year is null ? "" : "the column 年度, ")}the title or the sheet's name says: {{n}}"
        );
        return month;
    }

    private DateOnly? InCell(TableRecord row, int? year)
    {
        var cell = row.Plain(Since);
        // A bare number is a month only where its year is known.
        var isNumber = cell.Length is 1 or 2 && cell.All(char.IsAsciiDigit) && (year is not null || Period is not null);
        if (BasePeriod.In(isNumber ? $"{cell}月" : cell, sheet, today, year) is { } named)
        {
            return named.First;
        }

        var before = reading.Problems.Count;
        var date = row.Date(Since, reading.Problems);
        if (date is not { IsInOneMonth: true } && reading.Problems.Count == before)
        {
            reading.Problems.Add(
                new TableProblem(row.Line, "date", "起始月份请写成 2026-01。", "Write the first month as 2026-01.").In(
                    Since
                )
            );
        }

        return reading.Problems.Count == before ? date?.First : null;
    }

    /// <summary>A cell that is not read and gives another beginning: 7月起调整, or a date under 调整时间.</summary>
    private string? OtherMonth(TableRecord row, DateOnly month) =>
        (
            from it in _others
            let cell = TableText.Shorten(row.Plain(it.Column), 40)
            where Begins.IsMatch(cell) || Begins.IsMatch(it.Heading)
            let other = TableDate.Read(cell) is { IsInOneMonth: true, First: var day }
            && cell.Length > 5
            && Math.Abs(day.Year - month.Year) <= 1
                ? day.FirstOfMonth()
                : BasePeriod.In(cell, sheet, today, month.Year)?.First
            where other > month
            select cell
        ).FirstOrDefault();

    private static Regex Begins => field ??= Regexes.Compile("起|开始|执行|生效|调整|变[动更]");
}
