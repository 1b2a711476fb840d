using System.IO.Compression;
using System.Text;
using SkiaSharp;

namespace Web.Tests.Study;

/// <summary>DOCX files with the markup that Word writes.</summary>
internal static class WordFiles
{
    public const string Picture =
        """<w:p><w:r><w:drawing><wp:inline><wp:docPr id="1" descr="站点合影"/><a:blip r:embed="picture"/></wp:inline></w:drawing></w:r></w:p>""";

    private const string Schemas = "http://schemas.openxmlformats.org";
    private const string Relations = Schemas + "/officeDocument/2006/relationships";

    /// <summary>
    /// Lists 1 and 3 count on together. List 2 is "restart at 1" on the third level, list 4 on the first.
    /// </summary>
    private const string Numbering = """
        <w:abstractNum w:abstractNumId="0">
          <w:lvl w:ilvl="0"><w:start w:val="1"/><w:numFmt w:val="chineseCountingThousand"/><w:lvlText w:val="%1、"/></w:lvl>
          <w:lvl w:ilvl="1"><w:start w:val="1"/><w:numFmt w:val="japaneseCounting"/><w:lvlText w:val="（%2）"/></w:lvl>
          <w:lvl w:ilvl="2"><w:start w:val="1"/><w:numFmt w:val="decimal"/><w:lvlText w:val="%3."/></w:lvl>
        </w:abstractNum>
        <w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>
        <w:num w:numId="2"><w:abstractNumId w:val="0"/><w:lvlOverride w:ilvl="2"><w:startOverride w:val="1"/></w:lvlOverride></w:num>
        <w:num w:numId="3"><w:abstractNumId w:val="0"/></w:num>
        <w:num w:numId="4"><w:abstractNumId w:val="0"/><w:lvlOverride w:ilvl="0"><w:startOverride w:val="1"/></w:lvlOverride></w:num>
        """;

    /// <summary>A title, 一、（一）1., a table, a picture and a footnote.</summary>
    public static byte[] Notice() =>
        Of(
            Paragraph("党费交纳办法", """<w:jc w:val="center"/>"""),
            Heading("怎么算"),
            Item("工资", 1),
            Item("税后", 2),
            Item("固定部分", 2),
            Item("奖金", 1),
            Item("不计入", 2),
            $"<w:tbl>{Row("每月基数", "比例")}{Row("3000 元以下", "0.5%")}</w:tbl>",
            Picture,
            Heading("怎么交"),
            """<w:p><w:r><w:rPr><w:b/></w:rPr><w:t>按</w:t></w:r><w:r><w:rPr><w:b/></w:rPr><w:t>月</w:t></w:r><w:r><w:t>交纳</w:t><w:footnoteReference w:id="7"/></w:r></w:p>"""
        );

    public static string Paragraph(string text, string properties = "") =>
        $"<w:p><w:pPr>{properties}</w:pPr><w:r><w:t>{text}</w:t></w:r></w:p>";

    public static string Item(string text, int level, int list = 1) =>
        Paragraph(text, $"""<w:numPr><w:ilvl w:val="{level}"/><w:numId w:val="{list}"/></w:numPr>""");

    public static byte[] Of(params string[] body) =>
        Zip(
            Part("document", $"<w:body>{string.Concat(body)}</w:body>"),
            Part("numbering", Numbering),
            Part(
                "styles",
                """<w:style w:styleId="1"><w:name w:val="heading 1"/><w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr></w:style>"""
            ),
            Part("footnotes", $"""<w:footnote w:id="7">{Paragraph("中组发〔2008〕3号")}</w:footnote>"""),
            (
                "docProps/core.xml",
                """<coreProperties xmlns:dc="http://purl.org/dc/elements/1.1/"><dc:creator>张三</dc:creator></coreProperties>"""u8.ToArray()
            ),
            ("word/media/image1.png", Noise(400, 200)),
            (
                "word/_rels/document.xml.rels",
                Encoding.UTF8.GetBytes(
                    $"""
                    <Relationships xmlns="{Schemas}/package/2006/relationships">
                      <Relationship Id="r1" Type="{Relations}/numbering" Target="numbering.xml"/>
                      <Relationship Id="r2" Type="{Relations}/styles" Target="/word/styles.xml"/>
                      <Relationship Id="r3" Type="{Relations}/footnotes" Target="footnotes.xml"/>
                      <Relationship Id="picture" Type="{Relations}/image" Target="media/image1.png"/>
                      <Relationship Id="outside" Type="{Relations}/image" Target="http://127.0.0.1/a.png" TargetMode="External"/>
                    </Relationships>
                    """
                )
            )
        );

    public static byte[] Zip(params (string Name, byte[] Bytes)[] parts)
    {
        var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create))
        {
            foreach (var (name, bytes) in parts)
            {
                using var entry = zip.CreateEntry(name, CompressionLevel.Fastest).Open();
                entry.Write(bytes);
            }
        }

        return file.ToArray();
    }

    /// <summary>The picture that compresses worst.</summary>
    public static byte[] Noise(int width, int height, SKEncodedImageFormat format = SKEncodedImageFormat.Png)
    {
        using var bitmap = new SKBitmap(width, height, isOpaque: true);
        new Random(1).NextBytes(bitmap.GetPixelSpan());
        using var data = bitmap.Encode(format, 90);
        return data.ToArray();
    }

    private static string Heading(string text) => Paragraph(text, """<w:pStyle w:val="1"/>""");

    private static string Row(params string[] cells) =>
        $"<w:tr>{string.Concat(cells.Select(static cell => $"<w:tc>{Paragraph(cell)}</w:tc>"))}</w:tr>";

    private static (string, byte[]) Part(string name, string content) =>
        (
            $"word/{name}.xml",
            Encoding.UTF8.GetBytes(
                $"""
                <w:{name} xmlns:w="{Schemas}/wordprocessingml/2006/main" xmlns:r="{Relations}" xmlns:a="{Schemas}/drawingml/2006/main"
                  xmlns:wp="{Schemas}/drawingml/2006/wordprocessingDrawing">{content}</w:{name}>
                """
            )
        );
}
