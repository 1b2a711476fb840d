namespace Modules.Admin;

internal sealed class StaffData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Leaver];

    private static MyDataPart Leaver =>
        MyDataPart.OpenToUnconfirmed(
            "leaver",
            "离职记录",
            ["leaver"],
            "select left_at, kept_at, cleared, decided_at, decided_why from leaver where member = @Member"
        );
}
