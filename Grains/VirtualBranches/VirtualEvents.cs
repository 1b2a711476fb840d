using Platform.Storage.Journal;

namespace Grains.VirtualBranches;

// These writes have types of their own, so that VirtualBranchState can apply them to its cache after the journal
// commits them.

/// <summary>
/// Updates the row of a virtual branch or life group. The commit fails if the branch has ended or no longer has the
/// version of <paramref name="Before"/>.
/// </summary>
internal sealed record BranchSaved(VirtualBranchRow Before, VirtualBranchRow After) : RelationWrite
{
    public override IEnumerable<RowWrite> Rows() =>
        [
            Sql.Must(
                $"""
                update virtual_branch set topic = {After.Topic}, about = {After.About}, county = {After.County},
                    state = {After.State}, reason = {After.Reason}, open_joining = {After.OpenJoining},
                    member_summons = {After.MemberSummons}, members = {After.Members}, heir = {After.Heir},
                    seen_at = {After.SeenAt}, election = {After.Election?.Id}, due_at = {After.DueAt},
                    version = version + 1
                where node = {Before.Node} and version = {Before.Version} and state in ('Active', 'Suspended')
                """
            ),
            Sql.May($"update node set name = {After.Name} where id = {Before.Node} and name <> {After.Name}"),
        ];
}

/// <summary>A member has applied to join.</summary>
internal sealed record ApplicationMade(string Node, string Member, DateTimeOffset At) : RelationWrite
{
    public override IEnumerable<RowWrite> Rows() =>
        [Sql.Must($"insert into join_request (node, member, at) values ({Node}, {Member}, {At})")];
}

/// <summary>An application was accepted, declined or withdrawn.</summary>
internal sealed record ApplicationEnded(string Node, string Member) : RelationWrite
{
    public override IEnumerable<RowWrite> Rows() =>
        [Sql.May($"delete from join_request where node = {Node} and member = {Member}")];
}
