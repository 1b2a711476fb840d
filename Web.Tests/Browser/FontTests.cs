namespace Web.Tests.Browser;

/// <summary>What a look at a screen finds does not hang on the fonts of the machine.</summary>
[Trait("Category", "Browser")]
public sealed class FontTests
{
    [Theory]
    [InlineData("Arial")]
    [InlineData("Roboto")]
    [InlineData("'DejaVu Sans'")]
    [InlineData("sans-serif")]
    public async Task Whatever_font_a_page_asks_for_its_words_are_as_wide_as_in_Noto(string family)
    {
        await using var visitor = await DemoHub.VisitAsync("http://127.0.0.1", "fonts", phone: true, english: true);

        var widths = await visitor.Page.EvaluateAsync<double[]>(
            """
            family => [`${family}, 'Noto Sans CJK SC'`, `'Noto Sans CJK SC'`].map(font => {
              const pen = document.createElement('canvas').getContext('2d')
              pen.font = `35px ${font}`
              return pen.measureText('Committee election 换届选举').width
            })
            """,
            family
        );

        Assert.Equal(widths[1], widths[0]);
        // Letters are not rounded to whole pixels.
        Assert.NotEqual(Math.Round(widths[0]), widths[0]);
    }

    [Theory]
    [InlineData("monospace", false)]
    [InlineData("var(--song)", true)]
    public async Task Only_a_title_that_is_set_in_Song_can_have_other_lines_without_it(string family, bool found)
    {
        await using var visitor = await DemoHub.VisitAsync("http://127.0.0.1", "song", phone: true, english: true);
        // Narrow letters fill two lines in a monospaced font, and one in any other.
        await visitor.Page.SetContentAsync(
            $$"""
            <style>:root { --sans: sans-serif; --song: monospace } h1 { width: 300px; font: 20px {{family}} }</style>
            <h1>{{string.Join(' ', Enumerable.Repeat("illi", 9))}}</h1>
            """
        );

        var faults = await Look.EverywhereAsync(visitor, "title", again: true);

        Assert.Equal(found, faults.Any(static it => it.Contains("without Song", StringComparison.Ordinal)));
    }
}
