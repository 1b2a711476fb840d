using System.Globalization;
using System.Text.RegularExpressions;

namespace Modules.Dues;

/// <summary>
/// Holds the dues and rates that one sheet states against what the hub computes. They show which column is the base, who has
/// retired, and for whom the two differ.
/// </summary>
/// <param name="months">Of the sheet's period, for which its dues may be a sum.</param>
internal sealed class TableDues(TableSheet sheet, DuesPolicy policy, int months, BaseUnit unit)
{
    /// <summary>Offices round to the 角 or the yuan.</summary>
    private const long RoundingFen = 100;
    private const int QuarterMonths = 3;

    private readonly int _base = sheet.ColumnOf(BaseColumn.Base);
    private readonly int _due = unit is { Times: 1, Currency: null } ? sheet.ColumnOf(BaseColumn.Due) : -1;
    private readonly int _months = sheet.HeadingOf(BaseColumn.Due).Contains('季') ? QuarterMonths : months;

    /// <summary>Null where the column that is read as the base can be trusted, or somebody chose it.</summary>
    public TableProblem? DoubtAboutBase()
    {
        var rows = sheet.FirstRows.Where(it => Fen(it[_due]) > 0 && Fen(it[_base]) is not null).ToList();
        if (sheet.IsChosen(BaseColumn.Base) || sheet.Rivals.Any() || Explains(_base))
        {
            return null;
        }

        var heading = sheet.HeadingOf(BaseColumn.Base);
        var likelier = sheet
            .OtherColumns()
            .Where(it => Explains(it.Column))
            .Select(static it => it.Heading)
            .FirstOrDefault();
        var isOwn = heading.Contains("党费", StringComparison.Ordinal) || OwnBase.IsMatch(TableText.Squeeze(heading));
        var (zh, en) = likelier is null
            ? ("", "")
            : ($"；表格里的党费是按“{likelier}”算的", $"; the table's dues follow from {likelier}");
        return likelier is null && isOwn
            ? null
            : new TableProblem(
                sheet.HeadingLine,
                "column-unclear",
                $"“{heading}”未必是党费基数{zh}。请指定哪一列是基数。",
                $"{heading} may not be the base of dues{en}. Please choose the column that is."
            )
            {
                Sheet = sheet.Name,
                Field = BaseColumn.Base.Id,
            };

        bool Explains(int column) =>
            rows.Count(it => Charges(it, column, IncomeKind.Monthly) || Charges(it, column, IncomeKind.Retired)) * 2
            > rows.Count;
    }

    /// <summary>The line's dues or rate are a pensioner's, and not those of a salary of that amount.</summary>
    public bool ChargesAsRetired(TableRow row)
    {
        if (Fen(row[_base]) is not { } fen || unit is not { Times: 1, Currency: null })
        {
            return false;
        }

        var (retired, working) = (Price(fen, IncomeKind.Retired), Price(fen, IncomeKind.Monthly));
        // Dues that are only near a pensioner's may just be wrong.
        return retired.Permille != working.Permille
            && (
                IsRate(row[sheet.ColumnOf(BaseColumn.Rate)], retired.Permille)
                || Fen(row[_due]) == retired.Fen
                || Fen(row[_due]) == retired.Fen * _months
            )
            && !Charges(row, _base, IncomeKind.Monthly);
    }

    /// <summary>Both amounts, in words; null where they agree or the line states none.</summary>
    public string? Difference(TableRecord row, DuesBase read) =>
        read.Currency == Money.Currency
        && Fen(row.Row[_due]) is { } stated
        && Price(read.Fen, read.Kind).Fen is var computed
        && stated != computed
        // A sum may have been rounded once, and not month by month.
        && !(_months > 1 && Math.Abs(stated - (computed * _months)) < _months)
            ? $"{Money.Text(stated)} → {Money.Text(computed)}"
            : null;

    private static long? Fen(string cell) =>
        Money.Parse(cell)
        ?? (
            decimal.TryParse(
                TableText.Tidy(cell),
                NumberStyles.AllowDecimalPoint,
                CultureInfo.InvariantCulture,
                out var yuan
            )
            && yuan < Money.Yuan(Money.Max)
                ? (long)decimal.Round(yuan * 100, MidpointRounding.AwayFromZero)
                : null
        );

    /// <summary>As 0.5%, as 0.005, or as 0.5 below a heading with the sign.</summary>
    private static bool IsRate(string cell, int permille) =>
        decimal.TryParse(
            TableText.Squeeze(cell).TrimEnd('%'),
            NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out var rate
        ) && (rate == permille / 10m || rate == permille / 1_000m);

    private bool Charges(TableRow row, int column, IncomeKind kind) =>
        Fen(row[column]) is { } fen
        && Fen(row[_due]) is { } stated
        && Price(fen, kind).Fen is var monthly
        && (Math.Abs(stated - monthly) < RoundingFen || Math.Abs(stated - (monthly * _months)) < RoundingFen * _months);

    private DuesPrice Price(long fen, IncomeKind kind) =>
        Pricing.Find(default, [new DuesBase("", default, kind, fen, Money.Currency, "", default)], _ => policy, [])!;

    /// <summary>
    /// A payroll has many bases: of tax, insurances and funds. A heading is that of the dues where its other words only say
    /// when, how much or of which income.
    /// </summary>
    private static Regex OwnBase =>
        field ??= Regexes.Compile(
            @"^(?>基数|base|计算|交纳|缴纳|交费|缴费|核定|计费|应[交缴]|调整后|合计|小计|总额|金额|[上下]半|季度|税后|实发|基本|平均|工资|收入|薪酬"
                + @"|养老金|离?退休[金费]?|在职|人员|党员|个人|人民币|[美港欧日澳万千]门?[元币金]|英镑|单位|[每本月年度新现的元后或和及]|[^\p{L}]|[A-Z]{3})+$",
            RegexOptions.IgnoreCase
        );
}
