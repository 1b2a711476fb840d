namespace Modules.Meetings;

internal sealed class MinutesData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Minutes, CatchUps, CatchUpMaterials];

    private static MyDataPart Minutes =>
        MyDataPart.OpenToUnconfirmed(
            "minutes",
            "签署的纪要",
            ["minutes"],
            """
            select g.topic, m.version, m.signed_at from minutes m join gathering g on g.id = m.gathering
                where m.signed_by = @Member order by m.signed_at
            """
        );

    private static MyDataPart CatchUps =>
        MyDataPart.OpenToUnconfirmed(
            "catchUps",
            "补学",
            ["catch_up"],
            """
            select g.topic, c.text, c.at from catch_up c join gathering g on g.id = c.gathering where c.member = @Member
                order by c.at
            """
        );

    private static MyDataPart CatchUpMaterials =>
        MyDataPart.OpenToUnconfirmed(
            "catchUpMaterials",
            "补学时打开的材料",
            ["catch_up_opened"],
            """
            select g.topic, o.material as name from catch_up_opened o join gathering g on g.id = o.gathering
                where o.member = @Member order by g.opens_at, o.material
            """
        );
}
