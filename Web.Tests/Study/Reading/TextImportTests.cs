using System.Net;
using System.Net.Sockets;
using System.Text;
using Modules.Study;
using Platform.Http;
using SkiaSharp;
using Web.Tests.Support;
using static Web.Tests.Study.WordFiles;

namespace Web.Tests.Study;

/// <summary>What becomes of a file, without a hub.</summary>
public sealed class TextImportTests
{
    [Fact]
    public async Task A_Word_file_keeps_its_numbering_table_picture_and_footnote()
    {
        var text = await ImportAsync(Notice());

        Assert.Equal("党费交纳办法", text.Title);
        Assert.Equal(
            """
            # 一、怎么算
              （一）工资
                1. 税后
                2. 固定部分
              （二）奖金
                1. 不计入
            | 每月基数 | 比例 |
            | 3000 元以下 | 0.5% |

            ![站点合影](p-1 400x200)
            # 二、怎么交
            **按月**交纳[^1]
            [^1]: 中组发〔2008〕3号
            """,
            text.Body
        );
    }

    [Fact]
    public async Task A_Word_list_continues_after_a_paragraph_and_restarts_where_its_author_restarted_it()
    {
        var text = await ImportAsync(
            Of(
                Item("甲", 0),
                Item("a", 2),
                Paragraph("插话"),
                Item("b", 2),
                Item("c", 2, list: 2),
                Item("d", 2, list: 2),
                Item("乙", 0, list: 3),
                Item("附", 0, list: 4)
            )
        );

        Assert.Equal(
            ["一、甲", "1. a", "插话", "2. b", "1. c", "2. d", "二、乙", "一、附"],
            text.Body.Split('\n', StringSplitOptions.TrimEntries)
        );
    }

    [Theory]
    [InlineData(10, "chineseCounting", "十")]
    [InlineData(21, "chineseCounting", "二十一")]
    [InlineData(105, "chineseCountingThousand", "一百零五")]
    [InlineData(110, "chineseCountingThousand", "一百一十")]
    [InlineData(3, "decimalEnclosedCircleChinese", "③")]
    [InlineData(14, "lowerRoman", "xiv")]
    [InlineData(int.MaxValue, "upperLetter", "2147483647")]
    public void List_numbers_are_spelled_out(int number, string format, string expected) =>
        Assert.Equal(expected, ListNumbers.Format(number, format));

    [Fact]
    public async Task What_a_Word_file_hides_is_dropped_and_listed()
    {
        var text = await ImportAsync(
            Of(
                """<w:p><w:pPr><w:numPr><w:numId w:val="1"/></w:numPr><w:rPr><w:del/></w:rPr></w:pPr><w:del><w:r><w:delText>删</w:delText></w:r></w:del></w:p>""",
                Item("留", 0),
                """<w:p><w:ins><w:r><w:rPr><w:color w:val="FF0000"/></w:rPr><w:t>增</w:t><w:commentReference w:id="0"/></w:r></w:ins><w:r><w:rPr><w:vanish/></w:rPr><w:t>藏</w:t></w:r></w:p>""",
                $"<w:p><w:r><w:pict><w:txbxContent>{Paragraph("框")}</w:txbxContent></w:pict></w:r></w:p>",
                Picture.Replace("\"picture\"", "\"outside\"", StringComparison.Ordinal)
            )
        );

        Assert.Equal("一、留\n增", text.Body);
        Assert.Equal(
            [
                Dropped.DeletedText,
                Dropped.HiddenText,
                Dropped.Comments,
                Dropped.AuthorData,
                Dropped.Styles,
                Dropped.Frames,
                Dropped.LinkedPictures,
            ],
            text.Dropped.Select(static it => it.Kind)
        );
    }

    [Fact]
    public async Task A_picture_in_a_text_box_is_kept_once_but_the_pieces_of_a_diagram_are_not()
    {
        var box = $"<w:txbxContent>{Picture}{Paragraph("图 1")}</w:txbxContent>";

        var text = await ImportAsync(
            Of(
                $"<w:p><w:r><AlternateContent><Choice><w:drawing>{box}</w:drawing></Choice><Fallback><w:pict>{box}</w:pict></Fallback></AlternateContent></w:r></w:p>",
                $"<w:p><w:r><w:pict>{box}{box}</w:pict></w:r></w:p>"
            )
        );

        Assert.Equal("![站点合影](p-1 400x200)", text.Body);
        Assert.Contains(new DroppedCount(Dropped.Frames, 2), text.Dropped);
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("gb18030")]
    public async Task Html_keeps_its_structure_lists_what_was_dropped_and_fetches_nothing(string charset)
    {
        using var outside = new TcpListener(IPAddress.Loopback, 0);
        outside.Start();
        var url = $"http://{outside.LocalEndpoint}/";
        var html = $"""
            <meta charset="{charset}"><meta name="author" content="张三"><link rel="stylesheet" href="{url}"><script src="{url}">alert(1)</script>
            <h1>党费𠮷</h1><h2>算法</h2><!-- 内部 --><iframe src="{url}"></iframe><img src="{url}">
            <ol style="list-style-type: cjk-ideographic" start="2"><li><p>工资</p><ol><li>税后<li value="5">固定</ol><li>奖金<del>旧</del></ol>
            <table><tr><td rowspan="2">甲<td>a|b<tr><td><p>c<p>d</table>
            <p><a href="javascript:alert(1)">点我</a><a href="https://a.cn/(1)">原文</a>
            """;

        var text = await ImportAsync(
            (CodePagesEncodingProvider.Instance.GetEncoding(charset) ?? Encoding.UTF8).GetBytes(html)
        );

        Assert.Equal("党费𠮷", text.Title);
        Assert.Equal(
            "# 算法\n二、工资\n  1. 税后\n  5. 固定\n三、奖金\n| 甲 | a｜b |\n|  | c d |\n\n点我[原文](https://a.cn/%281%29)",
            text.Body
        );
        Assert.Equal(
            [
                Dropped.DeletedText,
                Dropped.Comments,
                Dropped.AuthorData,
                Dropped.Scripts,
                Dropped.Styles,
                Dropped.Frames,
                Dropped.LinkedPictures,
                Dropped.Links,
                Dropped.TableLayout,
            ],
            text.Dropped.Select(static it => it.Kind)
        );
        Assert.False(outside.Pending());
    }

