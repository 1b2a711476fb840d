using Bench.Voice;

namespace Web.Tests.Browser;

public sealed class SpeechSearchTests
{
    private const int Length = 20_000;

    [Theory]
    [InlineData(0)]
    [InlineData(Fourier.Size - Recording.Window - 1)]
    [InlineData(Fourier.Size - Recording.Window)]
    [InlineData(Length - Recording.Window)]
    public void It_agrees_with_the_plain_search_at_both_ends_and_where_blocks_meet(int at)
    {
        float[] spoken = [.. Enumerable.Range(0, Length).Select(static nth => (float)Math.Sin(Math.Pow(nth, 2.5)))];
        float[] heard = [.. spoken.Skip(at).Take(Recording.Window).Select(static (it, nth) => it + MathF.Sin(nth))];

        var found = new SpeechSearch(spoken).Find(heard);

        Assert.Equal(at, found.At);
        Assert.Equal(Recording.Find(heard, spoken).Likeness, found.Likeness, tolerance: 1e-4);
    }
}
