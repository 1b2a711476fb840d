namespace Modules.Meetings;

internal sealed class VoteData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Exclusions];

    private static MyDataPart Exclusions =>
        MyDataPart.OpenToUnconfirmed(
            "exclusions",
            "不计入应到",
            ["exclusion"],
            """
            select n.name as organisation, e.ground, e.state, e.asked_at, e.decided_at, e.reason from exclusion e
                join node n on n.id = e.node
            where e.member = @Member order by e.asked_at
            """
        );
}
