namespace Bench.Phones;

/// <summary>
/// A slow network as Chromium plays it: every request and every frame waits, and all share the bandwidth.
/// </summary>
internal sealed record Network(int LatencyMs, int Kbits)
{
    /// <summary>Slow 3G as Lighthouse and WebPageTest define it.</summary>
    public static readonly Network Slow3G = new(400, 400);

    /// <summary>DevTools' preset of that name, which charges every request five round trips.</summary>
    public static readonly Network DevTools = new(2_000, 400);

    public override string ToString() => $"{Kbits} kbit/s, {LatencyMs} ms";
}
