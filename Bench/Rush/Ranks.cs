namespace Bench.Rush;

internal static class Ranks
{
    /// <summary>A percentile; 0 of nothing.</summary>
    public static int Of(IEnumerable<double> values, int percent)
    {
        double[] sorted = [.. values.Order()];
        return (int)sorted.ElementAtOrDefault(Math.Min(sorted.Length - 1, sorted.Length * percent / 100));
    }

    /// <summary>The most of these moments that fall into any span of this length.</summary>
    public static int MaxWithin(double[] sorted, double span)
    {
        var (first, max) = (0, 0);
        foreach (var (last, at) in sorted.Index())
        {
            while (at - sorted[first] > span)
            {
                first++;
            }

            max = Math.Max(max, last - first + 1);
        }

        return max;
    }
}
