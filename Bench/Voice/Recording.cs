using System.Numerics;
using System.Runtime.InteropServices;
using Microsoft.Playwright;

namespace Bench.Voice;

/// <summary>Sound that <see cref="Probes"/> took from a page, with the time of each piece.</summary>
internal sealed class Recording
{
    public const int Rate = 8_000;

    /// <summary>A quarter of a second is compared at a time.</summary>
    public const int Window = Rate / 4;

    /// <summary>Above this, two windows are the same words. Other words of the same voice stay below.</summary>
    public const double Alike = 0.7;

    /// <summary>Below this root mean square, a window is a pause.</summary>
    private const double PauseLevel = 0.02;

    private readonly List<float> _samples = [];
    private readonly List<int> _starts = [];
    private readonly List<double> _times = [];

    public ReadOnlySpan<float> Samples => CollectionsMarshal.AsSpan(_samples);

    /// <summary>Where the windows begin in which somebody speaks.</summary>
    public IEnumerable<int> Speech =>
        Enumerable
            .Range(0, _samples.Count / Window)
            .Select(static nth => nth * Window)
            .Where(at => Math.Sqrt(Dot(Cut(at), Cut(at)) / Window) > PauseLevel);

    /// <summary>What the page has recorded since it was last asked.</summary>
    public static async Task<Recording> TakeAsync(IPage page)
    {
        var recording = new Recording();
        foreach (var piece in (await page.EvaluateAsync("probe.take()"))!.Value.EnumerateArray())
        {
            recording._starts.Add(recording._samples.Count);
            recording._times.Add(piece[0].GetDouble());
            recording._samples.AddRange(MemoryMarshal.Cast<byte, float>(piece[1].GetBytesFromBase64()));
        }

        return recording;
    }

    public ReadOnlySpan<float> Cut(int at) => Samples.Slice(at, Window);

    /// <summary>In Unix milliseconds.</summary>
    public double TimeOf(int sample)
    {
        var piece = _starts.BinarySearch(sample) is var found && found >= 0 ? found : ~found - 1;
        return _times[piece] + ((sample - _starts[piece]) * 1_000.0 / Rate);
    }

    /// <summary>About where it was at that time.</summary>
    public int SampleAt(double time) => _starts[Math.Max(0, _times.FindLastIndex(start => start <= time))];

    /// <summary>Where in the source a window fits best, and how well: their normalised correlation, 1 at most.</summary>
    public static (int At, double Likeness) Find(ReadOnlySpan<float> window, ReadOnlySpan<float> source)
    {
        var best = (At: 0, Likeness: 0.0);
        double own = Dot(window, window),
            energy = 0;
        for (var end = 0; end < source.Length; end++)
        {
            var at = end + 1 - window.Length;
            energy += source[end] * source[end];
            if (at < 0)
            {
                continue;
            }

            var likeness = Dot(window, source.Slice(at, window.Length)) / Math.Sqrt(own * Math.Max(energy, 1e-3));
            best = likeness > best.Likeness ? (at, likeness) : best;
            energy -= source[at] * source[at];
        }

        return best;
    }

    private static float Dot(ReadOnlySpan<float> one, ReadOnlySpan<float> other)
    {
        var left = MemoryMarshal.Cast<float, Vector<float>>(one);
        var right = MemoryMarshal.Cast<float, Vector<float>>(other);
        var sum = Vector<float>.Zero;
        for (var i = 0; i < left.Length; i++)
        {
            sum += left[i] * right[i];
        }

        return Vector.Sum(sum);
    }
}
