namespace Modules.Cases;

/// <summary>News of a case, for its parties and its desk.</summary>
internal sealed class CaseNoticeTarget : IFeature, INoticeTarget, IWaitingPlace
{
    public IEnumerable<NoticeCondition> Conditions => [new("cs", static _ => $"({IsInCase}) and {IsOfKindThatIsOn}")];

    public string Prefix => "cs-";

    public NoticeKind Kind => NoticeKind.Case;

    public Sql Title(string member, DateTimeOffset now) =>
        $"select '' from case_file c where c.id = i.place and {CaseKinds.IsOn}";

    /// <summary>Its kind, and for the member who filed it also its state. The owner of a promise is told that it is one.</summary>
    public Sql Variant(string member) =>
        $"""
            select c.kind || case when c.filer = {member} then '.' || c.state
                when c.closed_at is null and exists (select 1 from opinion_reply r where r.file = c.id and r.owner = {member})
                then '.Promised' else '' end
            from case_file c where c.id = i.place
            """;

    public string? Link(string place, string line, Urgency urgency) =>
        place.StartsWith(Prefix, StringComparison.Ordinal) ? CaseRow.PathOf(place) : null;

    private static Sql IsOfKindThatIsOn =>
        $"exists (select 1 from case_file c where c.id = i.place and {CaseKinds.IsOn})";

    private static Sql IsInCase =>
        $"""
            exists (select 1 from case_party p where p.file = i.place and p.member = i.member and p.role <> 'Barred')
            or ({OfficeConditions.HoldsPost} and exists (
                select 1 from case_file c where c.id = i.place and c.closed_at is null
                    and coalesce(c.answered_at, 0) <= i.at))
            """;
}
