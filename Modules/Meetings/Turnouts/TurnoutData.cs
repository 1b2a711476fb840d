namespace Modules.Meetings;

internal sealed class TurnoutData(FigureCounting counting) : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts =>
        [
            MyDataPart.OpenToUnconfirmed(
                "monthlyAttendance",
                "每月到会次数",
                ["month_person", "turnout_due"],
                """
                select p.month, n.name as organisation, p.expected as meetings_expected, p.present as meetings_attended
                from month_person p join node n on n.id = p.home where p.member = @Member order by p.month, n.name
                """
            ),
        ];

    public Task Flush(string member) => counting.CatchUpMember(member, CancellationToken.None);
}
