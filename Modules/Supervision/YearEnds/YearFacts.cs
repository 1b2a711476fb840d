using Modules.Elections;

namespace Modules.Supervision;

/// <param name="To">The page on which it can be checked.</param>
internal sealed record YearFact(string Id, string Zh, string En, string To);

/// <summary>The figures with which a summary and a 述职 begin. They come from the handbook's own data, and name nobody.</summary>
/// <param name="paidUp">How many have paid their dues for December.</param>
internal sealed class YearFacts(Handbook book, Rectification[] rectifications, int paidUp, HubCalendar calendar)
{
    private YearLedger Ledger => book.Ledgers[0];

    private string Query => $"node={book.Branch.Id}&year={Ledger.Year}";

    private string YearPage => $"/org/year/{book.Branch.Id}?year={Ledger.Year}";

    private LedgerGathering[] Signed =>
        Array.FindAll(Ledger.Gatherings, static it => it is { Signed: true, CountsAs: not [] });

    public YearFact[] All() =>
        [
            .. new[]
            {
                Members(),
                Changes(),
                Development(),
                Meetings(),
                Attendance(),
                Life(),
                Talks(),
                Evaluation(),
                Rectification(),
                Dues(),
                Duties(),
            }.OfType<YearFact>(),
        ];

    /// <param name="what">Null where Hub knows nothing.</param>
    private static YearFact Fact(string id, (string Zh, string En) label, (string Zh, string En)? what, string to) =>
        new(id, $"{label.Zh}：{what?.Zh ?? "未记录"}。", $"{label.En}: {what?.En ?? "not recorded"}.", to);

    private YearFact Members()
    {
        var members = Array.FindAll(book.Roster, static it => Rights.IsPartyMember(it.Category));
        var probationary = members.Count(static it => it.Category == Category.Probationary);
        var (zh, en) =
            book.SeenFrom > book.RosterDay
                ? ("（按启用系统时的名册推算）", " (inferred from the first roster)")
                : ("", "");
        return Fact(
            "members",
            ("党员", "Members"),
            (
                $"截至{WordText.Date(book.RosterDay)}共{members.Length}名，其中预备党员{probationary}名{zh}",
                $"{members.Length} on {book.RosterDay:O}, {probationary} of them probationary{en}"
            ),
            $"/org/members?node={book.Branch.Id}"
        );
    }

    private YearFact? Changes()
    {
        string[] changes =
        [
            .. book.Changes.Where(static it => it.Member.Length > 0).Select(static it => it.What),
            .. Ledger.Transfers.Where(static it => it.Member.Length > 0).Select(static it => it.Came ? "转入" : "转出"),
        ];
        return changes is []
            ? null
            : Fact(
                "changes",
                ("已登记的人员变动", "Changes to the roster"),
                (
                    string.Join('，', changes.CountBy(static it => it).Select(static it => $"{it.Key}{it.Value}人")),
                    $"{changes.Length} recorded"
                ),
                $"/org/members?node={book.Branch.Id}"
            );
    }

    private YearFact? Development() =>
        Ledger.Development is []
            ? null
            : Fact(
                "development",
                ("发展党员", "Development"),
                (
                    string.Join(
                        '，',
                        Ledger
                            .Development.DistinctBy(static it => (it.Member, it.Step))
                            .CountBy(static it => LedgerWords.Get(it.Step))
                            .Select(static it => $"{it.Key}{it.Value}人")
                    ),
                    $"{Ledger.Development.Length} steps recorded"
                ),
                $"/org/ledger?{Query}"
            );

    private YearFact Meetings()
    {
        var kinds = Signed.SelectMany(static it => it.CountsAs).CountBy(static it => it).OrderBy(static it => it.Key);
        var joint = Signed.Any(static it => it.CountsAs.Length > 1) ? "（合并举行的各计一次）" : "";
        var others = Signed.Count(static it => !it.IsOwn) is > 0 and var count ? $"；含其他组织召集的{count}次" : "";
        return Fact(
            "meetings",
            ("会议和活动", "Meetings"),
            Signed is []
                ? null
                : (
                    $"已签署记录{Signed.Length}次，其中{string.Join('、', kinds.Select(static it => $"{it.Key.Word()}{it.Value}次"))}{joint}{others}",
                    $"{Signed.Length} with a signed record"
                ),
            $"/org/ledger?{Query}"
        );
    }