    [Fact]
    public async Task Markdown_keeps_its_lists_tables_pictures_and_footnotes()
    {
        var picture = Convert.ToBase64String(Noise(8, 4));
        var text = await ImportAsync(
            Encoding.UTF8.GetBytes(
                $"# 题\n一、**注意：**按月[^a]\n（一）工资\n\n3. 三\n3. 四\n   - 点\n\n> 引\n\n甲|乙\n-|-\n1|2\n\n![图](data:image/png;base64,{picture})\n\n[^a]: 注"
            )
        );

        Assert.Equal(
            "一、**注意：**按月[^1]\n（一）工资\n3. 三\n4. 四\n  ◦ 点\n> 引\n| 甲 | 乙 |\n| 1 | 2 |\n\n![图](p-1 8x4)\n[^1]: 注",
            text.Body
        );
        Assert.Empty(text.Dropped);
    }

    [Theory]
    [InlineData("zip bomb", "size")]
    [InlineData("cut off", "type")]
    [InlineData("entity", "type")]
    [InlineData("old Word", "type")]
    [InlineData("empty", "type")]
    [InlineData("deep XML", "length")]
    [InlineData("deep HTML", "length")]
    [InlineData("deep templates", "length")]
    [InlineData("deep Markdown", "type")]
    [InlineData("long", "length")]
    public async Task A_hostile_or_damaged_file_is_refused_with_a_sentence(string kind, string rule)
    {
        var megabyte = new byte[1 << 20];
        var file = kind switch
        {
            "zip bomb" => Zip([.. Enumerable.Range(0, 101).Select(n => ($"word/{n}.xml", megabyte))]),
            "cut off" => Notice()[..2_000],
            "entity" => Zip(
                (
                    "word/document.xml",
                    """<!DOCTYPE d [<!ENTITY x SYSTEM "file:///etc/hosts">]><document><body><t>&x;</t></body></document>"""u8.ToArray()
                )
            ),
            "old Word" => [0xD0, 0xCF, 0x11, 0xE0, 0, 0],
            "deep XML" => Of(Many("<w:sdt>"), Many("</w:sdt>")),
            "deep HTML" => Encoding.UTF8.GetBytes(Many("<div>")),
            "deep templates" => Encoding.UTF8.GetBytes(Many("<template>")),
            "deep Markdown" => Encoding.UTF8.GetBytes(Many(">")),
            "long" => Of(Paragraph(Many("字"))),
            _ => [],
        };

        Assert.Equal(
            $"study.import-{rule}",
            (await Assert.ThrowsAsync<ImportRefusedException>(() => ImportAsync(file))).Refusal.Rule
        );

        static string Many(string text) => string.Concat(Enumerable.Repeat(text, 20_001));
    }

    [Fact]
    public void A_photo_is_turned_upright_loses_its_metadata_and_fits_in_100_KB()
    {
        // EXIF with one entry: orientation 6, a phone held upright.
        byte[] exif =
        [
            0xFF,
            0xE1,
            0,
            34,
            .. "Exif\0\0MM"u8,
            0,
            42,
            0,
            0,
            0,
            8,
            0,
            1,
            1,
            0x12,
            0,
            3,
            0,
            0,
            0,
            1,
            0,
            6,
            0,
            0,
            0,
            0,
            0,
            0,
        ];
        var photo = Noise(1_600, 800, SKEncodedImageFormat.Jpeg);

        var small = SmallPicture.From([.. photo[..2], .. exif, .. photo[2..]], ProseWriter.InItem)!;

        Assert.InRange(small.Jpeg.Length, 10_000, 100_000);
        Assert.Equal(2, (double)small.Height / small.Width, precision: 1);
        Assert.Equal(-1, small.Jpeg.AsSpan().IndexOf("Exif"u8));
        Assert.Null(SmallPicture.From(photo[..5_000], ProseWriter.InItem));
        Assert.Null(SmallPicture.From(Pictures.Png(30_000, 30_000), ProseWriter.InItem));
    }

    [Fact]
    public async Task An_exponent_does_not_become_another_digit() =>
        Assert.Equal(
            "面积 10³ m²[1]",
            (await ImportAsync("<p>面积 10<sup>3</sup> m<sup>2</sup><sup>[1]</sup></p>"u8.ToArray())).Body
        );

    private static Task<ImportedText> ImportAsync(byte[] file) =>
        TextImport.Read(file, null, default).Finish(static _ => Task.FromResult("p-1"));
}
