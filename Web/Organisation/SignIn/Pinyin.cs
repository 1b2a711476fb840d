using System.Text;

namespace Web.Organisation;

/// <summary>
/// How Chinese characters are typed in Latin letters, without tones: the 6,763 characters of GB 2312, from the readings of
/// Unicode. A few surnames have two readings.
/// </summary>
internal static class Pinyin
{
    /// <summary>Ways of reading one text: past them no more are told.</summary>
    private const int WaysMost = 8;

    private static readonly ILookup<Rune, string> Readings = Read();

    /// <summary>
    /// The syllables of a text, in each way that it can be read; signs without a reading are left out.
    /// </summary>
    public static IEnumerable<string[]> Of(string text)
    {
        IEnumerable<string[]> ways =
        [
            [],
        ];
        foreach (var rune in text.EnumerateRunes().Where(Readings.Contains))
        {
            ways = ways.SelectMany(way => Readings[rune].Select(reading => (string[])[.. way, reading]))
                .Take(WaysMost)
                .ToArray();
        }

        return ways;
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
