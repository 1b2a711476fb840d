using System.Globalization;

namespace Modules.Study;

/// <summary>
/// Spells out a list's number. Formats have the names that Word gives them; unknown ones become digits.
/// </summary>
internal static class ListNumbers
{
    private static readonly (int Value, string Letters)[] RomanSteps =
    [
        (900, "CM"),
        (500, "D"),
        (400, "CD"),
        (100, "C"),
        (90, "XC"),
        (50, "L"),
        (40, "XL"),
        (10, "X"),
        (9, "IX"),
        (5, "V"),
        (4, "IV"),
        (1, "I"),
    ];

    public static string Format(int number, string? format) =>
        format switch
        {
            "none" => "",
            _ when number is < 1 or > 999 => $"{number}",
            "chineseCounting"
            or "chineseCountingThousand"
            or "japaneseCounting"
            or "taiwaneseCounting"
            or "taiwaneseCountingThousand" => Chinese(number, "零一二三四五六七八九十百")[
                (number is >= 10 and < 20 ? 1 : 0)..
            ],
            "chineseLegalSimplified" => Chinese(number, "零壹贰叁肆伍陆柒捌玖拾佰"),
            "ideographDigital" => Digits(number, "〇一二三四五六七八九"),
            "decimalFullWidth" => Digits(number, "０１２３４５６７８９"),
            "ideographTraditional" when number <= 10 => $"{"甲乙丙丁戊己庚辛壬癸"[number - 1]}",
            "ideographEnclosedCircle" when number <= 10 => $"{(char)('㈠' + number - 1)}",
            "decimalEnclosedCircle" or "decimalEnclosedCircleChinese" when number <= 20 =>
                $"{(char)('①' + number - 1)}",
            "decimalEnclosedParen" => $"({number})",
            "decimalEnclosedFullstop" => $"{number}.",
            "decimalZero" => $"{number:00}",
            "lowerLetter" => Letters(number, 'a'),
            "upperLetter" => Letters(number, 'A'),
            "lowerRoman" => Roman(number).ToLowerInvariant(),
            "upperRoman" => Roman(number),
            _ => $"{number}",
        };

    public static int? Parse(string? text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <param name="signs">The digits from 0 to 9, then ten and hundred.</param>
    private static string Chinese(int number, string signs) =>
        number switch
        {
            0 => "",
            < 10 => $"{signs[number]}",
            < 100 => $"{signs[number / 10]}{signs[10]}{Chinese(number % 10, signs)}",
            _ =>
                $"{signs[number / 100]}{signs[11]}{(number % 100 is > 0 and < 10 ? signs[..1] : "")}{Chinese(number % 100, signs)}",
        };

    private static string Digits(int number, string digits) =>
        string.Concat($"{number}".Select(digit => digits[digit - '0']));

    private static string Letters(int number, char first) =>
        new((char)(first + ((number - 1) % 26)), ((number - 1) / 26) + 1);

    private static string Roman(int number) =>
        Array.Find(RomanSteps, step => step.Value <= number) is (var value, { } letters)
            ? letters + Roman(number - value)
            : "";
}
