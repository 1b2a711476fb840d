using System.Numerics;

namespace Web.Tests.Browser;

/// <summary>The fast Fourier transform, for one size.</summary>
internal static class Fourier
{
    public const int Size = 8_192;

    private static readonly Complex[] Turns =
    [
        .. Enumerable.Range(0, Size / 2).Select(static nth => Complex.FromPolarCoordinates(1, -Math.Tau * nth / Size)),
    ];

    /// <summary>Of the first <see cref="Size"/> samples, with silence after them where there are fewer.</summary>
    public static Complex[] SpectrumOf(ReadOnlySpan<float> samples)
    {
        var (values, spectrum) = (new Complex[Size], new Complex[Size]);
        for (var at = 0; at < Math.Min(Size, samples.Length); at++)
        {
            values[at] = samples[at];
        }

        Transform(values, spectrum);
        return spectrum;
    }

    public static void Transform(ReadOnlySpan<Complex> values, Span<Complex> result, int step = 1)
    {
        var half = result.Length / 2;
        if (half == 1)
        {
            (result[0], result[1]) = (values[0] + values[step], values[0] - values[step]);
            return;
        }

        Transform(values, result[..half], 2 * step);
        Transform(values[step..], result[half..], 2 * step);
        for (var at = 0; at < half; at++)
        {
            var odd = Turns[at * step] * result[at + half];
            result[at + half] = result[at] - odd;
            result[at] += odd;
        }
    }
}
