using System.Collections.Frozen;
using System.Text;

namespace Platform.Core;

/// <summary>
/// Texts as they are compared and searched: what reads the same is the same, whichever way it is written.
/// </summary>
public static class Folded
{
    /// <summary>Signs as wide as a Chinese character, and how far they stand behind the narrow ones.</summary>
    private const char FirstWide = '！',
        LastWide = '～';
    private const int Wide = FirstWide - '!';

    private static readonly FrozenDictionary<char, string> Folds = Read();

    /// <summary>Its letters and digits alone: small, half-width and simplified.</summary>
    public static string Get(string text)
    {
        var folded = new StringBuilder(text.Length);
        foreach (var letter in text)
        {
            if (Folds.TryGetValue(letter, out var fold))
            {
                folded.Append(fold);
            }
            else if (char.IsLetterOrDigit(letter) || char.IsSurrogate(letter))
            {
                folded.Append(char.ToLowerInvariant(letter));
            }
        }

        return folded.ToString();
    }

    /// <summary>
    /// Equal for texts that differ only in spacing, punctuation and the form of their characters. Signs that belong to a number
    /// are kept, because 1.5 is not 15.
    /// </summary>
    public static string Wording(string text)
    {
        var whole = Whole(text).Text;
        var kept = whole.Where(
            (letter, at) =>
                char.IsSurrogate(letter)
                || (!char.IsPunctuation(letter) && PlainText.IsVisible(new Rune(letter)))
                || letter == '%'
                || (IsDigit(at + 1) && (IsDigit(at - 1) || letter == '-'))
        );
        return string.Concat(kept) is { Length: > 0 } wording ? wording : whole;

        bool IsDigit(int at) => at >= 0 && at < whole.Length && char.IsAsciiDigit(whole[at]);
    }

    /// <summary>Whether a name stands in a text, also padded with spaces or in traditional characters.</summary>
    public static bool Names(string text, string name) =>
        Get(name) is { Length: > 0 } folded && Get(text).Contains(folded, StringComparison.Ordinal);

    /// <summary>
    /// All of it, with its signs, and a space for each gap; and which letter of the text each one comes from.
    /// </summary>
    public static (string Text, List<int> From) Whole(string text)
    {
        var (folded, from) = (new StringBuilder(text.Length), new List<int>(text.Length));
        for (var i = 0; i < text.Length; i++)
        {
            if (Folds.TryGetValue(text[i], out var fold))
            {
                folded.Append(fold);
            }
            else
            {
                folded.Append(
                    char.IsWhiteSpace(text[i])
                        ? ' '
                        : char.ToLowerInvariant(
                            text[i] is >= FirstWide and <= LastWide ? (char)(text[i] - Wide) : text[i]
                        )
                );
            }

            while (from.Count < folded.Length)
            {
                from.Add(i);
            }
        }

        return (folded.ToString(), from);
    }

    private static FrozenDictionary<char, string> Read()
    {
        using var table = new StreamReader(typeof(Folded).Assembly.GetManifestResourceStream("folds.txt")!);
        _ = table.ReadLine();
        return table
            .ReadToEnd()
            .Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
            .ToFrozenDictionary(static it => it[0], static it => it[1..]);
    }
}
