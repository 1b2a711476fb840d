namespace Modules.Supervision;

internal sealed class DutyData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Talks, ActivistReviews, DutyNotices];

    private static MyDataPart Talks =>
        new(
            "talks",
            "谈心谈话",
            ["talk"],
            """
            select day, case when officer = @Member then 1 else 0 end as entered, denied_at, for_year, note from talk
                where member = @Member or officer = @Member order by at
            """
        );

    private static MyDataPart ActivistReviews =>
        MyDataPart.OpenToUnconfirmed(
            "activistReviews",
            "积极分子考察记录",
            ["activist_review"],
            "select day, text, withdrawn_at from activist_review where member = @Member order by day"
        );

    private static MyDataPart DutyNotices =>
        MyDataPart.OpenToUnconfirmed(
            "dutyNotices",
            "任务未完成的通知",
            ["duty_notice"],
            """
            select n.name as organisation, d.month from duty_notice d join node n on n.id = d.node
                where d.member = @Member order by d.month
            """
        );
}
