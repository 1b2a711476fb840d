namespace Modules.Elections;

/// <summary>News of an election or evaluation.</summary>
[PartOf(OptionalPart.Elections)]
internal sealed class ElectionNoticeTarget : IFeature, INoticeTarget
{
    internal const string Kind = "election";

    public IEnumerable<NoticeCondition> Conditions => [new(Kind, static _ => ElectionWaits)];

    private static Sql ElectionWaits =>
        $"""
            exists (select 1 from election_notice n where n.member = i.member and n.at = i.at and (n.news <> 'Suggest'
                or not exists (select 1 from election_suggestion s where s.election = n.subject
                    and s.member = i.member)))
            """;
}
