namespace Modules.Cases;

/// <summary>Consultations that have an answer or wait for one.</summary>
internal sealed class ConsultationNoticeTarget : IFeature, INoticeTarget, IWaitingPlace
{
    public IEnumerable<NoticeCondition> Conditions => [new("q", static _ => IsInConsultation)];

    public string Prefix => RoomId.PrefixOf(RoomKind.Consultation);

    public NoticeKind Kind => NoticeKind.Late;

    public Sql Title(string member, DateTimeOffset now) =>
        $"""
            select q.subject from consultation q where q.id = i.place and q.waiting_since is not null
                and {IdentityLock.IsInSameHands(member, $"q.opened_at")}
                and (q.member <> i.member or (q.stage = 'Overdue' and i.at > q.waiting_since))
            """;

    public Sql About(Sql place, string member) =>
        $"select q.subject from consultation q where q.id = {place} and {IdentityLock.IsInSameHands(member, $"q.opened_at")}";

    public string? Link(string place, string line, Urgency urgency) =>
        place.StartsWith(Prefix, StringComparison.Ordinal) ? $"/ask/{place}" : null;

    private static Sql IsInConsultation =>
        $"{OfficeConditions.HoldsPost} or exists (select 1 from consultation q where q.id = i.place and q.member = i.member)";
}
