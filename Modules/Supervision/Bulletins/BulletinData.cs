namespace Modules.Supervision;

internal sealed class BulletinData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [BulletinNames];

    private static MyDataPart BulletinNames =>
        MyDataPart.OpenToUnconfirmed(
            "bulletinNames",
            "党务公开中的署名",
            ["bulletin_name"],
            """
            select b.title, x.agreed, x.at from bulletin_name x join bulletin b on b.id = x.bulletin
                where x.member = @Member order by x.at
            """
        );
}
