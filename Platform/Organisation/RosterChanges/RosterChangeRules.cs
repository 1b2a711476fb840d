namespace Platform.Organisation;

/// <summary>
/// Which changes an officer makes alone, and who confirms the others: pure. One person alone can neither take over an
/// account nor change who votes in their own branch, unless nobody stands above that branch.
/// </summary>
internal static class RosterChangeRules
{
    /// <param name="kept">The record that a merge keeps.</param>
    public static Confirmation Needs(Actor actor, RosterChange change, RosterEntry entry, RosterEntry? kept = null) =>
        change.Kind switch
        {
            _ when change.IsBranchCorrection => change.Needs,
            RosterChangeKind.Department or RosterChangeKind.Place => Confirmation.Nobody,
            RosterChangeKind.Phone when entry.IsInUse => Confirmation.Second,
            RosterChangeKind.Merge when entry.IsInUse => Confirmation.Both,
            _ when change.IsDeparture || change.IsStanding => DecidesAlone(actor, change, entry, kept)
                ? Confirmation.Nobody
                : Confirmation.Above,
            _ => Outranks(actor, entry) ? Confirmation.Nobody : Confirmation.Second,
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
            Officer = actor =>
                (target is null ? IsSecond(actor) : DecidesBranch(actor, entry, target)) ? null : refusal,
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
        bool IsSecond(Actor actor) =>
            actor.Offices.Any(it =>
                Rights.CommitteeRoles.Contains(it.Role) && entry.Path.StartsWith(it.Path, StringComparison.Ordinal)
            )
            && (
                Outranks(actor, entry)
                || officers.Any(it =>
                    it.Member == change.MadeBy && !Approval.Bars(it, change.People) && Outranks(it, entry)
                )
            );
    }

    /// <summary>A corrected branch changes who votes in two branches, so it is for an officer above both.</summary>
    public static bool DecidesBranch(Actor actor, RosterEntry entry, NodeRow target) =>
        Outranks(actor, entry)
        && HasStanding(actor, entry)
        && DataRights.AuthorizeStanding(actor, target.Kind, target.Path) is null;

    /// <summary>Null: the officer may undo a change that holds.</summary>
    /// <param name="home">Where the person stands, or stood before they left.</param>
    public static Refusal? AuthorizeUndo(Actor actor, RosterChange change, RosterEntry entry, NodeRow home)
    {
        if (change.IsDeparture)
        {
            var wasOwn = change is { Needs: Confirmation.Nobody } && change.MadeBy == actor.Member;
            return !entry.HasLeft ? RosterChangeRefusals.Stale
                : wasOwn || DataRights.AuthorizeStanding(actor, home.Kind, home.Path) is null ? null
                : RosterChangeRefusals.UndoAbove;
        }

        return entry.HasLeft || entry.ValueOf(change.Kind) != change.Wanted ? RosterChangeRefusals.Stale
            : change.IsStanding || change.IsBranchCorrection
                ? (HasStanding(actor, entry) && Outranks(actor, entry) ? null : RosterChangeRefusals.UndoAbove)
            : Needs(actor, change, entry) == Confirmation.Nobody ? null
            : RosterChangeRefusals.UndoConfirmed;
    }

    /// <summary>Null: the officer may put the person back where they stood. An import may have taken them from another branch.</summary>
    public static Refusal? AuthorizeMoveBack(Actor actor, RosterEntry entry, NodeRow was) =>
        (was.Kind == NodeKind.Group ? NodePaths.Above(was.Path) : was.Path) == entry.BranchPath ? null
        : entry.Posts.Any() ? RosterChangeRefusals.Stale
        : HasStanding(actor, entry) && DataRights.AuthorizeStanding(actor, was.Kind, was.Path) is null ? null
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

    private static bool DecidesAlone(Actor actor, RosterChange change, RosterEntry entry, RosterEntry? kept)
    {
        if (!Outranks(actor, entry) || kept?.Member == actor.Member || IsLateAdmission(change, entry))
        {
            return false;
        }

        return IsAbove(actor, entry)
            || change.Kind switch
            {
                RosterChangeKind.End => false,
                RosterChangeKind.Category or RosterChangeKind.Relation => HasStanding(actor, entry),
                _ => !entry.TookPart && (HasStanding(actor, entry) || entry.Person.Relation != Relation.Registered),
            };
    }

    private static bool IsLateAdmission(RosterChange change, RosterEntry entry) =>
        change.Kind == RosterChangeKind.Category
        && Rights.NeedsVote(entry.Person.Category, Enum.Parse<Category>(change.Wanted))
        && entry.EnteredAt < change.At.AddDays(-RosterUpdates.MistakeDays);

    /// <summary>Nobody changes their own record alone, or that of an officer beside or above them.</summary>
    private static bool Outranks(Actor actor, RosterEntry entry) =>
        actor.Member != entry.Member && (!entry.Posts.Any() || AccountRules.AuthorizeCode(actor, entry.Person) is null);

    private static bool IsAbove(Actor actor, RosterEntry entry) =>
        Rights.AuthorizeSuperior(actor, entry.BranchPath) is null;

    private static bool HasStanding(Actor actor, RosterEntry entry) =>
        DataRights.AuthorizeStanding(actor, entry.Kind, entry.Path) is null;
}
