using System.Numerics;
using Bench.Voice;

namespace Web.Tests.Browser;

/// <summary>
/// Answers what <see cref="Recording.Find"/> does, for many windows in one long speech. It multiplies spectra, block by
/// block, instead of comparing the waves at every place.
/// </summary>
internal sealed class SpeechSearch
{
    /// <summary>Blocks overlap by a window, so that each window lies whole in one of them.</summary>
    private const int Step = Fourier.Size - Recording.Window;

    private readonly List<Complex[]> _blocks = [];
    private readonly double[] _energyBefore;

    public SpeechSearch(float[] spoken)
    {
        _energyBefore = new double[spoken.Length + 1];
        for (var at = 0; at < spoken.Length; at++)
        {
            _energyBefore[at + 1] = _energyBefore[at] + (spoken[at] * spoken[at]);
        }

        for (var at = 0; at < spoken.Length; at += Step)
        {
            _blocks.Add(Fourier.SpectrumOf(spoken.AsSpan(at)));
        }
    }

    public (int At, double Likeness) Find(ReadOnlySpan<float> window)
    {
        var spectrum = Fourier.SpectrumOf(window);
        var own = window.ToArray().Sum(static it => it * it);
        var (product, sums) = (new Complex[Fourier.Size], new Complex[Fourier.Size]);
        var best = (At: 0, Likeness: 0.0);
        foreach (var (nth, block) in _blocks.Index())
        {
            for (var at = 0; at < Fourier.Size; at++)
            {
                product[at] = Complex.Conjugate(block[at]) * spectrum[at];
            }

            Fourier.Transform(product, sums);
            var first = nth * Step;
            for (var at = first; at < Math.Min(first + Step, _energyBefore.Length - window.Length); at++)
            {
                var energy = Math.Max(_energyBefore[at + window.Length] - _energyBefore[at], 1e-3);
                var likeness = sums[at - first].Real / Fourier.Size / Math.Sqrt(own * energy);
                best = likeness > best.Likeness ? (at, likeness) : best;
            }
        }

        return best;
    }
}
