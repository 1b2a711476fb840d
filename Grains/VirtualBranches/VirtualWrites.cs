namespace Grains.VirtualBranches;

/// <summary>
/// Extension methods that add the SQL for changing a virtual branch or life group to a command's <see cref="Changes"/>.
/// Callers add <see cref="Save"/>, which fails the commit if the branch's version has changed since the decision. A
/// <c>Must</c> statement fails the commit if it changes no row, and a <c>May</c> statement does not.
/// </summary>
internal static class VirtualWrites
{
    public static Changes Save(this Changes changes, VirtualBranchRow row, VirtualBranchRow after) =>
        changes.Write(new BranchSaved(row, after));

    /// <summary>Stores the member's application to join.</summary>
    public static Changes Request(this Changes changes, string node, string member, DateTimeOffset at) =>
        changes.Write(new ApplicationMade(node, member, at));

    public static Changes DropRequest(this Changes changes, string node, string member) =>
        changes.Write(new ApplicationEnded(node, member));

    /// <summary>
    /// Starts a membership and removes the member's application. The commit fails if the member is already in
    /// <paramref name="max"/> of this kind.
    /// </summary>
    public static Changes Join(
        this Changes changes,
        string node,
        NodeKind kind,
        string member,
        DateTimeOffset at,
        int max
    ) =>
        changes
            .Must(
                $"""
                insert into membership (member, node, since, kind)
                select {member}, {node}, {at}, {OutsideTree.MembershipOf(kind)}
                where (select count(*) from membership where member = {member}
                    and kind = {OutsideTree.MembershipOf(kind)} and until is null) < {max}
                """
            )
            .DropRequest(node, member);

    /// <summary>Ends a membership, together with the member's office and candidacy there.</summary>
    public static Changes Leave(this Changes changes, string node, string member, DateTimeOffset at) =>
        changes
            .Must(
                $"update membership set until = {at} where member = {member} and node = {node} and until is null and kind in ('Virtual', 'Life')"
            )
            .May(
                $"update office set until = {at}, ended_at = {at} where member = {member} and node = {node} and ended_at is null"
            )
            .May(
                $"update virtual_candidate set withdrawn = 1 where member = {member} and election = (select election from virtual_branch where node = {node})"
            );

    /// <summary>
    /// Records that the member signed this version of a text. Version 0 means that the text is not signed. Signing
    /// again changes nothing, and life groups have nothing to sign.
    /// </summary>
    public static Changes Sign(
        this Changes changes,
        VirtualBranchRow row,
        string member,
        string document,
        long version,
        DateTimeOffset at
    ) =>
        version == 0 || row.Kind == NodeKind.LifeGroup
            ? changes
            : changes.May(
                $"""
                insert into signature (member, document, version, node, sha256, at)
                select {member}, document, version, {row.Node}, sha256, {at} from signed_text
                    where document = {document} and version = {version}
                on conflict do nothing
                """
            );

    /// <summary>Ends the current leader's office (<c>row.Post</c>), and gives it to another member.</summary>
    public static Changes TransferLeaderOffice(
        this Changes changes,
        VirtualBranchRow row,
        string to,
        DateTimeOffset at
    ) =>
        changes
            .May(
                $"update office set until = {at}, ended_at = {at} where node = {row.Node} and role = {row.Post} and ended_at is null"
            )
            .Must($"insert into office (member, node, role, since) values ({to}, {row.Node}, {row.Post}, {at})");

    /// <summary>Restarts the election with no ballots. The caller must replace the tally.</summary>
    public static Changes RestartElection(this Changes changes, VirtualElection election) =>
        changes
            .Must(
                $"update virtual_election set opened_at = {election.OpenedAt}, closes_at = {election.ClosesAt}, ballots = 0 where id = {election.Id} and closed_at is null"
            )
            .May($"delete from virtual_candidate where election = {election.Id} and withdrawn = 1");

    /// <summary>
    /// Closes or dissolves the branch, and ends its memberships, offices, applications and election, whose tally is
    /// destroyed.
    /// </summary>
    public static Changes End(this Changes changes, VirtualBranchRow row, VirtualBranchRow after, DateTimeOffset at)
    {
        changes
            .Save(row, after with { Secretary = null, Heir = null, Election = null, DueAt = null })
            .Must($"update node set dissolved_at = {at} where id = {row.Node} and dissolved_at is null")
            .May($"update membership set until = {at} where node = {row.Node} and until is null")
            .May($"update office set until = {at}, ended_at = {at} where node = {row.Node} and ended_at is null")
            .May($"delete from join_request where node = {row.Node}");
        return row.Election is { } election
            ? changes.Write(new SealedTally(row.Node, election.Id, Tally: null))
            : changes;
    }
}
