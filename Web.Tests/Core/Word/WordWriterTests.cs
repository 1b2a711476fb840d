using DocumentFormat.OpenXml.Wordprocessing;
using Platform.Http;
using Web.Tests.Support;

namespace Web.Tests.Core;

public sealed class WordWriterTests
{
    [Fact]
    public void Only_a_long_row_may_break_across_pages()
    {
        using var file = Written(static word =>
            word.Table(
                [new("序号", 1), new("措施", 1, IsText: true), new("结果", 3)],
                [
                    ["1", "每月一课", ""],
                    ["2", new string('改', 320), ""],
                ]
            )
        );

        Assert.Equal(
            [true, true, false],
            file.Body.Descendants<TableRow>().Select(static it => it.Descendants<CantSplit>().Any())
        );
    }

    [Fact]
    public void A_signature_stays_on_the_page_of_the_text_before_it()
    {
        using var file = Written(static word =>
        {
            word.Text(WordStyle.BodyText, "第一段\n最后一段");
            word.Text(WordStyle.Signature, "\n签字\n日期");
        });

        Assert.Equal(
            [false, true, true, true, false],
            file.Body.Elements<Paragraph>().Select(static it => it.ParagraphProperties!.KeepNext is not null)
        );
    }

    private static WordFile Written(Action<WordWriter> write)
    {
        using var stream = new MemoryStream();
        using (var word = new WordWriter(stream, WordLayout.Record, "标题", ""))
        {
            write(word);
        }

        return new WordFile(stream.ToArray());
    }
}
