using System.IO.Compression;
using System.Net;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using SkiaSharp;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class StageTests
{
    [Fact]
    public async Task A_document_gets_no_picture_from_the_servers_disk_onto_a_slide()
    {
        Tools.Require("soffice", "libreoffice");
        using var folder = new TemporaryFolder();
        using var secret = new SKBitmap(64, 64);
        secret.Erase(SKColors.Red);
        await File.WriteAllBytesAsync(folder["secret.png"], Png(secret));

        var (page, text) = await FirstPage(LinkingDocument.To(folder["secret.png"]));

        Assert.Equal("党课", text);
        Assert.DoesNotContain(page, IsRed);
    }

    [Fact]
    public async Task A_seal_in_a_signature_field_and_a_filled_field_are_drawn()
    {
        const string Seal = "1 0 0 rg 0 0 100 100 re f";
        var pdf = $"""
            %PDF-1.7
            1 0 obj <</Type/Catalog /Pages 2 0 R /AcroForm <</Fields [4 0 R 5 0 R] /DR <</Font <</F 7 0 R>> >> >> >> endobj
            2 0 obj <</Type/Pages /Kids [3 0 R] /Count 1>> endobj
            3 0 obj <</Type/Page /Parent 2 0 R /MediaBox [0 0 400 200] /Annots [4 0 R 5 0 R]>> endobj
            4 0 obj <</Type/Annot /Subtype/Widget /FT/Sig /T (seal) /F 4 /Rect [0 0 100 100] /AP <</N 6 0 R>> >> endobj
            5 0 obj <</Type/Annot /Subtype/Widget /FT/Tx /T (sum) /V (888) /DA (/F 60 Tf 0 0 1 rg) /F 4 /Rect [200 0 400 100]>> endobj
            6 0 obj <</Type/XObject /Subtype/Form /BBox [0 0 100 100] /Length {Seal.Length}>> stream
            {Seal}
            endstream endobj
            7 0 obj <</Type/Font /Subtype/Type1 /BaseFont/Helvetica>> endobj
            trailer <</Root 1 0 R>>
            """;

        var (page, _) = await FirstPage(Encoding.ASCII.GetBytes(pdf));

        Assert.InRange(page.Count(IsRed), page.Length / 9, page.Length / 7);
        Assert.InRange(page.Count(static it => it is { Blue: > 180, Red: < 80 }), page.Length / 200, page.Length / 10);
    }

    [Theory]
    [InlineData("docx")]
    [InlineData("doc")]
    public async Task Tracked_changes_are_shown_as_accepted(string format)
    {
        Tools.Require("soffice", "libreoffice");
        const string By = """w:author="书记" w:date="2026-01-01T00:00:00Z" """;
        // Saving as DOC loses the mark of a deleted row, and keeps that of its text.
        var cell =
            format == "doc"
                ? $"""<w:del w:id="5" {By}><w:r><w:delText>旧表</w:delText></w:r></w:del>"""
                : "<w:r><w:t>旧表</w:t></w:r>";
        using var file = new MemoryStream();
        file.Write(LinkingDocument.To("/none"));
        using (var package = new ZipArchive(file, ZipArchiveMode.Update))
        {
            package.GetEntry("word/document.xml")!.Delete();
            using var part = new StreamWriter(package.CreateEntry("word/document.xml").Open());
            await part.WriteAsync(
                $"""
                <w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body>
                <w:p><w:pPr><w:rPr><w:del w:id="1" {By}/></w:rPr></w:pPr><w:r><w:t>同意</w:t></w:r>
                <w:del w:id="2" {By}><w:r><w:delText>延期</w:delText></w:r></w:del></w:p>
                <w:p><w:ins w:id="3" {By}><w:r><w:t>按期</w:t></w:r></w:ins><w:r><w:t>转正</w:t></w:r></w:p>
                <w:tbl><w:tr><w:trPr><w:del w:id="4" {By}/></w:trPr><w:tc><w:p>{cell}</w:p></w:tc></w:tr></w:tbl>
                <w:p/></w:body></w:document>
                """
            );
        }

        using var folder = new TemporaryFolder();
        await File.WriteAllBytesAsync(folder["in"], file.ToArray());
        if (format == "doc")
        {
            var office = hub.Services.GetRequiredService<OfficeConverter>();
            Assert.Null(await office.ConvertAsync(new DirectoryInfo(folder.Path), "MS Word 2007 XML", format, default));
        }

        var sent = await File.ReadAllBytesAsync(folder[format == "doc" ? "in.doc" : "in"]);
        Assert.Equal("同意按期转正", (await FirstPage(sent)).Text);
    }

    [Fact]
    public async Task A_long_picture_keeps_its_width_and_is_cut_between_its_lines()
    {
        var (id, deck) = (await Open(), StageFixture.NewDeckId());

        var made = (await Upload(id, deck, StageFixture.LongPicture())).Expect(HttpStatusCode.OK);

        var (pages, height) = (made.Json.GetProperty("pages").GetInt32(), 0);
        Assert.InRange(pages, 8, 10);
        for (var page = 1; page <= pages; page++)
        {
            using var picture = SKBitmap.Decode(
                (await Read(Chair, $"{id}/decks/{deck}/pages/{page}?large=true", "picture")).GetBytesFromBase64()
            );
            Assert.Equal(1_080, picture.Width);
            Assert.All([0, picture.Height - 1], row =>
                Assert.DoesNotContain(Enumerable.Range(60, 960), x => picture.GetPixel(x, row).Green < 200)
            );
            height += picture.Height;
        }

        Assert.Equal(12_000, height);
    }

    private static bool IsRed(SKColor pixel) => pixel is { Red: > 200, Green: < 60, Blue: < 60 };

    private static byte[] Png(SKBitmap picture)
    {
        using var png = picture.Encode(SKEncodedImageFormat.Png, 100);
        return png.ToArray();
    }

    private async Task<(SKColor[] Pixels, string? Text)> FirstPage(byte[] file)
    {
        var (id, deck) = (await Open(), StageFixture.NewDeckId());
        (await Upload(id, deck, file)).Expect(HttpStatusCode.OK);
        var page = (await Get(Chair, $"{id}/decks/{deck}/pages/1")).Json;
        using var picture = SKBitmap.Decode(page.GetProperty("picture").GetBytesFromBase64());
        return (picture.Pixels, page.GetProperty("text").GetString());
    }
}
