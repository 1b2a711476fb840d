using System.Globalization;
using System.Text.RegularExpressions;
using ExcelNumberFormat;

namespace Platform.Core;

/// <summary>
/// How a cell shows a number: 2005.1 as 2005.10, 123 as 000123. Dates come out as <c>2016-03-01</c> whatever their format,
/// or as <c>2016-03</c> where it shows no day. A time of day that it shows comes out as <c>14:00</c>.
/// </summary>
internal sealed class CellFormat
{
    /// <summary>Excel's own limit.</summary>
    private const int MaxCode = 255;

    /// <summary>A spreadsheet keeps so many digits of a number.</summary>
    private const double MaxWhole = 1e15;

    /// <summary>The serial of 1 January 10000.</summary>
    private const double SerialEnd = 2_958_466;
    private const int DaysTo1904 = 1_462;

    private readonly NumberFormat? _number;
    private readonly string? _date;
    private readonly bool _showsTime;

    private CellFormat(string code)
    {
        var signs = Literal.Replace(code, "").ToUpperInvariant();
        if (
            code.Length > MaxCode
            || signs.Contains("GENERAL", StringComparison.Ordinal)
            || signs.Contains("E+", StringComparison.Ordinal)
        )
        {
            return;
        }

        _showsTime = signs.Contains('H', StringComparison.Ordinal) || signs.StartsWith(":MM", StringComparison.Ordinal);
        if (signs.AsSpan().ContainsAny('Y', 'D'))
        {
            HidesYear = !signs.AsSpan().ContainsAny('Y', 'E');
            _date =
                signs.Contains('D', StringComparison.Ordinal) ? "yyyy-MM-dd"
                : signs.Contains('M', StringComparison.Ordinal) ? "yyyy-MM"
                : "yyyy";
        }
        else if (
            signs.AsSpan().ContainsAny('0', '#')
            && new NumberFormat(code) is { IsValid: true, IsDateTimeFormat: false, IsTimeSpanFormat: false } number
        )
        {
            _number = number;
        }
    }

    public static CellFormat General { get; } = new("General");

    /// <summary>It shows a date such as 10月9日.</summary>
    public bool HidesYear { get; }

    /// <param name="code">
    /// Null for a format that is built in (ECMA-376, 18.8.30, with the ids of a Chinese Excel).
    /// </param>
    public static CellFormat From(int id, string? code) =>
        new(
            code
                ?? id switch
                {
                    1 => "0",
                    2 => "0.00",
                    3 or 5 or 6 or 37 or 38 or 41 or 42 => "#,##0",
                    4 or 7 or 8 or 39 or 40 or 43 or 44 => "#,##0.00",
                    9 => "0%",
                    10 => "0.00%",
                    17 or 27 or 36 or 50 or 52 or 57 => "yyyy-mm",
                    22 => "yyyy-mm-dd h:mm",
                    (>= 18 and <= 21) or (>= 32 and <= 35) or 46 or 55 or 56 => "h:mm",
                    14 or 15 or 30 or 31 => "yyyy-mm-dd",
                    16 or 28 or 29 or 51 or 53 or 54 or 58 => "mm-dd",
                    _ => "General",
                }
        );

    /// <summary>
    /// All digits of a number. Beyond fifteen a spreadsheet has rounded, and the check has to see that.
    /// </summary>
    public static string Exact(double number) =>
        Math.Abs(number) >= MaxWhole ? number.ToString("0.#####E+00", CultureInfo.InvariantCulture)
        : number == Math.Floor(number) ? number.ToString("F0", CultureInfo.InvariantCulture)
        : number.ToString("G15", CultureInfo.InvariantCulture);

    public string Show(DateTime moment)
    {
        // 14:00 may be stored as a hair less.
        var rounded = _showsTime && moment.Year < DateTime.MaxValue.Year ? moment.AddMilliseconds(500) : moment;
        var format =
            _showsTime && _date is null && moment.Year <= 1904
                ? "HH:mm"
                : $"{_date ?? "yyyy-MM-dd"}{(_showsTime && rounded.TimeOfDay.TotalMinutes >= 1 ? " HH:mm" : "")}";
        return rounded.ToString(format, CultureInfo.InvariantCulture);
    }

    public string Show(double number, bool from1904)
    {
        if (_showsTime && _date is null && number is >= 0 and < 1)
        {
            return Show(DateTime.FromOADate(number));
        }

        if (
            (_date is not null || _showsTime)
            && number + (from1904 ? DaysTo1904 : 0) is >= 1 and < SerialEnd and var serial
        )
        {
            return Show(DateTime.FromOADate(serial < SerialEnd - 1 && _showsTime ? serial : Math.Floor(serial)));
        }

        return _number is null || !(Math.Abs(number) < MaxWhole)
            ? Exact(number)
            : _number.Format(number, CultureInfo.InvariantCulture).Trim();
    }

    /// <summary>Whether it may show fewer digits than the number has.</summary>
    public bool MayRound(double number) => _number is not null && number != Math.Floor(number);

    private static Regex Literal =>
        field ??= Regexes.Compile("""  "[^"]*" | \[[^\]]*\] | [\\_*]. """, RegexOptions.IgnorePatternWhitespace);
}
