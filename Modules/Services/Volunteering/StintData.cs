namespace Modules.Services;

internal sealed class StintData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Stints];

    private static MyDataPart Stints =>
        MyDataPart.OpenToUnconfirmed(
            "stints",
            "志愿服务",
            ["stint"],
            """
            select s.day, s.work, n.name as organisation, s.minutes, s.front_line, s.state, s.answer, s.decided_at
                from stint s join node n on n.id = s.host
            where s.member = @Member order by s.day, s.at
            """
        );
}
