using System.Text;
using Modules.Study;
using static Web.Tests.Study.WordFiles;

namespace Web.Tests.Study;

/// <summary>The title of a 红头文件, and titles over several lines.</summary>
public sealed class OfficialDocumentTests
{
    private const string Notice = "关于开展冬季安全生产专题学习的通知";

    [Fact]
    public async Task The_title_stands_below_the_letterhead_and_the_number_stays_in_the_text()
    {
        var text = await StudyFiles.ImportAsync("notice.docx");

        Assert.Equal((Notice, "远党发〔2026〕12号\n各党支部：\n请于月底前完成学习。"), (text.Title, text.Body));
        Assert.Contains(new DroppedCount(Dropped.Letterhead, 1), text.Dropped);
    }

    /// <param name="lines">
    /// With | between them. ! is red, * as large in black, ^ centred and large, ~ centred in the size of the text.
    /// </param>
    [Theory]
    [InlineData("^关于开展冬季安全生产|^专题学习的通知", Notice, "")]
    [InlineData("~关于开展冬季|~安全生产专题学习|~的通知", Notice, "")]
    [InlineData(
        "000012|机密★1年|特 急|!中 共 青 禾 支 部 委 员 会|~青党字[2026]第3号　　签发人：林望舒|!━━━━★━━━━|^" + Notice,
        Notice,
        "000012|机密★1年|特 急|青党字[2026]第3号　　签发人：林望舒"
    )]
    [InlineData(
        "^中共远山集团委员会|^远山集团有限公司|^文件|~远党发（２０２６）１号||^" + Notice,
        Notice,
        "远党发（２０２６）１号"
    )]
    [InlineData("^远山集团党委组织部文件|^" + Notice, Notice, "")]
    [InlineData("*中共远山集团委员会组织部|^" + Notice, Notice, "")]
    [InlineData(
        "*党建工作简报|~第12期|党委办公室 2026年12月1日|^冬天里的一把火",
        "冬天里的一把火",
        "第12期|党委办公室 2026年12月1日"
    )]
    [InlineData(
        "!远山集团党委办公室|远党办函【2026】7号|关于开展冬季安全生产|专题学习的通知",
        Notice,
        "远党办函【2026】7号"
    )]
    [InlineData(
        "!党建工作简报|~第 3 期|~党委办公室编 2026年12月1日|^冬天里的一把火",
        "冬天里的一把火",
        "第 3 期|党委办公室编 2026年12月1日"
    )]
    [InlineData(
        "!远山党委文件|~远党发〔2026〕2号|^中共远山集团委员会|^关于印发《党费管理办法》|^的通知",
        "中共远山集团委员会关于印发《党费管理办法》的通知",
        "远党发〔2026〕2号"
    )]
    [InlineData(
        "^党费管理办法|^（试行）|~（2026年12月1日党委会通过）|^第一章 总则",
        "党费管理办法（试行）",
        "（2026年12月1日党委会通过）|第一章 总则"
    )]
    [InlineData("^党费管理办法|~中组发〔2008〕3号", "党费管理办法", "中组发〔2008〕3号")]
    [InlineData("^学习贯彻中央一号文件|~林望舒", "学习贯彻中央一号文件", "林望舒")]
    [InlineData("!致全体党员的一封信", "致全体党员的一封信", "")]
    [InlineData("~我的入党故事|~林望舒", "我的入党故事", "林望舒")]
    [InlineData(
        "^凝心聚力谋发展|^真抓实干谱新篇|^——在党员大会上的讲话",
        "凝心聚力谋发展 真抓实干谱新篇",
        "——在党员大会上的讲话"
    )]
    [InlineData("^Safety in|^winter", "Safety in winter", "")]
    [InlineData("附件1|^冬季学习方案", "冬季学习方案", "附件1")]
    [InlineData("远山集团党委办公室", "", "远山集团党委办公室")]
    public async Task A_title_is_found_whole_in_Word_and_in_HTML_and_nothing_but_a_letterhead_is_lost(
        string lines,
        string title,
        string rest
    )
    {
        string[] all = [.. lines.Split('|'), "各党支部："];
        var expected = (title, $"{rest.Replace('|', '\n')}\n各党支部：".TrimStart());

        var word = await StudyFiles.ImportAsync(Of([.. all.Select(WordLine)]));
        var page = await StudyFiles.ImportAsync(Encoding.UTF8.GetBytes(string.Concat(all.Select(HtmlLine))));

        Assert.Equal(expected, (word.Title, word.Body));
        Assert.Equal(expected, (page.Title, page.Body));
    }

    [Fact]
    public async Task A_title_is_found_below_a_letterhead_in_a_table_and_across_a_line_break()
    {
        var text = await StudyFiles.ImportAsync(
            Of(
                $"<w:tbl><w:tr><w:tc>{WordLine("!中共远山集团委员会")}{WordLine("!远山集团有限公司")}</w:tc><w:tc>{WordLine("!文件")}</w:tc></w:tr></w:tbl>",
                WordLine("~远党发〔2026〕12号"),
                WordLine("~把安全放在</w:t><w:br/><w:t>每个人的心上"),
                WordLine("正文。")
            )
        );

        Assert.Equal(("把安全放在每个人的心上", "远党发〔2026〕12号\n正文。"), (text.Title, text.Body));
    }

    [Fact]
    public async Task Below_a_picture_a_notice_has_its_title_and_a_caption_is_none()
    {
        Assert.Equal(Notice, (await StudyFiles.ImportAsync(Of(Picture, WordLine($"^{Notice}")))).Title);
        Assert.Equal("", (await StudyFiles.ImportAsync(Of(Picture, WordLine("~站点合影")))).Title);
    }

    private static string WordLine(string line) =>
        $"""
            <w:p><w:pPr>{(
                line is ['!' or '*' or '^' or '~', ..] ? """<w:jc w:val="center"/>""" : ""
            )}</w:pPr><w:r><w:rPr>
            <w:color w:val="{(line is ['!', ..] ? "FF0000" : "auto")}"/><w:sz w:val="{SizeOf(line)}"/>
            </w:rPr><w:t>{line.TrimStart('!', '*', '^', '~')}</w:t></w:r></w:p>
            """;

    private static string HtmlLine(string line) =>
        $"""
            <p{(line is ['!' or '*' or '^' or '~', ..] ? " align=center" : "")}><span style="font-size:{SizeOf(line)
                / 2}.0pt;
            color:{(line is ['!', ..] ? "red" : "black")}">{line.TrimStart('!', '*', '^', '~')}</span></p>
            """;

    private static int SizeOf(string line) =>
        line switch
        {
            ['!' or '*', ..] => 72,
            ['^', ..] => 44,
            _ => 32,
        };
}
