namespace Modules.Admin;

internal sealed class AuditData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Acts];

    private static MyDataPart Acts =>
        MyDataPart.OpenToUnconfirmed(
            "acts",
            "操作记录",
            ["audit", "command"],
            "select at, action, detail from audit where actor = @Member order by id"
        );
}
