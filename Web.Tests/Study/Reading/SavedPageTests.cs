using System.Text;
using Modules.Study;
using static Web.Tests.Study.StudyFiles;

namespace Web.Tests.Study;

/// <summary>Pages that were saved as MHTML, and articles from 微信.</summary>
public sealed class SavedPageTests
{
    private const string Page = "<h1>冬季安全</h1><p>消防通道。</p>";
    private static readonly string Photo = Convert.ToBase64String(WordFiles.Noise(8, 4));

    [Theory]
    [InlineData("page.mhtml")]
    [InlineData("page.doc")]
    [InlineData("page.docx")]
    [InlineData("page.html")]
    [InlineData(null)]
    public async Task A_saved_page_is_known_by_its_content(string? name)
    {
        var text = await ImportAsync(Read("page.mhtml"), name);

        Assert.Equal(("冬季安全", "消防通道不堆货。"), (text.Title, text.Body));
    }

    [Theory]
    [InlineData("utf-8", "base64", "utf-8", "")]
    [InlineData("utf-8", "binary", "", "<meta charset=gb2312>")]
    [InlineData("gb18030", "quoted-printable", "gb2312", "")]
    [InlineData("gb18030", "8bit", "", "")]
    [InlineData("big5", "base64", "big5", "")]
    [InlineData(
        "big5",
        "quoted-printable",
        "us-ascii",
        "<meta http-equiv=Content-Type content='text/html; charset=big5'>"
    )]
    [InlineData("utf-16", "base64", "unicode", "\uFEFF")]
    public async Task A_saved_page_is_read_in_its_charset_and_transfer_encoding(
        string charset,
        string transfer,
        string declared,
        string head
    )
    {
        var bytes = (CodePagesEncodingProvider.Instance.GetEncoding(charset) ?? Encoding.GetEncoding(charset)).GetBytes(
            head + Page
        );
        var body = transfer switch
        {
            "base64" => Convert.ToBase64String(bytes, Base64FormattingOptions.InsertLineBreaks),
            "quoted-printable" => string.Join(
                "=\r\n",
                bytes.Chunk(20).Select(static some => string.Concat(some.Select(static it => $"={it:X2}")))
            ),
            _ => Encoding.Latin1.GetString(bytes),
        };
        var type = declared.Length > 0 ? $"text/html; charset=\"{declared}\"" : "text/html";

        var text = await ImportAsync(
            Saved($"Content-Type: {type}\r\nContent-Transfer-Encoding: {transfer}\r\n\r\n{body}")
        );

        Assert.Equal(("冬季安全", "消防通道。"), (text.Title, text.Body));
    }

    [Theory]
    [InlineData(
        "<div>当前位置：首页</div><h1>冬训开班</h1><div>【字体：大 中 小】</div><div class=TRS_Editor><p>甲。</p><p>乙。</p></div>【打印本页】"
    )]
    [InlineData("<h1>远山党建网</h1><article><h2>冬训开班</h2><p>甲。</p><p>乙。</p><footer>分享到</footer></article>")]
    [InlineData(
        "<div class=nav><a href=/>首页</a></div><h1>冬训开班</h1><p>甲。</p><p>乙。</p><div id=footer>版权所有</div>"
    )]
    public async Task An_article_of_a_site_is_read_without_its_frame_and_says_so(string page)
    {
        var text = await ImportAsync(
            Encoding.UTF8.GetBytes($"<html><title>冬训开班_远山党建网</title>{page}"),
            "page.html"
        );

        Assert.Equal(("冬训开班", "甲。\n乙。"), (text.Title, text.Body));
        Assert.Contains(new DroppedCount(Dropped.PageFrame, 1), text.Dropped);
    }

