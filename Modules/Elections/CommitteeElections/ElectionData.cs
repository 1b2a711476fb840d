namespace Modules.Elections;

internal sealed class ElectionData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [SuggestedCandidates, ElectionNotices];

    private static MyDataPart SuggestedCandidates =>
        MyDataPart.OpenToUnconfirmed(
            "suggestedCandidates",
            "推荐的人选",
            ["election_suggestion"],
            """
            select election, count(*) as names from election_suggestion where member = @Member group by election
                order by election
            """
        );

    private static MyDataPart ElectionNotices =>
        MyDataPart.OpenToUnconfirmed(
            "electionNotices",
            "选举和评议通知",
            ["election_notice"],
            "select subject, news, at from election_notice where member = @Member order by at"
        );
}
