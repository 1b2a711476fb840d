namespace Platform.Organisation;

/// <summary>
/// When an enterprise gets which kind of organisation (rules §2). The numbers are the rules' own; a tenant with other
/// rules sets others (section <c>Units</c>). Zero switches a bound off, except <see cref="FullForBranch"/>.
/// </summary>
[Section("Units", Applies.AtOnce)]
public sealed class UnitPolicy
{
    /// <summary>Full members from which an enterprise has a branch of its own.</summary>
    [Between(1, 1_000)]
    public int FullForBranch { get; set; } = 3;

    /// <summary>Units of a joint branch, above which the hub warns.</summary>
    public int JointUnitsMost { get; set; } = 5;

    /// <summary>Full members from which a branch elects a committee.</summary>
    public int FullForBranchCommittee { get; set; } = 7;

    /// <summary>Members above which a general branch is thought of.</summary>
    public int GeneralBranchAbove { get; set; } = 50;

    /// <summary>Members from which a committee is thought of.</summary>
    public int CommitteeFrom { get; set; } = 100;
}

/// <summary>What the rules suggest for an enterprise. Words of the protocol.</summary>
public enum UnitAdvice
{
    /// <summary>As it is.</summary>
    Keep,

    /// <summary>Found a branch of its own.</summary>
    OwnBranch,

    /// <summary>Join a joint branch that has room.</summary>
    JoinJoint,

    /// <summary>Found a joint branch with others nearby.</summary>
    FoundJoint,

    /// <summary>A regional organisation looks after it.</summary>
    Regional,
}

/// <summary>What goes with the advice.</summary>
public enum UnitHint
{
    /// <summary>Seven full members or more: the branch elects a committee of three to five.</summary>
    BranchCommittee,
    GeneralBranch,
    Committee,

    /// <summary>No organisation of its own: a seat brings its head to the table.</summary>
    Seat,
}

/// <summary>What the advice is made of.</summary>
/// <param name="Party">Declared members of the Party; <paramref name="Full"/>: the full ones among them.</param>
/// <param name="Neighbours">
/// Other enterprises of the region that have members and neither a branch nor a joint branch.
/// </param>
public sealed record UnitFacts(
    int Party,
    int Full,
    UnitCover Cover,
    bool Seated,
    JointCandidate? Joint,
    int Neighbours
);

/// <summary>The joint branch of the region with most room.</summary>
[method: ExplicitConstructor]
public sealed record JointCandidate(string Node, string Name, int Units);

/// <param name="Rule">The rule it follows from, a stable id whose sentence the client has.</param>
/// <param name="Node">The node to join; null where one is to be founded or nothing changes.</param>
public sealed record UnitSuggestion(UnitAdvice Advice, string Rule, string? Node, string? NodeName, UnitHint[] Hints)
{
    /// <summary>Rules §2. Pure.</summary>
    public static UnitSuggestion For(UnitFacts facts, UnitPolicy policy)
    {
        if (facts.Full >= policy.FullForBranch)
        {
            UnitHint?[] hints =
            [
                policy.CommitteeFrom > 0 && facts.Party >= policy.CommitteeFrom ? UnitHint.Committee
                : policy.GeneralBranchAbove > 0 && facts.Party > policy.GeneralBranchAbove ? UnitHint.GeneralBranch
                : null,
                policy.FullForBranchCommittee > 0 && facts.Full >= policy.FullForBranchCommittee
                    ? UnitHint.BranchCommittee
                    : null,
            ];
            return new(
                facts.Cover == UnitCover.Own ? UnitAdvice.Keep : UnitAdvice.OwnBranch,
                "unit.own-branch",
                null,
                null,
                [.. hints.OfType<UnitHint>()]
            );
        }

        if (facts.Cover == UnitCover.Own)
        {
            // It fell below three: that is for people to decide, nothing is taken apart by itself.
            return new(UnitAdvice.Keep, "unit.below-three", null, null, []);
        }

        UnitHint[] seat = facts.Seated ? [] : [UnitHint.Seat];
        return facts.Cover == UnitCover.Joint ? new(UnitAdvice.Keep, "unit.joint", null, null, seat)
            : facts.Party == 0 ? new(UnitAdvice.Keep, "unit.regional", null, null, seat)
            : facts.Joint is { } joint && (policy.JointUnitsMost == 0 || joint.Units < policy.JointUnitsMost)
                ? new(UnitAdvice.JoinJoint, "unit.joint", joint.Node, joint.Name, seat)
            : facts.Neighbours > 0 ? new(UnitAdvice.FoundJoint, "unit.joint", null, null, seat)
            : new(UnitAdvice.Regional, "unit.regional", null, null, seat);
    }
}
