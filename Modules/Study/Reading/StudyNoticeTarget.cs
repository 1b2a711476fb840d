namespace Modules.Study;

/// <summary>Study items, replies below them, and the reminder to read.</summary>
[PartOf(OptionalPart.Study)]
internal sealed class StudyNoticeTarget : IFeature, INoticeTarget
{
    internal const string Unsigned = "sign";

    public IEnumerable<NoticeCondition> Conditions => [new(Unsigned, static _ => ItemIsUnsigned)];

    public Sql About(Sql place, string member) => TitleOf(place);

    public Sql NodeOf(Sql place) => $"select node from study_item where id = {place}";

    public string? Link(string place, string line, Urgency urgency) =>
        place == ReadingReminders.Place ? "/"
        : RoomId.IsStudyItem(place) ? $"/study/{(urgency == Urgency.Soon ? line : place)}"
        : null;

    internal static Sql TitleOf(Sql item) =>
        $"select t.title from study_item s join study_text t on t.item = s.id and t.version = s.version where s.id = {item}";

    private static Sql ItemIsUnsigned =>
        $"{OfficeConditions.HoldsPost} and exists (select 1 from study_item s where s.id = substr(i.event, 6) and s.signed_at is null)";
}
