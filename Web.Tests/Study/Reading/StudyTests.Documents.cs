using System.Net;
using System.Text;
using SkiaSharp;
using Web.Tests.Gatherings;
using Web.Tests.Support;

namespace Web.Tests.Study;

public sealed partial class StudyTests
{
    [Fact]
    public async Task A_PDF_gives_its_title_and_whole_paragraphs_without_letterhead_and_page_number()
    {
        var pdf = Printed(
            ("中共远山集团委员会文件", 30, null),
            ("远党发〔2026〕12号", 16, null),
            ("关于开展冬季安全生产", 22, null),
            ("专题学习的通知", 22, null),
            ("各党支部：", 16, 0),
            (new string('学', 24), 16, 2),
            ("并于月底前报送。", 16, 0),
            ("特此通知。", 16, 2),
            ("— 1 —", 14, null)
        );

        var text = (await ImportAsync(await PublishAsync("正文"), pdf)).Expect(HttpStatusCode.OK).Json;

        Assert.Equal("关于开展冬季安全生产专题学习的通知", text.GetProperty("title").GetString());
        Assert.Equal(
            $"远党发〔2026〕12号\n各党支部：\n{new string('学', 24)}并于月底前报送。\n特此通知。",
            text.GetProperty("body").GetString()
        );
    }

    [Fact]
    public async Task An_old_Word_file_gives_the_same_title_as_a_new_one()
    {
        Tools.Require("soffice", "libreoffice");

        var text = (await ImportAsync(await PublishAsync("正文"), StudyFiles.Read("notice.doc")))
            .Expect(HttpStatusCode.OK)
            .Json;

        Assert.Equal("关于开展冬季安全生产专题学习的通知", text.GetProperty("title").GetString());
        Assert.EndsWith("请于月底前完成学习。", text.GetProperty("body").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_scan_a_locked_PDF_and_a_wrapped_file_are_refused_with_their_cause()
    {
        var item = await PublishAsync("正文");
        (byte[] File, string Cause)[] files =
        [
            (StageFixture.Pdf(pages: 1), "scan"),
            (
                await File.ReadAllBytesAsync(Path.Combine(Repository.Root(), "Bench/Fuzz/corpus/slides/locked.pdf")),
                "password"
            ),
            (OfficeFiles.Wrapped(), "ask IT"),
        ];
        foreach (var (file, cause) in files)
        {
            var reply = (await ImportAsync(item, file)).Expect(
                HttpStatusCode.UnsupportedMediaType,
                "study.import-type"
            );
            Assert.Contains(cause, reply.Text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task An_officer_reads_a_question_bank()
    {
        using var editor = await hub.CallAsync(Tenant.Officer);

        var reply = await editor.SendAsync(
            new HttpRequestMessage(HttpMethod.Post, "/api/question-banks/read")
            {
                Content = new ByteArrayContent(Encoding.UTF8.GetBytes("题干,A,B,答案\n先做什么？,泼水,断电,B")),
            }
        );

        var question = reply.Expect(HttpStatusCode.OK).Json.GetProperty("questions")[0];
        Assert.Equal(
            ("先做什么？", 1),
            (question.GetProperty("text").GetString(), question.GetProperty("right").GetInt32())
        );
    }

    /// <summary>A page that is 26 characters of 16 points wide. A line without an indent is centred.</summary>
    private static byte[] Printed(params (string Text, int Size, int? Indent)[] lines)
    {
        const int Width = 596;
        const int Margin = 90;
        using var face = SKTypeface.FromStream(Modules.Meetings.SlideDrawer.OpenFont());
        using var file = new MemoryStream();
        using (var pdf = SKDocument.CreatePdf(file))
        {
            var page = pdf.BeginPage(Width, 842);
            using var ink = new SKPaint();
            foreach (var (nth, (text, size, indent)) in lines.Index())
            {
                using var font = new SKFont(face, size);
                var left = indent is { } characters
                    ? Margin + (characters * size)
                    : (Width - font.MeasureText(text)) / 2;
                page.DrawText(text, left, 100 + (50 * nth), SKTextAlign.Left, font, ink);
            }

            pdf.Close();
        }

        return file.ToArray();
    }
}
