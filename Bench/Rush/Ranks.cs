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
    public static int MostWithin(double[] sorted, double span)
    {
        var (first, most) = (0, 0);
        foreach (var (last, at) in sorted.Index())
        {
            while (at - sorted[first] > span)
            {
                first++;
            }

            most = Math.Max(most, last - first + 1);
        }

        return most;
    }
}
