namespace Platform.Organisation;

public sealed class WorkData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Work];

    private static MyDataPart Work =>
        MyDataPart.OpenToUnconfirmed(
            "work",
            "岗位和骨干（本人填写）",
            ["work_statement"],
            "select family, key_since, key_before_joining, at from work_statement where member = @Member"
        );
}
