using System.Text.Json.Serialization;

namespace Modules.Supervision;

/// <summary>The gap lists A (no organisation) and B (no work), and the enterprises behind the other figures.</summary>
internal enum UnitList
{
    A,
    B,
    Covered,
    Effective,
    Assigned,
}

/// <summary>What takes a line off its list, or brings that nearer. Words of the protocol.</summary>
internal enum NextStep
{
    FoundBranch,
    JoinBranch,

    /// <summary>A 工会, 共青团 or 妇联 first, where there is no Party member to build on.</summary>
    FoundMass,
    AssignInstructor,
    Recruit,
    Visit,
    Gather,
    SettleDues,
    PlaceInBranch,
    AppointSecretary,
    Seek,
}

/// <summary>
/// A line of a list. Its owner is whoever has to act for its organisation; empty where nobody up to the root holds a
/// post.
/// </summary>
internal abstract record GapLine(string Node, string NodeName, [property: JsonIgnore] string Path)
{
    public string[] Owners { get; init; } = [];

    /// <summary>Absent where nothing is lacking.</summary>
    public NextStep? Step { get; init; }
}

/// <param name="Gathered">Its branch had a valid gathering in the last whole quarter.</param>
/// <param name="Party">Declared Party members; <paramref name="Full"/>: the full members among them.</param>
[method: ExplicitConstructor]
internal sealed record UnitGap(
    string Id,
    string Name,
    UnitKind Kind,
    bool Large,
    string Node,
    string NodeName,
    string Path,
    bool OnA,
    bool OnB,
    bool Gathered,
    bool Effective,
    bool HasMass,
    int Party,
    int Full,
    DateOnly? LastVisit
) : GapLine(Node, NodeName, Path)
{
    /// <summary>The names of those who look after it.</summary>
    public string[] TiedTo { get; init; } = [];
}

/// <summary>A branch without a valid gathering since the last whole quarter began.</summary>
[method: ExplicitConstructor]
internal sealed record BranchGap(string Node, string NodeName, string Path) : GapLine(Node, NodeName, Path);

/// <summary>Why nobody is in charge of a member. The first that holds is given.</summary>
internal enum Neglect
{
    NoBranch,
    NoSecretary,
    NotSeen,
}

/// <summary>A member on list C. Id and name are absent where the reader may not know who it is.</summary>
/// <param name="Branch">The node, or the one above it where it is a group.</param>
/// <param name="NotJoined">Has never signed in.</param>
[method: ExplicitConstructor]
internal sealed record MemberGap(
    string? Member,
    [property: NameOf("Member", At = "Path")] string? Name,
    Relation Relation,
    string Node,
    string NodeName,
    string Path,
    string Branch,
    Neglect Why,
    bool NotJoined
) : GapLine(Node, NodeName, Path);

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class GapActions
{
    public const string Look = "gap.look";
    public const string MembersLook = "gap.members.look";
}
