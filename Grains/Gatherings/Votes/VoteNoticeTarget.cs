namespace Grains.Gatherings;

/// <summary>
/// Defines the inbox notification that asks a scrutineer to confirm the count of a vote on paper. The notification
/// applies only while that vote is open. In the SQL, <c>i</c> is the inbox row.
/// </summary>
public sealed class VoteNoticeTarget : IFeature, INoticeTarget
{
    internal const string Kind = "scrutiny";

    public IEnumerable<NoticeCondition> Conditions => [new(Kind, static _ => VoteIsOpen)];

    private static Sql VoteIsOpen => $"exists (select 1 from vote v where v.opened_at = i.at and v.state = 'Open')";
}
