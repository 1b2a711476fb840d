namespace Platform.Organisation;

/// <summary>
/// Which changes an officer makes alone, and who confirms the others: pure. One person alone can neither take over an
/// account nor change who votes in their own branch, unless nobody stands above that branch.
/// </summary>
internal static class RosterChangeRules
{
    /// <param name="kept">The record that a merge keeps.</param>
    public static Confirmation Needs(Actor by, RosterChange change, RosterEntry entry, RosterEntry? kept = null) =>
        change.Kind switch
        {
            _ when change.IsBranchCorrection => change.Needs,
            RosterChangeKind.Department or RosterChangeKind.Place => Confirmation.Nobody,
            RosterChangeKind.Phone when entry.IsInUse => Confirmation.Second,
            RosterChangeKind.Merge when entry.IsInUse => Confirmation.Both,
            _ when change.IsDeparture || change.IsStanding => DecidesAlone(by, change, entry, kept)
                ? Confirmation.Nobody
                : Confirmation.Above,
            _ => Outranks(by, entry) ? Confirmation.Nobody : Confirmation.Second,
        };

    /// <param name="officers">The committee members of the person's branch and above.</param>
    /// <param name="target">Where a corrected branch puts the person.</param>
    public static Approval ApprovalOf(RosterChange change, RosterEntry entry, Actor[] officers, NodeRow? target)
    {
        var refusal = RosterChangeRefusals.Confirmer;
        var approval = new Approval(Flow.RosterChange, refusal)
        {
            Authors = [change.MadeBy],
            Concerned = [.. change.People],
            Officer = by => (target is null ? IsSecond(by) : DecidesBranch(by, entry, target)) ? null : refusal,
            Settled = change.State == RosterChangeState.Waiting ? null : RosterChangeRefusals.Settled,
        };
        return change.Needs switch
        {
            _ when target is not null => approval,
            Confirmation.Second => approval with { Consenters = [.. change.People.Where(it => it != change.MadeBy)] },
            Confirmation.Both => approval with
            {
                Officer = _ => refusal,
                Consenters = [.. change.People.Where(it => it != change.Agreed)],
            },
            // The level above has spoken by asking, so the second officer may be of the branch.
            _ when IsLateAdmission(change, entry)
                    && officers.Any(it => it.Member == change.MadeBy && IsAbove(it, entry)) => approval,
            _ => approval with { Above = new LevelAbove(entry.BranchPath, refusal, officers) },
        };

        // One of the two officers has to outrank the person.
        bool IsSecond(Actor by) =>
            by.Offices.Any(it =>
                Rights.CommitteeRoles.Contains(it.Role) && entry.Path.StartsWith(it.Path, StringComparison.Ordinal)
            )
            && (
                Outranks(by, entry)
                || officers.Any(it =>
                    it.Member == change.MadeBy && !Approval.Bars(it, change.People) && Outranks(it, entry)
                )
            );
    }

    /// <summary>A corrected branch changes who votes in two branches, so it is for an officer above both.</summary>
    public static bool DecidesBranch(Actor by, RosterEntry entry, NodeRow target) =>
        Outranks(by, entry) && HasStanding(by, entry) && DataRights.AuthorizeStanding(by, target.Kind, target.Path) is null;

    /// <summary>Null: the officer may undo a change that holds.</summary>
    /// <param name="home">Where the person stands, or stood before they left.</param>
    public static Refusal? AuthorizeUndo(Actor by, RosterChange change, RosterEntry entry, NodeRow home)
    {
        if (change.IsDeparture)
        {
            var wasOwn = change is { Needs: Confirmation.Nobody } && change.MadeBy == by.Member;
            return !entry.HasLeft ? RosterChangeRefusals.Stale
                : wasOwn || DataRights.AuthorizeStanding(by, home.Kind, home.Path) is null ? null
                : RosterChangeRefusals.UndoAbove;
        }

        return entry.HasLeft || entry.ValueOf(change.Kind) != change.Wanted ? RosterChangeRefusals.Stale
            : change.IsStanding || change.IsBranchCorrection
                ? (HasStanding(by, entry) && Outranks(by, entry) ? null : RosterChangeRefusals.UndoAbove)
            : Needs(by, change, entry) == Confirmation.Nobody ? null
            : RosterChangeRefusals.UndoConfirmed;
    }

    /// <summary>Null: the officer may put the person back where they stood. An import may have taken them from another branch.</summary>
    public static Refusal? AuthorizeMoveBack(Actor by, RosterEntry entry, NodeRow was) =>
        (was.Kind == NodeKind.Group ? NodePaths.Above(was.Path) : was.Path) == entry.BranchPath ? null
        : entry.Posts.Any() ? RosterChangeRefusals.Stale
        : HasStanding(by, entry) && DataRights.AuthorizeStanding(by, was.Kind, was.Path) is null ? null
        : RosterChangeRefusals.UndoAbove;

    /// <summary>Null: the person can still hold their posts in the standing that the change gives them.</summary>
    public static Refusal? ValidatePosts(RosterChangeKind kind, string wanted, RosterEntry entry)
    {
        var (category, relation) = (
            kind == RosterChangeKind.Category ? Enum.Parse<Category>(wanted) : entry.Person.Category,
            kind == RosterChangeKind.Relation ? Enum.Parse<Relation>(wanted) : entry.Person.Relation
        );
        return
            Rights.Authorize(category, relation, Right.Stand) is not null
            && entry.Posts.Any(static it => !Rights.IsPostOfWork(it.Role))
            ? RosterChangeRefusals.Post
            : null;
    }

    private static bool DecidesAlone(Actor by, RosterChange change, RosterEntry entry, RosterEntry? kept)
    {
        if (!Outranks(by, entry) || kept?.Member == by.Member || IsLateAdmission(change, entry))
        {
            return false;
        }

        return IsAbove(by, entry)
            || change.Kind switch
            {
                RosterChangeKind.End => false,
                RosterChangeKind.Category or RosterChangeKind.Relation => HasStanding(by, entry),
                _ => !entry.TookPart && (HasStanding(by, entry) || entry.Person.Relation != Relation.Registered),
            };
    }

    private static bool IsLateAdmission(RosterChange change, RosterEntry entry) =>
        change.Kind == RosterChangeKind.Category
        && Rights.NeedsVote(entry.Person.Category, Enum.Parse<Category>(change.Wanted))
        && entry.EnteredAt < change.At.AddDays(-RosterUpdates.MistakeDays);

    /// <summary>Nobody changes their own record alone, or that of an officer beside or above them.</summary>
    private static bool Outranks(Actor by, RosterEntry entry) =>
        by.Member != entry.Member && (!entry.Posts.Any() || AccountRules.AuthorizeCode(by, entry.Person) is null);

    private static bool IsAbove(Actor by, RosterEntry entry) => Rights.AuthorizeSuperior(by, entry.BranchPath) is null;

    private static bool HasStanding(Actor by, RosterEntry entry) =>
        DataRights.AuthorizeStanding(by, entry.Kind, entry.Path) is null;
}
