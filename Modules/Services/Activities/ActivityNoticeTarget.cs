namespace Modules.Services;

/// <summary>What an activity, a project or a free slot asks of the member.</summary>
[PartOf(OptionalPart.Activities, OptionalPart.Services)]
internal sealed class ActivityNoticeTarget : IFeature, INoticeTarget
{
    internal const string Kind = "activity";

    public IEnumerable<NoticeCondition> Conditions => [new(Kind, static _ => ActivityWaits)];

    private static Sql ActivityWaits =>
        $"""
            exists (select 1 from activity_notice n where n.member = i.member and n.at = i.at and case n.news
                when 'Proposed' then exists (select 1 from activity a where a.id = n.subject and a.state = 'Proposed')
                when 'Asked' then exists (select 1 from activity_host h join activity a on a.id = h.activity
                    where a.id = n.subject and h.state = 'Asked' and a.called_off_at is null)
                when 'Juror' then exists (select 1 from activity a where a.id = n.subject and a.state = 'Judging')
                when 'ProgressAsked' then exists (select 1 from project p where p.id = n.subject
                    and p.state in ('Asked', 'Overdue'))
                when 'SlotFree' then exists (select 1 from appointment_wait w join duty_day d on d.id = w.duty
                    where d.id = n.subject and w.member = i.member and d.cancelled_at is null)
                else 1 = 1 end)
            """;
}
