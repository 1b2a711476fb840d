using Grains.Gatherings;
using Platform.Core;

namespace Demo.Seed;

/// <summary>
/// The round of opinions in a past session, with the promises that answered it. Those whose day has passed were kept,
/// except for one of the latest session, which is late.
/// </summary>
internal static class DemoPromises
{
    private const int Minutes = 10;
    private const int Judged = 40;

    private static readonly (string Opinion, string Promise, int Days)[] Promises =
    [
        ("末班车推迟半小时，等一等晚班。", "末班车推迟到 22:45", 7),
        ("夜班回来洗不上热水澡。", "宿舍热水供应到凌晨一点", 14),
        ("食堂给夜班留一个窗口。", "食堂夜间窗口开到一点半", 60),
        ("排班表请提前两周公布。", "排班表提前两周公布", 170),
    ];

    public static void AddTo(Changes changes, string gathering, DemoPastMeeting session, DateTimeOffset now)
    {
        var (at, chair) = (session.At, session.Chair.Member);
        string[] came =
        [
            .. session.People.Where(static it => it.Presence == Presence.Present).Select(static it => it.Line.Member),
        ];
        changes.Must(
            $"""
            insert into opinion_round (gathering, number, request, seq, question, minutes, asked_by, opened_at, writing_ends_at,
                ends_at, stage, people, version)
            values ({gathering}, 1, 'demo', 0, '接下来最该先办哪件实事？', {Minutes}, {chair}, {at}, {at.AddMinutes(
                Minutes
            )},
                {at.AddMinutes(Minutes)}, {RoundStage.Published}, {came.Length}, 0)
            """
        );
        foreach (var (nth, (opinion, promise, days)) in Promises.Index())
        {
            var (id, due) = ($"{Guid.NewGuid():N}"[..16], at.AddDays(days));
            var isKept = due < now && (nth != 1 || at < now.AddMonths(-6));
            changes
                .Must(
                    $"""
                    insert into opinion (gathering, id, round, text, batch, seen, judged, agreed, standing)
                    values ({gathering}, {id}, 1, {opinion}, 1, {Judged}, {Judged}, {Judged - 3 - (3 * nth)}, {nth + 1})
                    """
                )
                .Must(
                    $"""
                    insert into opinion_reply (gathering, opinion, version, kind, text, replied_by, at, owner, due)
                    values ({gathering}, {id}, 1, {ReplyKind.Adopted}, {promise}, {chair}, {at.AddMinutes(2 * Minutes)},
                        {came[nth % came.Length]}, {HubCalendar.Usual.DateOf(due)})
                    """
                )
                .May(
                    $"""
                    update opinion_reply set outcome = {PromiseOutcome.Done}, outcome_text = '已办结', outcome_at = {due}
                    where gathering = {gathering} and opinion = {id} and {isKept} = 1
                    """
                );
        }
    }
}
