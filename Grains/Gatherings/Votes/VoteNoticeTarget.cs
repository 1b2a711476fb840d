namespace Grains.Gatherings;

/// <summary>
/// Limits the inbox notification that asks a scrutineer to confirm a paper count to while its vote is open. The inbox
/// row <c>i</c> has no vote id, but has the vote's opening time, so any open vote of that millisecond matches. The
/// condition does not depend on the day that it is given.
/// </summary>
public sealed class VoteNoticeTarget : IFeature, INoticeTarget
{
    internal const string Kind = "scrutiny";

    public IEnumerable<NoticeCondition> Conditions => [new(Kind, static _ => VoteIsOpen)];

    private static Sql VoteIsOpen => $"exists (select 1 from vote v where v.opened_at = i.at and v.state = 'Open')";
}
