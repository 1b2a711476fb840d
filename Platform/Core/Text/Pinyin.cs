using System.Text;

namespace Platform.Core;

/// <summary>
/// How Chinese characters are typed in Latin letters, without tones: the 6,763 characters of GB 2312, from the readings of
/// Unicode. A few surnames have two readings.
/// </summary>
public static class Pinyin
{
    /// <summary>Ways of reading one text: past them no more are told.</summary>
    private const int MaxWays = 8;

    private static readonly ILookup<Rune, string> Readings = Read();

    /// <summary>
    /// The syllables of a text, in each way that it can be read; signs without a reading are left out.
    /// </summary>
    public static IEnumerable<string[]> GetAll(string text)
    {
        IEnumerable<string[]> ways =
        [
            [],
        ];
        foreach (var rune in text.EnumerateRunes().Where(Readings.Contains))
        {
            ways = ways.SelectMany(way => Readings[rune].Select(reading => (string[])[.. way, reading]))
                .Take(MaxWays)
                .ToArray();
        }

        return ways;
    }

    /// <summary>
    /// Whether the letters spell the text from its start, each character by its syllable or a beginning of it: <c>lb</c>,
    /// <c>lub</c> and <c>lubo</c> all spell 卢博. A character without a known reading takes any letters.
    /// </summary>
    /// <param name="letters">In lower case.</param>
    public static bool Spells(string letters, string text)
    {
        HashSet<int> reached = [0];
        foreach (var rune in text.EnumerateRunes().Where(Rune.IsLetter))
        {
            reached = [.. reached.SelectMany(at => Lengths(letters[at..], rune).Select(length => at + length))];
            if (reached.Contains(letters.Length))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Puts names in the order of their syllables, when compared ordinally.</summary>
    public static string SortKey(string text) => string.Join(' ', GetAll(text).First());

    /// <summary>The characters with a reading that begins with this letter.</summary>
    public static string[] BeginningWith(char letter) =>
        [.. Readings.Where(it => it.Any(reading => reading[0] == letter)).Select(static it => it.Key.ToString())];

    /// <summary>How many of the first letters can stand for the character.</summary>
    private static IEnumerable<int> Lengths(string letters, Rune rune)
    {
        const int longestSyllable = 6;
        return rune.IsAscii ? (letters[0] == Rune.ToLowerInvariant(rune).Value ? [1] : [])
            : !Readings.Contains(rune) ? Enumerable.Range(1, Math.Min(longestSyllable, letters.Length))
            : Readings[rune].SelectMany(reading => Enumerable.Range(1, letters.AsSpan().CommonPrefixLength(reading)));
    }

    // A line: the syllable, a space, its characters.
    private static ILookup<Rune, string> Read()
    {
        using var stream = typeof(Pinyin).Assembly.GetManifestResourceStream("pinyin.txt")!;
        using var reader = new StreamReader(stream);
        return reader
            .ReadToEnd()
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(static line => line.Split(' '))
            .SelectMany(static line => line[1].EnumerateRunes().Select(rune => (Rune: rune, Syllable: line[0])))
            .ToLookup(static pair => pair.Rune, static pair => pair.Syllable);
    }
}