    [Fact]
    public async Task A_saved_page_keeps_the_pictures_that_it_holds_and_names_the_others()
    {
        var text = await ImportAsync(
            Saved(
                "Content-Location: file:///C:/AB12/doc.htm\r\nContent-Type: text/html\r\n\r\n"
                    + "<img src=doc.files/1.png><img src='cid:two@page'><img data-src='https://a.example/3?x=1#n' src=''><img src=gone.png>",
                PicturePart("Content-Location: file:///C:/AB12/doc.files/1.png"),
                PicturePart("Content-ID: <two@page>"),
                PicturePart("Content-Location: https://a.example/3?x=1"),
                "Content-Type: text/html\r\n\r\n<p>An advertisement in a frame</p>"
            )
        );

        Assert.Equal(Enumerable.Repeat("![](p-1 8x4)", 3), text.Body.Split('\n'));
        Assert.Equal([new DroppedCount(Dropped.LinkedPictures, 1)], text.Dropped);
    }

    [Fact]
    public async Task A_Word_file_that_only_wraps_a_saved_page_is_read_as_that_page()
    {
        var text = await ImportAsync(
            WordFiles.Zip(
                ("word/document.xml", """<document><body><altChunk id="page"/></body></document>"""u8.ToArray()),
                (
                    "word/_rels/document.xml.rels",
                    """<Relationships><Relationship Id="page" Type="aFChunk" Target="/word/a.mht"/></Relationships>"""u8.ToArray()
                ),
                ("word/a.mht", Read("page.mhtml"))
            )
        );

        Assert.Equal(("冬季安全", "消防通道不堆货。"), (text.Title, text.Body));
    }

    [Theory]
    [InlineData(1, "study.import-type")]
    [InlineData(6_000, "study.import-length")]
    public async Task A_saved_file_without_a_page_or_with_countless_parts_is_refused(int parts, string rule)
    {
        var file = Saved([.. Enumerable.Repeat("Content-Type: text/css\r\n\r\np {}", parts)]);

        Assert.Equal(rule, (await Assert.ThrowsAsync<ImportRefusedException>(() => ImportAsync(file))).Refusal.Rule);
    }

    [Fact]
    public async Task A_text_that_only_speaks_of_headers_stays_a_text() =>
        Assert.Equal(
            "Note: a mail begins so\nContent-Type: text/html",
            (await ImportAsync("Note: a mail begins so\n\nContent-Type: text/html"u8.ToArray())).Body
        );

    [Fact]
    public async Task A_WeChat_article_comes_without_its_frame_and_its_placeholder()
    {
        var text = await ImportAsync("wechat.html");

        Assert.Equal(("冬季安全生产六问", "消防通道不堆货。\n电动车不进楼道。"), (text.Title, text.Body));
        Assert.Equal(
            [new DroppedCount(Dropped.LinkedPictures, 1), new DroppedCount(Dropped.PageFrame, 1)],
            text.Dropped
        );
    }

    [Theory]
    [InlineData("<h2 class='rich_media_title'>\n  六问\n</h2>")]
    [InlineData("<meta property='og:title' content='六问'><h1 id='activity-name'></h1>")]
    [InlineData("<title>六问</title>")]
    public async Task A_WeChat_article_keeps_its_title_its_centred_first_line_and_the_pictures_that_were_loaded(
        string head
    )
    {
        var text = await ImportAsync(
            Encoding.UTF8.GetBytes(
                $"""
                {head}<div id=meta_content>原创</div><div class=rich_media_content style="display:none">
                <p style="text-align:center">第一问</p><img data-src="https://a.example/1" src="data:image/png;base64,{Photo}">
                <img data-src="https://a.example/2" src="data:image/svg+xml,%3Csvg/%3E"><img data-src="https://a.example/3"></div><p>阅读原文</p>
                """
            )
        );

        Assert.Equal(("六问", "第一问\n![](p-1 8x4)"), (text.Title, text.Body));
        Assert.Contains(new DroppedCount(Dropped.LinkedPictures, 2), text.Dropped);
    }

    private static string PicturePart(string name) =>
        $"Content-Type: image/png\r\nContent-Transfer-Encoding: base64\r\n{name}\r\n\r\n{Photo}";

    private static byte[] Saved(params string[] parts) =>
        Encoding.Latin1.GetBytes(
            "MIME-Version: 1.0\r\nContent-Type: multipart/related;\r\n\tboundary=\"B\"\r\n\r\nA single file web page.\r\n"
                + string.Concat(parts.Select(static it => $"--B\r\n{it}\r\n"))
                + "--B--\r\n"
        );
}
