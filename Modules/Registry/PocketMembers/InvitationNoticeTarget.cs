namespace Modules.Registry;

/// <summary>An invitation to transfer in.</summary>
internal sealed class InvitationNoticeTarget : IFeature, INoticeTarget
{
    internal const string Kind = "invitation";

    public IEnumerable<NoticeCondition> Conditions => [new(Kind, static _ => InvitationWaits)];

    private static Sql InvitationWaits =>
        $"exists (select 1 from outreach o where o.member = i.member and o.at = i.at and o.answered_at is null)";
}
