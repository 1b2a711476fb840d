using System.IO.Compression;
using System.Net;
using SkiaSharp;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class StageTests
{
    [Theory]
    [InlineData("no-fonts.pdf")]
    [InlineData("slides.pptx")]
    [InlineData("slides.ppt")]
    [InlineData("notes.docx")]
    public async Task A_file_becomes_pages_with_a_picture_and_their_text(string file)
    {
        if (Path.GetExtension(file) != ".pdf")
        {
            Tools.Require("soffice", "libreoffice");
        }

        var (id, deck) = (await Open(), StageFixture.NewDeckId());

        (await Upload(id, deck, Sample(file))).Expect(HttpStatusCode.OK);

        var page = await Get(Chair, $"{id}/decks/{deck}/pages/1");
        Assert.Equal("交接班的三句话", page.Json.GetProperty("text").GetString());
        Assert.InRange(page.Bytes.Length, 1, 100_000);
        using var picture = SKBitmap.Decode(page.Json.GetProperty("picture").GetBytesFromBase64());
        Assert.InRange(picture.Pixels.Count(static it => it.Blue < 160), 50, 50_000);
    }

    [Fact]
    public async Task A_paper_without_fonts_is_drawn_and_members_get_only_the_pages_shown_and_the_next()
    {
        var (id, deck) = (await Open("lesson", Member), StageFixture.NewDeckId());
        await Send(
            Chair,
            HttpMethod.Post,
            $"{id}/papers?requestId={Moves.Request()}&name=讲义.pdf",
            new ByteArrayContent(Sample("no-fonts.pdf"))
        );
        var paper = (await Read(Chair, $"{id}/papers", "papers"))[0].GetProperty("media");
        await Do(Chair, $"{id}/decks/from", new { id = deck, paper });
        var pages = $"{id}/decks/{deck}/pages";
        (await Get(Member, $"{pages}/1")).Expect(HttpStatusCode.NotFound);

        await Do(Chair, $"{id}/stage", new { deck, page = 1 });

        // Both pages have seven characters, which would look the same as empty boxes.
        Assert.NotEqual(
            $"{await Read(Member, $"{pages}/1", "picture")}",
            $"{await Read(Member, $"{pages}/2", "picture")}"
        );
        (await Get(Member, $"{pages}/3")).Expect(HttpStatusCode.NotFound);
        (await Get(Tenant.OffRoster, $"{pages}/1")).Expect(HttpStatusCode.NotFound);
        await Do(Member, $"{id}/stage", new { deck, page = 2 }, "stage.presenter");
    }

    [Fact]
    public async Task A_file_that_cannot_be_shown_is_refused_with_its_cause()
    {
        Tools.Require("soffice", "libreoffice");
        var id = await Open();
        (byte[] File, string Rule)[] files =
        [
            ([], "slides.empty"),
            ("姓名,类别"u8.ToArray(), "slides.format"),
            (Sample("locked.pdf"), "slides.locked"),
            (Sample("no-fonts.pdf")[..200], "slides.damaged"),
            (Sample("slides.pptx")[..2_000], "slides.damaged"),
            (Sample("cut-off.ppt"), "slides.damaged"),
            (StageFixture.Pdf(pages: 301), "slides.pages"),
            (new byte[(100 << 20) + 1], "slides.size"),
        ];
        foreach (var (file, rule) in files)
        {
            Assert.Equal(rule, (await Upload(id, StageFixture.NewDeckId(), file)).Rule);
        }
    }

    [Fact]
    public async Task A_file_that_encryption_software_has_wrapped_is_refused_with_advice()
    {
        var reply = await Upload(await Open(), StageFixture.NewDeckId(), OfficeFiles.Wrapped());

        Assert.Equal("slides.format", reply.Rule);
        Assert.Contains("ask IT", reply.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_people_who_have_taken_their_seat_see_the_conference_link()
    {
        const string Link = "https://meeting.example/dm/123";
        var id = await Open("lesson", Member);

        await Do(Chair, $"{id}/conference", new { link = $"邀请您参加会议\n点击链接入会：{Link}\n会议号：123" });

        Assert.Equal(Link, $"{await Read(Member, $"{id}/stage", "conference")}");
        foreach (var path in new[] { id, $"{id}/stage", $"{id}/log" })
        {
            Assert.DoesNotContain("meeting.example", (await Get(Other, path)).Text, StringComparison.Ordinal);
        }
    }

    private Task<Reply> Upload(string id, string deck, byte[] file) =>
        Send(
            Chair,
            HttpMethod.Post,
            $"{id}/decks?deck={deck}&name=课件",
            new ByteArrayContent(file) { Headers = { ContentType = new("application/octet-stream") } }
        );

    /// <summary>Written by ReportLab and LibreOffice. The PPT is too large for the fuzzer's corpus.</summary>
    private static byte[] Sample(string name)
    {
        if (name != "slides.ppt")
        {
            return File.ReadAllBytes(Path.Combine(Repository.Root(), "Bench/Fuzz/corpus/slides", name));
        }

        using var packed = new GZipStream(
            File.OpenRead(Path.Combine(Repository.Root(), "Web.Tests/Gatherings/Stage/slides.ppt.gz")),
            CompressionMode.Decompress
        );
        using var file = new MemoryStream();
        packed.CopyTo(file);
        return file.ToArray();
    }
}
