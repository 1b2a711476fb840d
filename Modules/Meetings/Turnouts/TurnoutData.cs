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
                select p.month, n.name as organisation, cast(sum(p.expected) as bigint) as meetings_expected,
                    cast(sum(p.present) as bigint) as meetings_attended
                from month_person p join node n on n.id = p.home where p.member = @Member
                group by p.month, n.name, n.id order by p.month, n.name, n.id
                """
            ),
        ];

    public Task Flush(string member) => counting.CatchUpMember(member, CancellationToken.None);
}
