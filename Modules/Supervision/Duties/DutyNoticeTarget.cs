namespace Modules.Supervision;

/// <summary>A missed duty concerns an officer only while they hold a post.</summary>
[PartOf(OptionalPart.Records)]
internal sealed class DutyNoticeTarget : IFeature, INoticeTarget
{
    public IEnumerable<NoticeCondition> Conditions => [new("missed", static _ => OfficeConditions.HoldsPost)];
}
