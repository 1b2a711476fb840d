namespace Platform.Core;

/// <summary>
/// A text by its pairs of neighbouring characters, each once: what two texts have in common shows however they are cut
/// and punctuated, and thousands are compared in a few milliseconds.
/// </summary>
public sealed class PairSet
{
    private readonly int[] _pairs;

    private PairSet(int[] pairs, int letters) => (_pairs, Letters) = (pairs, letters);

    /// <summary>How many different characters it has.</summary>
    public int Letters { get; }

    public static PairSet Create(string text)
    {
        var folded = Folded.Get(text);
        var pairs = new HashSet<int>(folded.Length);
        for (var i = 1; i < folded.Length; i++)
        {
            pairs.Add((folded[i - 1] << 16) | folded[i]);
        }

        return new PairSet([.. pairs.Order()], folded.Distinct().Count());
    }

    /// <summary>The share of its pairs that stand in <paramref name="source"/> too.</summary>
    public double From(PairSet source) => _pairs.Length == 0 ? 0 : (double)Common(source) / _pairs.Length;

    /// <summary>How many pairs stand in both.</summary>
    public int Shared(PairSet other) => Common(other);

    /// <summary>What both have, of all that either has: 1 for equal texts.</summary>
    public double Like(PairSet other)
    {
        var common = Common(other);
        return common == 0 ? 0 : (double)common / (_pairs.Length + other._pairs.Length - common);
    }

    /// <summary>
    /// Whether <see cref="Like"/> comes to <paramref name="share"/>. Of a text that has little in common the beginning
    /// says so.
    /// </summary>
    public bool IsLike(PairSet other, double share)
    {
        var both = _pairs.Length + other._pairs.Length;
        var apart = (int)(both * (1 - share) / (1 + share)) + 1;
        var common = Math.Abs(_pairs.Length - other._pairs.Length) > apart ? 0 : Common(other, apart);
        return common > 0 && (double)common / (both - common) >= share;
    }

    /// <param name="apart">
    /// With more than so many that only one of them has, it does not matter how many they share.
    /// </param>
    private int Common(PairSet other, int apart = int.MaxValue)
    {
        var (mine, theirs, i, j, common) = (_pairs, other._pairs, 0, 0, 0);
        while (i < mine.Length && j < theirs.Length && i + j - (2 * common) <= apart)
        {
            var order = mine[i].CompareTo(theirs[j]);
            common += order == 0 ? 1 : 0;
            i += order <= 0 ? 1 : 0;
            j += order >= 0 ? 1 : 0;
        }

        return common;
    }
}
