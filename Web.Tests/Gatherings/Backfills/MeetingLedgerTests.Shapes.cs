using Modules.Meetings;
using Platform.Core;

namespace Web.Tests.Gatherings;

/// <summary>This part: meetings over several lines or with a column for each member, and those who had a part in them.</summary>
public sealed partial class MeetingLedgerTests
{
    private const string Everybody = "祁望川,闻人夏,岑溪,古丽娜·艾山,林望舒,沈砚,乔木,卫长风";

    [Theory]
    [InlineData("62", "BranchCommittee 10-09 3/3; BranchMeeting 10-23 8/8")]
    [InlineData("65", "BranchCommittee 10-09 3/3; BranchMeeting 10-23 8/8; struck:3")]
    [InlineData("66", "BranchCommittee 10-09 3/3; BranchMeeting 10-23 7/8 乔木Excused; Lesson 11-13 7/8 沈砚Absent")]
    [InlineData("69", "BranchCommittee 10-09 3/3 counted; BranchMeeting 10-23 7/8 counted")]
    [InlineData("日期,类型,主持人,参加人员,请假\n2026-03-05,党课,祁望川,全体,祁望川", "part:2; all-doubtful")]
    [InlineData("日期,类型,主持人,参加人员\n2026-03-05,支委会,乔木,全体委员", "part:2; all-doubtful")]
    [InlineData(
        "日期,类型,主持人,记录人,参加人员\n2026-03-05,支委会,祁望川,乔木,岑溪",
        "BranchCommittee 03-05 2/3 闻人夏Absent"
    )]
    [InlineData("日期,类型,主持人,实到\n2026-03-05,党课,祁望川,6", "Lesson 03-05 6/8 counted")]
    [InlineData("哪天,类型,参加人员\n2026-03-05,党课,全体", "Lesson 03-05 8/8")]
    [InlineData($"日期,类型,{Everybody}\n2026-03-05,支委会,√,√,假,,,×,/,/", "BranchCommittee 03-05 2/3 岑溪Excused")]
    [InlineData(
        $"日期,类型,{Everybody}\n2026-03-05,党课,√,√,√,√,√,√,△,○\n注：√出席 △请假 ○缺席",
        "Lesson 03-05 6/8 乔木Excused 卫长风Absent"
    )]
    [InlineData($"日期,类型,{Everybody}\n2026-03-05,党课,√,√,√,√,√,√,√,△", "attendance:2; all-doubtful")]
    [InlineData("日期,类型,祁望川,闻人夏,岑溪\n2026-03-05,党课,√,√,√", "attendance:2; all-doubtful")]
    [InlineData($"日期,类型,{Everybody},柏寒\n2026-03-05,党课,√,√,√,√,√,√,√,√,√", "name-unknown")]
    [InlineData(
        "日期,类型,姓名,出勤情况\n2026-03-05,支委会,祁望川,√\n2026-04-02,支委会,祁望川,√\n2026-03-05,支委会,岑溪,病假\n2026-04-02,支委会,岑溪,√\n2026-03-05,支委会,闻人夏,出席\n2026-04-02,支委会,闻人夏,×",
        "BranchCommittee 03-05 2/3 岑溪Excused; BranchCommittee 04-02 2/3 闻人夏Absent"
    )]
    [InlineData("日期,类型,参加人员\n2026-03-05,支委会,祁望川\n,,岑溪\n,,闻人夏", "BranchCommittee 03-05 3/3")]
    [InlineData("日期,类型,参加人员\n2026-03-05,支委会,祁望川、岑溪\n2026-03-05,支委会,全体委员", "meeting-twice")]
    public async Task Every_shape_of_a_ledger_gives_its_meetings_or_a_question(string source, string stored) =>
        Assert.Equal(stored, await Stored(await Import(source)));

    [Theory]
    [InlineData("66")]
    [InlineData(
        "日期,类型,参加人员,议题,决议\n2026-10-09,支委会,全体委员,传达上级精神,组织学习\n,,,研究四季度工作,通过\n,,,研究发展党员,同意"
    )]
    [InlineData(
        "日期,类型,参加人员,主题,决议\n2026-10-09,支委会,全体委员,传达上级精神,组织学习\n2026-10-09,支委会,全体委员,研究四季度工作,通过\n2026-10-09,支委会,全体委员,研究发展党员,同意"
    )]
    public async Task Each_line_of_a_meeting_is_an_item_with_its_own_decision(string source)
    {
        await Import(source);

        var items = await Get<MinutesService>().Items((await Meetings())[0]);

        Assert.Equal(
            ["传达上级精神 组织学习", "研究四季度工作 通过", "研究发展党员 同意"],
            items.Select(static it => $"{it.Title} {Assert.Single(it.Decisions).Text}")
        );
    }

    [Fact]
    public async Task A_chair_who_is_listed_as_away_was_present_once_the_line_is_ticked()
    {
        var ticked = new TableChoices { Taken = [new LineChoice("", 2)] };

        var read = await Import("日期,类型,主持人,参加人员,请假\n2026-03-05,党课,祁望川,全体,祁望川、乔木", ticked);

        Assert.Equal("Lesson 03-05 7/8 乔木Excused; part:2", await Stored(read));
    }

    [Fact]
    public async Task The_preview_shows_what_each_line_is_stored_as()
    {
        var read = await Import("66");

        Assert.Equal(
            [
                "2026-10-23 党员大会 · 应到 8，实到 7 · 请假 乔木",
                "2026-11-13 党课 · 应到 8，实到 7 · 缺席 沈砚",
                "2026-10-09 支委会 · 应到 3，实到 3",
                "并入第 2 行的会议",
                "并入第 2 行的会议",
            ],
            read.Preview.Sheets.SelectMany(static it => it.Rows).Select(static it => it.Result?.Zh)
        );
    }
}
