namespace Platform.Organisation;

public sealed class EnterpriseData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Declared];

    private static MyDataPart Declared =>
        MyDataPart.OpenToUnconfirmed(
            "declared",
            "单位申报",
            ["enterprise_member"],
            """
            select e.name as enterprise, d.name, d.category, d.at, d.ended_at
            from enterprise_member d join enterprise e on e.id = d.enterprise where d.member = @Member order by d.at
            """
        );
}
