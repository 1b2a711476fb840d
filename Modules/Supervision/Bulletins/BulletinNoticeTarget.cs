namespace Modules.Supervision;

/// <summary>A bulletin that would like to name the member.</summary>
[PartOf(OptionalPart.Records)]
internal sealed class BulletinNoticeTarget : IFeature, INoticeTarget
{
    internal const string Kind = "bulletin";

    public IEnumerable<NoticeCondition> Conditions => [new(Kind, static _ => NamingWaits)];

    private static Sql NamingWaits =>
        $"exists (select 1 from bulletin_name n where n.member = i.member and n.agreed is null)";
}
