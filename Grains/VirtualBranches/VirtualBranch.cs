using Dapper;

namespace Grains.VirtualBranches;

/// <summary>Where a virtual branch or life group stands. The names are stored; never rename one.</summary>
public enum VirtualState
{
    Active,

    /// <summary>
    /// Suspended by the officers in charge: nobody joins, nothing is summoned; leaving stays possible.
    /// </summary>
    Suspended,

    /// <summary>Closed by itself: the last member left.</summary>
    Closed,

    /// <summary>Dissolved by the officers in charge.</summary>
    Dissolved,
}

/// <summary>A virtual branch or life group as decisions need it: its row, never its roster.</summary>
/// <param name="County">The committee of the tree in charge of it; null: the central queue, and so its root.</param>
/// <param name="CountyPath">That committee's path while it stands.</param>
/// <param name="Members">Running memberships: changed only together with them.</param>
/// <param name="Secretary">Null while the post is vacant.</param>
/// <param name="Heir">To whom the secretary has offered the post.</param>
/// <param name="SeenAt">Last sign that the secretary takes part, as written down.</param>
/// <param name="DueAt">When the clock has to look at it.</param>
/// <param name="Version">Grows with each change; a change is made against the version it was decided on.</param>
/// <param name="ElectionId">Of the election that was running when the row was read.</param>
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
    /// Whether the actor is in charge: an officer of its county or above, or of the root while it is in the central
    /// queue.
    /// </summary>
    public bool IsUnder(Actor actor) =>
        (CountyPath is { } county ? Rights.AuthorizeOfficer(actor, county) : Rights.AuthorizeOperator(actor)) is null;
}

/// <summary>A running election of a secretary: self-nomination, one secret vote a member, plurality.</summary>
/// <param name="Cause"><c>silent</c> or <c>vacant</c>.</param>
/// <param name="Candidates">In the order in which they stood; at a tie the earlier one wins.</param>
/// <param name="Places">Which count of the tally is whose, including candidates who have left.</param>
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

/// <summary>How far a running election has got.</summary>
/// <param name="Tally">Null if it was lost with its key (ADR 9), so that all vote again.</param>
/// <param name="Waiting">Electors who have not voted: all of them, or at least two.</param>
internal sealed record VirtualTurnout(SecretTally? Tally, string[] Waiting);

/// <summary>How a member stands to a virtual branch or life group.</summary>
/// <param name="Memberships">Running ones of the same kind, anywhere.</param>
/// <param name="Rules">
/// Latest version of the rules that the member has signed; 0: none. <paramref name="Pledge"/> likewise.
/// </param>
/// <param name="Elector">Belonged to it when the running election began: who joins later has no part in it.</param>
[method: ExplicitConstructor]
public sealed record VirtualPlace(bool Member, bool Requested, int Memberships, long Rules, long Pledge, bool Elector);

/// <summary>Limits of virtual branches and life groups. There is none on their size.</summary>
public static class VirtualBranchLimits
{
    public const int NameCodePoints = 40;
    public const int TopicCodePoints = 40;
    public const int AboutCodePoints = 500;
    public const int MaxCandidates = 50;

    /// <summary>How rarely a sign of life of the secretary is written down.</summary>
    public static readonly TimeSpan SeenEvery = TimeSpan.FromHours(12);
}

/// <summary>A tenant's policy on virtual branches and life groups (S2-18).</summary>
[Section("VirtualBranch", Applies.AtOnce)]
public sealed class VirtualBranchOptions
{
    /// <summary>Virtual branches that one member may be in at once, and as many life groups. Default 10.</summary>
    public int Most { get; set; } = 10;

    /// <summary>
    /// True: only mobile members, whose formal relation is not where they take part, may found and join virtual
    /// branches. Default false: every member of the Party may.
    /// </summary>
    public bool OnlyMobile { get; set; }

    /// <summary>After how long without a sign of the secretary the members elect. Default 30 days.</summary>
    [Between(60, 366 * 86_400)]
    public TimeSpan SilentAfter { get; set; } = TimeSpan.FromDays(30);

    /// <summary>How long an election runs where not all have voted before. Default 7 days.</summary>
    [Between(60, 366 * 86_400)]
    public TimeSpan ElectionLength { get; set; } = TimeSpan.FromDays(7);
}
