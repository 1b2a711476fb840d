using System.Globalization;
using System.Text.RegularExpressions;

namespace Platform.Core;

/// <summary>Tells amounts from codes, ids and counters, which are whole numbers too.</summary>
public static class MoneyCells
{
    private const int MaxDays = 31;
    private const int CodeDigits = 5;

    public static bool IsAmount(string squeezed) => Amount.IsMatch(squeezed);

    public static bool AreAmounts(string heading, IReadOnlyList<string> cells) =>
        cells.Count > 0 && cells.All(static it => IsAmount(TableText.Squeeze(it))) && !AreCodes(heading, cells);

    /// <summary>Where the heading says neither, the cells do: months and days, a count from line to line, or codes of one length.</summary>
    public static bool AreCodes(string heading, IReadOnlyList<string> cells)
    {
        if (cells.Count == 0 || !cells.All(static it => it.Length < 19 && it.All(char.IsAsciiDigit)))
        {
            return false;
        }

        long[] numbers = [.. cells.Select(static it => long.Parse(it, CultureInfo.InvariantCulture))];
        return OfCode.IsMatch(heading)
            || (
                !OfMoney.IsMatch(heading)
                && (
                    numbers.Max() <= MaxDays
                    || (numbers.Length > 1 && numbers.Zip(numbers[1..]).All(static it => it.Second == it.First + 1))
                    || cells.All(it => it.Length >= CodeDigits && it.Length == cells[0].Length && it[^1] != '0')
                )
            );
    }

    private static Regex Amount =>
        field ??= Regexes.Compile(@"^[-+]?[¥￥]?[1-9]([0-9]{0,5}|[0-9,]*\.[0-9]{1,2}|[0-9]{0,2},[0-9]{3})元?$");

    private static Regex OfCode =>
        field ??= Regexes.Compile(
            @"([号码]|[笔次人月天]数|(?<![a-z])(id|no\.?)|code|number)($|[(\[【])",
            RegexOptions.IgnoreCase
        );

    private static Regex OfMoney =>
        field ??= Regexes.Compile(
            "额|费|[元款价钱资薪]|收入|支出|实[收付交缴]|基数|amount|fee",
            RegexOptions.IgnoreCase
        );
}