    private YearFact? Attendance()
    {
        var (expected, present) = (Signed.Sum(static it => it.Expected), Signed.Sum(static it => it.Present));
        // The year's page leaves the committee's meetings out of its attendance.
        var committee = Signed.Any(static it => it.Kind == GatheringType.BranchCommittee) ? "（含支委会）" : "";
        return expected == 0
            ? null
            : Fact(
                "attendance",
                ("出勤", "Attendance"),
                (
                    $"以上会议{committee}应到{expected}人次，实到{present}人次",
                    $"{present} of {expected} expected at these"
                ),
                $"/org/ledger?{Query}"
            );
    }

    private YearFact Life()
    {
        var held = Array.FindAll(Signed, static it => it.CountsAs.Contains(GatheringType.OrganisationalLife));
        (string, string)? unsigned = Ledger.Gatherings.Any(static it =>
            it.CountsAs.Contains(GatheringType.OrganisationalLife)
        )
            ? ("记录待签署", "its record is not signed yet")
            : null;
        DateOnly[] days = [.. held.Select(it => calendar.DateOf(it.At)).Distinct()];
        return Fact(
            "life",
            ("组织生活会", "Organisational life meeting"),
            held is []
                ? unsigned
                : (
                    $"{string.Join('、', days.Select(WordText.Date))}召开",
                    string.Join(", ", days.Select(static it => $"{it:O}"))
                ),
            held is [var only] ? $"/minutes/{only.Id}" : YearPage
        );
    }

    private YearFact Talks() =>
        Fact(
            "talks",
            ("谈心谈话", "Talks"),
            Ledger.Duties.LastOrDefault(static it => it.Duty == DutyIds.Talks) is { Have: > 0 } duty
                ? ($"应谈{duty.Needs}人，已记录{duty.Have}人", $"recorded for {duty.Have} of {duty.Needs} members")
                : null,
            $"/org/year/{book.Branch.Id}/talks?year={Ledger.Year}"
        );

    private YearFact? Evaluation()
    {
        var view = book.Evaluations?.FirstOrDefault();
        return book.Evaluations is null
            ? null
            : Fact(
                "evaluation",
                ("民主评议", "Evaluation"),
                view switch
                {
                    null => book.LacksGrades ? ("已评议", "done") : null,
                    { Evaluation.Stage: < EvaluationStage.Review } => ("正在进行", "under way"),
                    _ => (
                        $"应参加{view.Participants}人"
                            + (
                                view is { Lines: [] } or { Withheld: > 0 }
                                    ? ""
                                    : $"，{EvaluationSummary.Totals(view).TrimEnd('。')}"
                            ),
                        $"{view.Participants} members"
                    ),
                },
                view is null ? $"/org/elections?{Query}" : $"/evaluations/{view.Evaluation.Id}"
            );
    }

    private YearFact Rectification()
    {
        var (all, done) = (
            rectifications.Length,
            rectifications.Count(static it => it.State == RectificationState.Done)
        );
        return Fact(
            "rectification",
            ("问题整改", "Corrective actions"),
            all == 0 ? null : ($"列入清单{all}项，已完成{done}项", $"{all} listed, {done} done"),
            $"/org/rectifications?{Query}"
        );
    }

    private YearFact? Dues()
    {
        var (months, whole) = (Ledger.Dues.Length, Ledger.Dues.Count(static it => it.Paid == it.Members));
        return book.HasDues
            ? Fact(
                "dues",
                ("党费", "Dues"),
                paidUp > 0 ? ($"已登记{paidUp}人交至{Ledger.Year}年12月", $"{paidUp} recorded as paid through December")
                    : months == 0 ? null
                    : (
                        $"系统记有{months}个月，其中{whole}个月全员已交",
                        $"{months} months on record, {whole} of them paid by everybody"
                    ),
                $"/org/ledger?{Query}"
            )
            : null;
    }

    private YearFact Duties()
    {
        var owed = Array.FindAll(Ledger.Duties, static it => it.State != DutyState.Unmeasured);
        var states = owed.OrderBy(static it => it.State != DutyState.Done)
            .CountBy(static it => LedgerWords.Get(it))
            .Select(static it => $"，{it.Key}{it.Value}项");
        var (done, unknown) = (
            owed.Count(static it => it.State == DutyState.Done),
            owed.Count(static it => it.State == DutyState.Unrecorded)
        );
        return Fact(
            "duties",
            book.RosterDay < book.Span.To ? ("至今的年度任务", "Duties so far") : ("年度任务", "Duties"),
            owed is []
                ? null
                : (
                    $"应完成{owed.Length}项{string.Concat(states)}",
                    $"{done} of {owed.Length} done, {unknown} not recorded"
                ),
            YearPage
        );
    }
}
