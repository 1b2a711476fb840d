namespace Modules.Supervision;

internal sealed class InstructorData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Ties, EnterpriseVisits, FullTime];

    private static MyDataPart Ties =>
        MyDataPart.OpenToUnconfirmed(
            "ties",
            "联系的企业",
            ["enterprise_tie"],
            """
            select e.name as enterprise, t.kind, t.since, t.until from enterprise_tie t
                join enterprise e on e.id = t.enterprise where t.member = @Member order by t.since
            """
        );

    private static MyDataPart EnterpriseVisits =>
        MyDataPart.OpenToUnconfirmed(
            "enterpriseVisits",
            "企业走访",
            ["enterprise_visit"],
            """
            select e.name as enterprise, v.day from enterprise_visit v join enterprise e on e.id = v.enterprise
                where v.member = @Member order by v.day
            """
        );

    private static MyDataPart FullTime =>
        MyDataPart.OpenToUnconfirmed(
            "fullTime",
            "专职党务工作",
            ["party_worker"],
            """
            select n.name as organisation, w.since, w.until from party_worker w join node n on n.id = w.node
                where w.member = @Member order by w.since
            """
        );
}
