using System.Globalization;
using System.Text.RegularExpressions;

namespace Platform.Http;

/// <summary>The order of groups and branches: 第一, 第2 and 第十二 by their numbers, others by pinyin.</summary>
public static partial class UnitOrder
{
    private const string Numerals = "一二三四五六七八九十";

    public static string KeyOf(string name) =>
        Part()
            .Replace(name, static part =>
                part.Groups["number"].Success
                    ? $"#{ValueOf(part.Value):D6} "
                    : $"{Pinyin.SortKey(part.Value)}{part.Value} "
            );

    private static int ValueOf(string number) =>
        char.IsAsciiDigit(number[0]) ? int.Parse(number, CultureInfo.InvariantCulture)
        : number.Split('十') is [var tens, var ones] ? (10 * Math.Max(1, DigitOf(tens))) + DigitOf(ones)
        : DigitOf(number);

    private static int DigitOf(string numeral) =>
        numeral is [var only] ? Numerals.IndexOf(only, StringComparison.Ordinal) + 1 : 0;

    [GeneratedRegex(
        @"(?<number>[0-9]{1,6}|[一二三四五六七八九]?十[一二三四五六七八九]?|[一二三四五六七八九])|\p{Cs}{2}|."
    )]
    private static partial Regex Part();
}
