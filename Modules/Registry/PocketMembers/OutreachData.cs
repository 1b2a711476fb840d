namespace Modules.Registry;

internal sealed class OutreachData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Outreach, Namesakes];

    private static MyDataPart Outreach =>
        MyDataPart.OpenToUnconfirmed(
            "outreach",
            "寻访记录",
            ["outreach"],
            """
            select o.way, o.note, o.at, o.answer, o.answered_at from outreach o where o.member = @Member order by o.at
            """
        );

    private static MyDataPart Namesakes =>
        MyDataPart.OpenToUnconfirmed(
            "namesakes",
            "同名同号核实",
            ["namesake"],
            "select at from namesake where member = @Member order by at"
        );
}
