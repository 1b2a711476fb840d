namespace Platform.Organisation;

public sealed class OfficeData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Offices];

    private static MyDataPart Offices =>
        MyDataPart.OpenToUnconfirmed(
            "offices",
            "职务",
            ["office"],
            """
            select n.name as organisation, o.role, o.since, o.until from office o join node n on n.id = o.node
            where o.member = @Member order by o.since
            """
        );
}
