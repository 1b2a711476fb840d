using Platform.Storage;

namespace Grains.Gatherings;

/// <summary>The request to confirm a paper count.</summary>
public sealed class VoteNoticeTarget : IFeature, INoticeTarget
{
    internal const string Kind = "scrutiny";

    public IEnumerable<NoticeCondition> Conditions => [new(Kind, static _ => VoteIsOpen)];

    private static Sql VoteIsOpen => $"exists (select 1 from vote v where v.opened_at = i.at and v.state = 'Open')";
}
