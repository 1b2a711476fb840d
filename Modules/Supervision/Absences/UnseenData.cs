namespace Modules.Supervision;

internal sealed class UnseenData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Unseen, UnseenAnswers];

    private static MyDataPart Unseen =>
        MyDataPart.OpenToUnconfirmed(
            "unseen",
            "未参加组织生活",
            ["unseen"],
            "select since, missed, line_at, case_at from unseen where member = @Member"
        );

    private static MyDataPart UnseenAnswers =>
        MyDataPart.OpenToUnconfirmed(
            "unseenAnswers",
            "未参加的答复",
            ["unseen_answer"],
            "select answer, at, until from unseen_answer where member = @Member order by at"
        );
}
