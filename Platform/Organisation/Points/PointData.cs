namespace Platform.Organisation;

public sealed class PointData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Points, Participation];

    private static MyDataPart Points =>
        MyDataPart.OpenToUnconfirmed(
            "points",
            "积分",
            ["ledger", "award_due"],
            "select at, rule, points, local_date, reversal from ledger where member = @Member order by seq"
        );

    private static MyDataPart Participation =>
        MyDataPart.OpenToUnconfirmed(
            "participation",
            "参与记录",
            ["participation"],
            "select kind, key, at from participation where member = @Member order by at"
        );
}
