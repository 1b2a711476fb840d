using Modules.Study;
using Platform.Core;

namespace Grains.Tests.Study;

public sealed class StudyRulesTests
{
    private static readonly WorkingText Text = new(
        StudyColumn.Basics,
        "预备期从哪一天算起",
        "从支部大会通过之日算起。",
        "",
        "",
        "",
        Reprint: false
    );

    [Fact]
    public void An_issue_has_seven_columns_in_a_fixed_order_and_news_belong_to_none() =>
        Assert.Equal(
            ["Affairs", "Theory", "Society", "Basics", "History", "Debate", "Links", "News"],
            Enum.GetNames<StudyColumn>()
        );

    [Theory]
    [InlineData("2026-12-13T23:59:59", "2026-12-07", 49)]
    [InlineData("2026-12-14T00:00:00", "2026-12-14", 50)]
    [InlineData("2026-12-20T23:59:59", "2026-12-14", 50)]
    [InlineData("2026-12-21T00:00:00", "2026-12-21", 51)]
    public void A_week_runs_from_Monday_0_00_to_Sunday_24_00(string local, string monday, int number)
    {
        var calendar = new HubCalendar();
        var at = new DateTimeOffset(
            DateTime.Parse(local, System.Globalization.CultureInfo.InvariantCulture),
            calendar.Offset
        );
        var first = StudyRules.MondayOf(calendar.DateOf(at));
        Assert.Equal((monday, number), ($"{first:yyyy-MM-dd}", StudyRules.NumberOf(first)));
        var (from, to) = StudyRules.Span(StudyColumn.Basics, at, calendar);
        Assert.True(from <= at && at < to && to - from == TimeSpan.FromDays(7));
    }

    [Fact]
    public void What_is_not_fit_to_be_read_is_refused_with_its_rule()
    {
        Assert.Null(StudyRules.ValidateReady(Text, null));
        Assert.Equal(StudyRefusals.Title, StudyRules.ValidateReady(Text with { Title = "" }, null));
        Assert.Equal(StudyRefusals.Text, StudyRules.ValidateReady(Text with { Body = "" }, null));
        Assert.Null(
            StudyRules.ValidateReady(
                Text with
                {
                    Column = StudyColumn.News,
                    Title = "",
                    Body = new string('字', 300),
                },
                null
            )
        );
        Assert.Equal(
            StudyRefusals.News,
            StudyRules.ValidateReady(Text with { Column = StudyColumn.News, Body = new string('字', 301) }, null)
        );
        Assert.Equal(StudyRefusals.Link, StudyRules.ValidateReady(Text with { Column = StudyColumn.Links }, null));
        Assert.Equal(StudyRefusals.Link, StudyRules.ValidateReady(Text with { Link = "http://example.cn/a" }, null));
        Assert.Equal(
            StudyRefusals.Link,
            StudyRules.ValidateReady(Text with { Body = "见[原文](javascript:alert(1))" }, null)
        );
        Assert.Null(
            StudyRules.ValidateReady(Text with { Column = StudyColumn.Links, Link = "https://flk.npc.gov.cn" }, null)
        );
    }

    [Fact]
    public void A_reprint_names_its_source_and_author_and_keeps_its_title()
    {
        var reprint = Text with { Reprint = true, Source = "某报", Author = "记者" };
        Assert.Null(StudyRules.ValidateReady(reprint, null));
        Assert.Equal(StudyRefusals.Source, StudyRules.ValidateReady(reprint with { Source = "" }, null));
        Assert.Equal(StudyRefusals.Source, StudyRules.ValidateReady(reprint with { Author = "" }, null));
        Assert.Equal(
            StudyRefusals.Source,
            StudyRules.ValidateReady(reprint with { Title = "改过的标题" }, reprint.Title)
        );
    }

    [Theory]
    [InlineData(NodeKind.Branch, true)]
    [InlineData(NodeKind.JointBranch, true)]
    [InlineData(NodeKind.Committee, false)]
    [InlineData(NodeKind.GeneralBranch, false)]
    public void Only_a_branch_may_go_without_a_reviewer(NodeKind kind, bool may) =>
        Assert.Equal(may, StudyRules.MayGoWithout(kind));

    [Fact]
    public void A_text_is_measured_by_its_words_alone()
    {
        const string Body =
            "# 一、怎么算\n党费按**月**交，见[规定](https://www.12371.cn)。\n\n| 基数 | 比例 |\n|---|---|\n| 3000 元以下 | 0.5% |\n- 第一条\n> 引文";
        var plain = Prose.Plain(Body);
        Assert.Contains("党费按月交，见规定。", plain, StringComparison.Ordinal);
        Assert.Equal(-1, plain.IndexOfAny(['#', '*', '|', '[', '>']));
        Assert.DoesNotContain("---", plain, StringComparison.Ordinal);
        Assert.Equal("党费按月交，见规定。", Prose.Lead(Body));
        Assert.Equal((1, 4), (Prose.Minutes("短"), Prose.Minutes(new string('字', 1_200))));
    }
}
