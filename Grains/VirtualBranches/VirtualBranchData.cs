namespace Grains.VirtualBranches;

/// <summary>
/// Adds to a member's export of their personal data what virtual branches store about them: the texts that they signed,
/// their applications to join, and their candidacies.
/// </summary>
public sealed class VirtualBranchData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Signatures, JoinRequests, Elections];

    private static MyDataPart Signatures =>
        MyDataPart.OpenToUnconfirmed(
            "signatures",
            "签署的文书",
            ["signature"],
            "select document, version, sha256, at from signature where member = @Member order by at"
        );

    private static MyDataPart JoinRequests =>
        MyDataPart.OpenToUnconfirmed(
            "joinRequests",
            "加入申请",
            ["join_request"],
            """
            select n.name as organisation, j.at from join_request j join node n on n.id = j.node
                where j.member = @Member order by j.at
            """
        );

    private static MyDataPart Elections =>
        MyDataPart.OpenToUnconfirmed(
            "elections",
            "虚拟党支部选举",
            ["virtual_candidate"],
            """
            select n.name as organisation, e.opened_at, e.closed_at, c.at
            from virtual_candidate c join virtual_election e on e.id = c.election join node n on n.id = e.node
            where c.member = @Member order by e.opened_at
            """
        );
}
