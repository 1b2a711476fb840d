namespace Modules.Supervision;

/// <summary>An audit that was announced.</summary>
[PartOf(OptionalPart.Assessment)]
internal sealed class AuditNoticeTarget : IFeature, INoticeTarget
{
    internal const string Kind = "audit";

    public IEnumerable<NoticeCondition> Conditions => [new(Kind, static _ => AuditStands)];

    private static Sql AuditStands =>
        $"exists (select 1 from branch_audit a where a.announced_at = i.at and a.cancelled_at is null)";
}
