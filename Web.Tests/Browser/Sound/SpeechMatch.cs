using Bench.Voice;

namespace Web.Tests.Browser;

/// <summary>
/// Compares sound with what was spoken: each quarter of a second is looked for in the speech by the correlation of their
/// waves. A syllable also occurs in other words, so a piece counts only where it follows the piece before it. A busy machine
/// breaks some up, so it takes a number of different places and not all.
/// </summary>
/// <param name="spoken">At <see cref="Recording.Rate"/>, as is what is heard.</param>
internal sealed class SpeechMatch(float[] spoken)
{
    /// <summary>Two seconds of speech.</summary>
    private const int PlacesNeeded = 8;
    private const float PausePeak = 0.05f;

    private readonly SpeechSearch _search = new(spoken);
    private readonly HashSet<int> _places = [];
    private readonly List<double> _likenesses = [];
    private int? _before;

    public bool IsRecognised => _places.Count >= PlacesNeeded;

    public SpeechMatch Add(IEnumerable<float> heard)
    {
        var windows = heard
            .Chunk(Recording.Window)
            .Where(static it => it.Length == Recording.Window && it.Max() > PausePeak);
        foreach (var window in windows.TakeWhile(_ => !IsRecognised))
        {
            var (at, likeness) = _search.Find(window);
            _likenesses.Add(Math.Round(likeness, 2));
            if (likeness > Recording.Alike && at - _before is > Recording.Window / 2 and < 2 * Recording.Window)
            {
                _places.Add(at / Recording.Window);
            }

            _before = at;
        }

        return this;
    }

    public override string ToString() =>
        $"{_places.Count} places of the speech, by likenesses of [{string.Join(' ', _likenesses)}]";
}
