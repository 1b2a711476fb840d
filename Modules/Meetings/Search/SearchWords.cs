namespace Modules.Meetings;

/// <summary>
/// Words that all have to stand in a text, each as it was typed: signs are characters like others, and what reads the same
/// is the same (<see cref="Folded"/>).
/// </summary>
internal sealed class SearchWords
{
    public const int MaxCodePoints = 100;

    /// <summary>How much of a text is shown, and how much of that stands before the first word.</summary>
    private const int MaxShown = 90,
        Before = 24;
    private readonly string[] _words;

    private SearchWords(string[] words) => (_words, Keys) = (words, [.. KeysOf(string.Join(' ', words))]);

    /// <summary>
    /// What the index is asked for. A text that has them all need not have the words. A lone letter has none.
    /// </summary>
    public int[] Keys { get; }

    /// <summary>Null: one of the words is a single Han character, or there are none.</summary>
    public static SearchWords? From(string typed)
    {
        string[] words =
        [
            .. PlainText.Clean(Folded.Whole(typed).Text).Split(' ', StringSplitOptions.RemoveEmptyEntries).Distinct(),
        ];
        return words.Length > 0 && !words.Any(IsOneHan) ? new SearchWords(words) : null;
    }

    /// <summary>The pairs of neighbouring characters of a folded text, each once.</summary>
    public static IEnumerable<int> KeysOf(string folded)
    {
        var keys = new HashSet<int>(folded.Length);
        for (var i = 1; i < folded.Length; i++)
        {
            if (folded[i - 1] != ' ' && folded[i] != ' ')
            {
                keys.Add((folded[i - 1] << 16) | folded[i]);
            }
        }

        return keys;
    }

    /// <summary>Whether each word stands in one of the texts.</summary>
    public bool StandIn(params string[] texts)
    {
        var folded = Array.ConvertAll(texts, static text => Folded.Whole(text).Text);
        return _words.All(word => folded.Any(text => text.Contains(word, StringComparison.Ordinal)));
    }

    /// <summary>
    /// The part of a text where the first word stands, in pieces of which every second one is words that were looked
    /// for.
    /// </summary>
    public string[] Show(string text)
    {
        var (folded, from) = Folded.Whole(text);
        var marked = new bool[text.Length];
        foreach (var word in _words)
        {
            for (
                var at = folded.IndexOf(word, StringComparison.Ordinal);
                at >= 0;
                at = folded.IndexOf(word, at + word.Length, StringComparison.Ordinal)
            )
            {
                Array.Fill(marked, true, from[at], from[at + word.Length - 1] + 1 - from[at]);
            }
        }

        var first = Math.Max(0, Array.IndexOf(marked, true));
        var start = Whole(text, Math.Max(text.LastIndexOf('\n', first) + 1, first - Before));
        var end = Whole(text, Math.Min(text.Length, start + MaxShown));
        var pieces = new List<string>();
        for (var at = start; at < end; )
        {
            var isMarked = pieces.Count % 2 == 1;
            var next = Array.IndexOf(marked, !isMarked, at, end - at) is >= 0 and var found ? found : end;
            pieces.Add(text[at..next].ReplaceLineEndings(" "));
            at = next;
        }

        if (pieces.Count > 0 && start > 0)
        {
            pieces[0] = "…" + pieces[0];
        }

        return end < text.Length
            ? [.. pieces, .. pieces.Count % 2 == 1 ? [""] : Array.Empty<string>(), "…"]
            : [.. pieces];
    }

    private static bool IsOneHan(string word) =>
        PlainText.CodePoints(word) == 1
        && word.EnumerateRunes().First().Value
            is 0x3007
                or (>= 0x3400 and <= 0x9FFF)
                or (>= 0xF900 and <= 0xFAFF)
                or (>= 0x20000 and <= 0x3FFFF);

    /// <summary>The place, or the one before it where a character would be cut in two.</summary>
    private static int Whole(string text, int at) =>
        at > 0 && at < text.Length && char.IsLowSurrogate(text[at]) ? at - 1 : at;
}
