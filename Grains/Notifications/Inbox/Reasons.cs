using Grains.Dues;
using Grains.Organisation;
using Storage;

namespace Grains.Notifications;

/// <summary>
/// Whether what a line asks for is still to be done when its turn comes. A line's event begins with its kind. Plain news stays true and
/// has no check; the dispatcher's own query checks what concerns gatherings, chats and censuses.
/// </summary>
public sealed class Reasons(HubDatabase database, IOrganisationStore organisation, DeskService desk, HubCalendar calendar) : IFeature
{
    /// <summary>Kinds of lines. They are stored; never rename one.</summary>
    internal const string Activity = "activity", Audit = "audit", Bulletin = "bulletin", Election = "election", Factor = "factor",
        Invitation = "invitation", Measure = "measure", Scrutiny = "scrutiny", Training = "training";

    /// <summary>By kind: what must be true of the line <c>i</c> on a day.</summary>
    private static readonly Dictionary<string, Func<DateOnly, Sql>> Conditions = new(StringComparer.Ordinal)
    {
        [DuesAccounts.Place] = DuesAreOwed,
        [DuesDesk.Place] = ArrearsRemain,
        [MorningDigest.Place] = static _ => HoldsPost,
        ["missed"] = static _ => HoldsPost,
        ["sign"] = static _ => ItemIsUnsigned,
        ["webhook"] = static _ => WebhookIsPaused,
        ["q"] = static _ => IsInConsultation,
        ["cs"] = static _ => IsInCase,
        [Activity] = static _ => ActivityWaits,
        [Audit] = static _ => AuditStands,
        [Bulletin] = static _ => NamingWaits,
        [Election] = static _ => ElectionWaits,
        [Factor] = static _ => FactorIsMissing,
        [Invitation] = static _ => InvitationWaits,
        [Measure] = static _ => MeasureIsOpen,
        [Scrutiny] = static _ => VoteIsOpen,
        [Training] = static _ => TrainingWaits,
    };

    private static Sql HoldsPost => $"exists (select 1 from office held where held.member = i.member and held.ended_at is null)";

    internal static IEnumerable<string> Kinds => Conditions.Keys;

    internal static bool CanLapse(string line) => Conditions.ContainsKey(KindOf(line));

    /// <summary>Those of the members for whom the line still has its reason.</summary>
    internal async Task<IReadOnlyList<string>> StillFor(string line, string[] members, DateTimeOffset now)
    {
        if (!Conditions.TryGetValue(KindOf(line), out var condition))
        {
            return members;
        }

        var left = await database.Query<string>(
            $"select i.member from inbox i where i.event = {line} and i.member in {members} and ({condition(calendar.DateOf(now))})");
        return KindOf(line) == MorningDigest.Place ? await WithWork(left) : left;
    }

    /// <summary>The officers for whom something waits. What was put off, or is somebody else's to do, rings no phone.</summary>
    internal async Task<IReadOnlyList<string>> WithWork(IReadOnlyList<string> officers)
    {
        var busy = new List<string>();
        foreach (var (member, officer) in await organisation.Actors([.. officers], CancellationToken.None))
        {
            if (Array.Exists((await desk.Read(officer)).Matters, static it => !it.Theirs && !it.Quiet))
            {
                busy.Add(member);
            }
        }

        return busy;
    }

    private static Sql DuesAreOwed(DateOnly today) => $"""
        exists (select 1 from dues_notice n where n.member = i.member and n.at = i.at and n.kind <> 'Reminder')
        or exists (select 1 from dues_month d where d.member = i.member and d.receipt is null and d.due < {today})
        """;

    private static Sql ArrearsRemain(DateOnly today) => $"""
        exists (select 1 from office o join node p on p.id = o.node join node n on n.path >= p.path and n.path < p.path || '~'
            join dues_month d on d.node = n.id join dues_account a on a.member = d.member
            where o.member = i.member and o.ended_at is null and d.receipt is null and d.due < {today}
                and a.step >= {Billing.FinanceStep})
        """;

    private static Sql ItemIsUnsigned =>
        $"{HoldsPost} and exists (select 1 from study_item s where s.id = substr(i.event, 6) and s.signed_at is null)";

    private static Sql WebhookIsPaused => $"exists (select 1 from webhook w where w.paused_at is not null)";

    private static Sql IsInConsultation =>
        $"{HoldsPost} or exists (select 1 from consultation q where q.id = i.place and q.member = i.member)";

    private static Sql IsInCase => $"""
        exists (select 1 from case_party p where p.file = i.place and p.member = i.member and p.role <> 'Barred')
        or ({HoldsPost} and exists (
            select 1 from case_file c where c.id = i.place and c.closed_at is null and coalesce(c.answered_at, 0) <= i.at))
        """;

    private static Sql ActivityWaits => $"""
        exists (select 1 from activity_notice n where n.member = i.member and n.at = i.at and case n.news
            when 'Proposed' then exists (select 1 from activity a where a.id = n.subject and a.state = 'Proposed')
            when 'Asked' then exists (select 1 from activity_host h join activity a on a.id = h.activity
                where a.id = n.subject and h.state = 'Asked' and a.called_off_at is null)
            when 'Juror' then exists (select 1 from activity a where a.id = n.subject and a.state = 'Judging')
            when 'ProgressAsked' then exists (select 1 from project p where p.id = n.subject and p.state in ('Asked', 'Overdue'))
            when 'SlotFree' then exists (select 1 from appointment_wait w join duty_day d on d.id = w.duty
                where d.id = n.subject and w.member = i.member and d.cancelled_at is null)
            else 1 = 1 end)
        """;

    private static Sql AuditStands => $"exists (select 1 from branch_audit a where a.announced_at = i.at and a.cancelled_at is null)";

    private static Sql NamingWaits => $"exists (select 1 from bulletin_name n where n.member = i.member and n.agreed is null)";

    private static Sql ElectionWaits => $"""
        exists (select 1 from election_notice n where n.member = i.member and n.at = i.at and (n.news <> 'Suggest'
            or not exists (select 1 from election_suggestion s where s.election = n.subject and s.member = i.member)))
        """;

    private static Sql FactorIsMissing =>
        $"exists (select 1 from factor_duty d where d.member = i.member) and not {SecondFactors.Has($"i.member")}";

    private static Sql InvitationWaits =>
        $"exists (select 1 from outreach o where o.member = i.member and o.at = i.at and o.answered_at is null)";

    private static Sql MeasureIsOpen => $"""
        {HoldsPost} and exists (select 1 from task_reminder r join task_measure m on m.id = r.measure
            where r.member = i.member and m.state = 'Open' and m.deadline = r.deadline and r.at = i.at)
        """;

    private static Sql VoteIsOpen => $"exists (select 1 from vote v where v.opened_at = i.at and v.state = 'Open')";

    private static Sql TrainingWaits => $"""
        exists (select 1 from training_notice n where n.member = i.member and n.at = i.at and (n.kind <> 'Offered'
            or (exists (select 1 from training_class c where c.id = n.subject and c.state = 'Open')
                and not exists (select 1 from training_enrolment e where e.class = n.subject and e.member = i.member))))
        """;

    // A line about a thread begins with the thread's id, and that with its kind.
    private static string KindOf(string line) => line.AsSpan().IndexOfAny('/', '-') is > 0 and var end ? line[..end] : line;
}
