namespace Modules.Dues;

/// <summary>Reminders of dues, for members and for finance officers.</summary>
[PartOf(OptionalPart.Dues)]
internal sealed class DuesNoticeTarget : IFeature, INoticeTarget
{
    public IEnumerable<NoticeCondition> Conditions =>
        [new(DuesAccounts.Place, DuesAreOwed), new(DuesOverviews.Place, ArrearsRemain)];

    public string? Link(string place, string line, Urgency urgency) =>
        place switch
        {
            DuesAccounts.Place => DuesAccounts.Path,
            DuesOverviews.Place => DuesOverviews.Path,
            _ => null,
        };

    private static Sql DuesAreOwed(DateOnly today) =>
        $"""
            exists (select 1 from dues_notice n where n.member = i.member and n.at = i.at and n.kind <> 'Reminder')
            or exists (select 1 from dues_month d where d.member = i.member and d.receipt is null and d.due < {today})
            """;

    private static Sql ArrearsRemain(DateOnly today) =>
        $"""
            exists (select 1 from office o join node p on p.id = o.node join node n on n.path >= p.path
                and n.path < p.path || '~'
                join dues_month d on d.node = n.id join dues_account a on a.member = d.member
                where o.member = i.member and o.ended_at is null and d.receipt is null and d.due < {today}
                    and a.step >= {Billing.FinanceStep})
            """;
}
