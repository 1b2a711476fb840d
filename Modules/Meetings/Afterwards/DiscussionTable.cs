using System.Globalization;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>A gathering's discussion as a workbook. Opinions are never broken down by people or branches.</summary>
internal static class DiscussionTable
{
    public static IEnumerable<object[]> Rows(DiscussionView view, RoundView[] rounds, RecordedQuestion[] questions) =>
        [
            .. Summary(view, rounds),
            [new NextSheet("意见")],
            ["轮次", "次序", "意见", "署名", "表态人数", "赞同人数", "另有几人提过", "说明", "答复"],
            .. rounds.SelectMany(round => round.Opinions.SelectMany(it => Opinion(round, it))),
            [new NextSheet("承诺和结果")],
            ["意见", "答复", "内容", "负责人", "期限", "结果", "结果说明"],
            .. view.Promises.Select(Promise),
            [new NextSheet("提问和答复")],
            ["提问", "也想问的人数", "答复人", "答复"],
            .. questions.Select(Question),
            [new NextSheet("发言摘录")],
            ["发言人", "发言"],
            .. view.Quotes.Select(static it => new object[] { it.Name, it.Text }),
            [new NextSheet("各支部到会")],
            ["支部", "应到", "实到", "请假"],
            .. view.Units.Select(static it => new object[] { it.Name, it.Expected, it.Present, it.Excused }),
        ];

    private static IEnumerable<object[]> Summary(DiscussionView view, RoundView[] rounds) =>
        [
            ["主题", view.Gathering.Topic],
            .. view.Gathering.Voided == true
                ?
                [
                    ["状态", "已作废，不计出勤"],
                ]
                : Array.Empty<object[]>(),
            ["应到", Cell(view.Gathering.Voided == true ? null : view.Gathering.Counts.Expected)],
            ["实到", Cell(view.Gathering.Voided == true ? null : view.Gathering.Counts.Present)],
            ["说明", DiscussionText.Caveat],
            [],
            ["轮次", "问题", "参加人数", "意见条数", "被隐藏的条数"],
            .. rounds.Select(static it =>
                new object[] { it.Number, it.Question, Cell(it.People), it.Total, it.Hidden }
            ),
        ];

    private static IEnumerable<object[]> Opinion(RoundView round, OpinionView opinion) =>
        [
            Line(round, opinion, opinion.Hidden is null ? DiscussionText.FewOf(opinion) : DiscussionText.Get(opinion)),
            .. opinion.Merged.Select(it =>
                Line(round, it, opinion.Place is { } place ? $"已并入第{place}条" : "已并入上面的意见")
            ),
        ];

    private static object[] Line(RoundView round, OpinionView opinion, string note) =>
        [
            round.Number,
            Cell(opinion.Place),
            opinion.Text,
            opinion.Author?.Name ?? "",
            Cell(opinion.Judged),
            Cell(opinion.Agreed),
            opinion.AlsoSaid,
            note,
            DiscussionText.Get(opinion.Reply) ?? "",
        ];

    private static object[] Promise(PromisedOpinion promise) =>
        [
            promise.Text,
            DiscussionText.Get(promise.Reply.Kind),
            promise.Reply.Text,
            promise.Reply.Owner!.Name,
            promise.Reply.Due!.Value.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
            promise.Reply switch
            {
                { Lapse: PromiseLapse.MeetingVoided } => "会议已作废",
                { Lapse: PromiseLapse.OwnerLeft } => "负责人已离开，待另定",
                { Result: { } result } => DiscussionText.Get(result),
                _ => "办理中",
            },
            promise.Reply.Result?.Text ?? "",
        ];

    private static object[] Question(RecordedQuestion question) =>
        [question.Text, question.Votes, question.AnsweredBy?.Name ?? "", DiscussionText.AnswerOf(question)];

    private static object Cell(int? count) => count is { } known ? known : "";
}
