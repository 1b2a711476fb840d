namespace Modules.Elections;

internal sealed class PostElectionData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Candidacies];

    private static MyDataPart Candidacies =>
        MyDataPart.OpenToUnconfirmed(
            "candidacies",
            "岗位自荐",
            ["post_candidate"],
            """
            select n.name as organisation, e.role, e.at, c.statement from post_candidate c
                join post_election e on e.id = c.election join node n on n.id = e.node
            where c.member = @Member order by e.at
            """
        );
}
