using System.Globalization;
using System.Text.RegularExpressions;

namespace Platform.Core;

/// <summary>What a cell says about time: a day, or all days of a month, a quarter or a year.</summary>
public readonly record struct TableDate(DateOnly First, DateOnly Last)
{
    /// <summary>Spreadsheets count days from here, for all days after February 1900.</summary>
    private static readonly DateOnly SerialZero = new(1899, 12, 30);

    public bool IsDay => First == Last;

    /// <summary>It names its month at least.</summary>
    public bool IsInOneMonth => First.Month == Last.Month;

    /// <summary>Reads a tidied cell; null where it is no date, or one of which day and month could be either.</summary>
    public static TableDate? Read(string tidy)
    {
        if (
            tidy is [_, _, _, _, '-', _, _, '-', _, _]
            && DateOnly.TryParseExact(tidy, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var plain)
        )
        {
            return new TableDate(plain, plain);
        }

        if (
            tidy is [_, _, _, _, '-', _, _]
            && DateOnly.TryParseExact(
                $"{tidy}-01",
                "O",
                CultureInfo.InvariantCulture,
                DateTimeStyles.None,
                out var month
            )
            && month.Year is >= 1900 and < 2100
        )
        {
            return From(month.Year, month.Month, null);
        }

        if (tidy.Length > 40)
        {
            return null;
        }

        var text = TableText.Digits(WithoutNoise(TimeOfDay.Replace(tidy, "")));
        if (YearFirst.Match(LastCentury.Replace(text, "19")) is { Success: true } parts)
        {
            return From(Number(parts, "y"), Number(parts, "m"), parts.Groups["d"].Success ? Number(parts, "d") : null);
        }

        if (Serial.Match(text) is { Success: true } serial)
        {
            var day = SerialZero.AddDays(Number(serial, "n"));
            return new TableDate(day, day);
        }

        if (
            YearLast.Match(text) is { Success: true } either
            && (Number(either, "a"), Number(either, "b")) is var (a, b)
        )
        {
            return a > 12 || a == b ? From(Number(either, "y"), b, a)
                : b > 12 ? From(Number(either, "y"), a, b)
                : null;
        }

        return Part(text) ?? English(tidy);
    }

    /// <summary>
    /// Why a cell that is read as a date could mean two; null where it has one meaning. As a number 2005.10 loses its zero.
    /// </summary>
    /// <param name="isText">The workbook holds the cell as text.</param>
    public static (string Zh, string En)? Doubt(string tidy, bool isText) =>
        WithoutNoise(tidy) switch
        {
            [_, _, _, _, '.', '1']
            and var text when !isText && int.TryParse(text[..4], CultureInfo.InvariantCulture, out _) => (
                "写成“年.1”，可能是 1 月，也可能是丢了零的 10 月。请写成 2005-01 或 2005-10 的样子",
                "ends in .1, which may be January or an October that lost its zero; write it like 2005-01 or 2005-10"
            ),
            var text when YearLast.IsMatch(text) && Read(text) is null => (
                "分不清哪个是月、哪个是日。请写成 2005-10-01 的样子",
                "does not show which is the day and which the month; write it like 2005-10-01"
            ),
            _ => null,
        };

    private static TableDate? From(int year, int month, int? day)
    {
        if (year < 1 || month is < 1 or > 12 || day < 1 || day > DateTime.DaysInMonth(year, month))
        {
            return null;
        }

        return new TableDate(
            new DateOnly(year, month, day ?? 1),
            new DateOnly(year, month, day ?? DateTime.DaysInMonth(year, month))
        );
    }

    private static TableDate? Part(string text)
    {
        if (PartOfYear.Match(text) is not { Success: true } part)
        {
            return null;
        }

        var (first, last) = part.Groups["q"].Success
            ? ((Number(part, "q") * 3) - 2, Number(part, "q") * 3)
            : part.Groups["half"].Value switch
            {
                "上" => (1, 6),
                "下" => (7, 12),
                _ => (1, 12),
            };
        return new TableDate(
            From(Number(part, "y"), first, null)!.Value.First,
            From(Number(part, "y"), last, null)!.Value.Last
        );
    }

    // Excel writes a month into CSV as Jul-98.
    private static TableDate? English(string text) =>
        DateOnly.TryParseExact(
            text,
            ["d-MMM-yyyy", "d MMM yyyy", "d MMMM yyyy", "MMM d, yyyy", "MMMM d, yyyy", "d-MMM-yy"],
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var day
        )
            ? new TableDate(day, day)
        : DateOnly.TryParseExact(
            text,
            ["MMM-yy", "MMM-yyyy", "MMM yyyy", "MMMM yyyy"],
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out day
        )
            ? From(day.Year, day.Month, null)
        : null;

    // 1998.07 comes out of some programs as 1998.0699999999999.
    private static string WithoutNoise(string text) =>
        text.Length > 15
        && double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
            ? number.ToString("G15", CultureInfo.InvariantCulture)
            : text;

    private static int Number(Match match, string group) =>
        int.Parse(match.Groups[group].ValueSpan, CultureInfo.InvariantCulture);

    private static Regex TimeOfDay =>
        field ??= Regexes.Compile(
            @"[ T]+(上午|下午)? ?[0-9]{1,2}:[0-9]{2}(:[0-9]{2}(\.[0-9]+)?)? ?([AP]M|Z|[+-][0-9]{2}:?[0-9]{2})?$"
        );

    /// <summary>98.07: no day or month is that large, and no date in a table is before 1932.</summary>
    private static Regex LastCentury =>
        field ??= Regexes.Compile("^(?=(3[2-9]|[4-9][0-9])[-/.年][0-9]{1,2}([-/.月]|$))");

    private static Regex YearFirst =>
        field ??= Regexes.Compile(
            """
            ^(?<y>[0-9]{4})
            ( (?<m>[0-9]{2})(?<d>[0-9]{2})?
            | \ *[-–—/.。、·年\ ]\ *(?<m>[0-9]{1,2})(\ *[-–—/.。、·月\ ]\ *(?<d>[0-9]{1,2})\ *[日号.]?|\ *(月份?|\.))? )
            [底末]?([之以]?前|起)?$
            """,
            RegexOptions.IgnorePatternWhitespace
        );

    private static Regex YearLast =>
        field ??= Regexes.Compile(@"^(?<a>[0-9]{1,2})[-/.](?<b>[0-9]{1,2})[-/.](?<y>[0-9]{4})$");

    /// <summary>A date whose cell has lost its format: 1927 to 2064.</summary>
    private static Regex Serial => field ??= Regexes.Compile(@"^(?<n>[1-5][0-9]{4})(\.[0-9]+)?$");

    private static Regex PartOfYear =>
        field ??= Regexes.Compile(
            "^(?<y>(19|20)[0-9]{2}) *(年 *(第?(?<q>[1-4])季度|(?<half>[上下])半年|全年|年|度)?)?[底末内]?([之以]?前)?$"
        );
}
