using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;

namespace Platform.Core;

/// <summary>
/// Makes what people type safe to show as text: well-formed, no control or bidi-override characters, few combining marks in a
/// row, limits counted in code points (tests S13). Markup is not touched: it is text and stays text.
/// </summary>
public static class PlainText
{
    /// <summary>Code points of a message, and of its draft.</summary>
    public const int MaxMessage = 2_000;

    private const int MaxCombining = 8;
    private const int ZeroWidthJoiner = 0x200D;

    /// <summary>
    /// The cleaned text, trimmed. What separates words goes on doing so: a tab becomes a blank, and so does a line break
    /// unless <paramref name="lines"/>. A text in which nothing can be seen comes out empty.
    /// </summary>
    public static string Clean(string? typed, bool lines = false)
    {
        if (IsBlank(typed))
        {
            return "";
        }

        var clean = new StringBuilder(typed.Length);
        var combining = 0;
        // A lone surrogate comes out as the replacement character.
        foreach (var written in typed.Replace("\r\n", "\n", StringComparison.Ordinal).EnumerateRunes())
        {
            var rune = written.Value switch
            {
                '\n' or '\v' or '\f' or '\r' or 0x85 or 0x2028 or 0x2029 => new Rune(lines ? '\n' : ' '),
                '\t' or (>= 0x1C and <= 0x1F) => new Rune(' '),
                _ => written,
            };
            var category = Rune.GetUnicodeCategory(rune);
            if (!Allowed(rune, category, before: clean.Length > 0 ? clean[^1] : ' '))
            {
                // What is removed separates nothing: marks on both sides of it end up in one row.
                continue;
            }

            combining =
                category is UnicodeCategory.NonSpacingMark or UnicodeCategory.EnclosingMark ? combining + 1
                : rune.Value == ZeroWidthJoiner ? combining
                : 0;
            if (combining <= MaxCombining)
            {
                clean.Append(rune.ToString());
            }
        }

        return clean.ToString().Trim();
    }

    /// <summary>Whether nothing can be seen in the text, so that <see cref="Clean"/> leaves nothing of it.</summary>
    public static bool IsBlank([NotNullWhen(false)] string? text)
    {
        foreach (var rune in text.AsSpan().EnumerateRunes())
        {
            if (IsVisible(rune))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Whether the character shows anything by itself. A mark or a joiner needs another character to act on.</summary>
    public static bool IsVisible(Rune rune) =>
        !Rune.IsWhiteSpace(rune)
        && Rune.GetUnicodeCategory(rune) is var category
        && Allowed(rune, category, before: ' ')
        // The blank braille cell, the object replacement, two blank hieroglyphs and the null notehead.
        && rune.Value is not (0x2800 or 0xFFFC or 0x13441 or 0x13442 or 0x1D159)
        && category is not (UnicodeCategory.Format or UnicodeCategory.NonSpacingMark or UnicodeCategory.EnclosingMark);

    public static int CodePoints(string text) => text.EnumerateRunes().Count();

    /// <summary>A required line that no request declares (<see cref="Texts"/>), cleaned; null if it is empty or too long.</summary>
    public static string? Line(string? typed, int max) =>
        Clean(typed) is { Length: > 0 } text && CodePoints(text) <= max ? text : null;

    /// <summary>
    /// Private and unassigned characters stay: older systems keep rare characters of names among the first, and the
    /// newest ones are among the second until the runtime knows them.
    /// </summary>
    private static bool Allowed(Rune rune, UnicodeCategory category, char before) =>
        rune.Value switch
        {
            // Zero-width joiner and variation selector hold emoji together.
            '\n' or ZeroWidthJoiner or 0xFE0F => true,
            // The non-joiner and the vowel separator are spelling in Arabic and Mongolian script.
            0x200C or 0x180E => char.IsLetter(before)
                && before is (>= '\u0600' and <= '\u06FF') or (>= '\u1800' and <= '\u18AF'),
            // Letters that nobody sees, and places reserved for more invisible signs.
            0x115F or 0x1160 or 0x3164 or 0xFFA0 or 0x2065 or (>= 0xFFF0 and <= 0xFFF8) => false,
            >= 0xE0000 and <= 0xE0FFF => category == UnicodeCategory.NonSpacingMark,
            // Noncharacters, some of which no spreadsheet can hold.
            var value when value is >= 0xFDD0 and <= 0xFDEF || (value & 0xFFFE) == 0xFFFE => false,
            _ => category is not (UnicodeCategory.Control or UnicodeCategory.Format),
        };

    /// <summary>With ASCII in place of the full-width digits, letters and signs of a Chinese keyboard.</summary>
    public static string HalfWidth(string text) =>
        string.Concat(text.Select(static c => c is >= '！' and <= '～' ? (char)(c - '！' + '!') : c));
}
