namespace Grains.VirtualBranches;

/// <summary>The state of a virtual branch or life group. The names are stored, so never rename one.</summary>
public enum VirtualState
{
    Active,

    /// <summary>Suspended by the officers in charge. Nobody can join or summon, but members can leave.</summary>
    Suspended,

    /// <summary>Closed automatically when the last member left.</summary>
    Closed,

    /// <summary>Dissolved by the officers in charge.</summary>
    Dissolved,
}

/// <summary>
/// The stored state of a virtual branch or life group, which members set up on their own outside the formal
/// organisation tree. It has all that the rules need to decide a command, and never the roster.
/// </summary>
/// <param name="Node">Its id.</param>
/// <param name="County">
/// The committee that supervises it. Null if the root organisation supervises it (the "central queue").
/// </param>
/// <param name="CountyPath">That committee's path in the tree, or null if there is none or it was dissolved.</param>
/// <param name="MemberSummons">Whether ordinary members may summon gatherings.</param>
/// <param name="Members">The number of current members. It changes in the same commit as the memberships.</param>
/// <param name="Secretary">Null while the post is vacant.</param>
/// <param name="Heir">The member to whom the secretary has offered the post.</param>
/// <param name="SeenAt">The last recorded activity of the secretary.</param>
/// <param name="DueAt">When the background job must next check the secretary's activity or the election.</param>
/// <param name="Version">
/// Rises with each change. A change is committed only if this version is still the stored one.
/// </param>
/// <param name="ElectionId">The election that was running when the row was read.</param>
/// <param name="Reason">Why the supervising officers suspended or dissolved it.</param>
[method: ExplicitConstructor]
public sealed record VirtualBranchRow(
    string Node,
    NodeKind Kind,
    string Name,
    string Founder,
    DateTimeOffset FoundedAt,
    string Topic,
    string About,
    string? County,
    string? CountyPath,
    VirtualState State,
    string? Reason,
    bool OpenJoining,
    bool MemberSummons,
    int Members,
    string? Secretary,
    string? Heir,
    DateTimeOffset SeenAt,
    DateTimeOffset? DueAt,
    long Version,
    string? ElectionId = null
)
{
    public VirtualElection? Election { get; init; }

    public string Path => OutsideTree.PathOf(Node);

    public bool IsRunning => State is VirtualState.Active or VirtualState.Suspended;

    /// <summary>The office its leader holds.</summary>
    public Role Post => Kind == NodeKind.LifeGroup ? Role.GroupLeader : Role.Secretary;

    /// <summary>
    /// Whether the actor supervises it: as an officer of its county or above or, without a county, as an officer of the
    /// root.
    /// </summary>
    public bool IsSupervisedBy(Actor actor) =>
        (CountyPath is { } county ? Rights.AuthorizeOfficer(actor, county) : Rights.AuthorizeOperator(actor)) is null;
}

/// <summary>
/// A running election of a secretary. Members nominate themselves, each has one secret vote, and the most votes win.
/// </summary>
/// <param name="Cause"><c>silent</c> if the secretary was inactive, or <c>vacant</c>.</param>
/// <param name="Candidates">In the order of their nomination. In a tie the earlier one wins.</param>
/// <param name="Places">Each candidate's index in the tally, including candidates who have left.</param>
public sealed record VirtualElection(
    string Id,
    string Cause,
    DateTimeOffset OpenedAt,
    DateTimeOffset ClosesAt,
    int Ballots,
    string[] Candidates,
    IReadOnlyDictionary<string, int> Places
)
{
    internal SecretTally EmptyTally() => new(Id, VirtualBranchLimits.MaxCandidates);
}

/// <summary>The progress of a running election.</summary>
/// <param name="Tally">Null if it was lost with its encryption key (ADR 9). Everybody then votes again.</param>
/// <param name="Waiting">
/// Electors who have not voted. It may stop after two, which is enough to show that a ballot is not the last.
/// </param>
internal sealed record VirtualTurnout(SecretTally? Tally, string[] Waiting);

/// <summary>One member's relation to a virtual branch or life group.</summary>
/// <param name="Requested">Whether the member has applied to join.</param>
/// <param name="Memberships">How many of the same kind (virtual branch or life group) the member is in.</param>
/// <param name="Rules">The latest version of the rules that the member has signed, or 0.</param>
/// <param name="Pledge">The same for the secretary's pledge.</param>
/// <param name="Elector">
/// Whether the member may vote: only those who had joined when the running election began.
/// </param>
[method: ExplicitConstructor]
public sealed record VirtualMemberStatus(
    bool Member,
    bool Requested,
    int Memberships,
    long Rules,
    long Pledge,
    bool Elector
);
