namespace Platform.Organisation;

/// <summary>Puts somebody who was entered in the wrong branch into the right one.</summary>
/// <param name="Branch">Another branch, or one of its groups.</param>
/// <param name="IsNamesake">Somebody of the same name in that branch is a different person.</param>
public sealed record CorrectBranch(
    string? RequestId,
    string? Branch,
    [Text(200)] string? Reason,
    [Optional] bool IsNamesake
);

/// <summary>What sets a wrong entry apart from a transfer. Otherwise it is a change of the roster like any other.</summary>
public sealed class BranchCorrections(HubDatabase database, IOrganisationStore organisation) : IFeature
{
    /// <summary>Null for any other change, and once that organisation has ended.</summary>
    internal async Task<NodeRow?> TargetOf(RosterChange change) =>
        change.IsBranchCorrection ? await organisation.Node(change.Wanted, default) : null;

    /// <summary>Null: nothing in the data stands against it.</summary>
    internal async Task<Refusal?> Check(RosterChange change, RosterEntry entry)
    {
        if (
            await TargetOf(change) is not { } target
            || !TreeRules.TakesMembers(target.Kind)
            || BranchPath(target) == entry.BranchPath
        )
        {
            return RosterChangeRefusals.Branch;
        }

        // A post in the person's own group ends with the move, as it does between groups.
        if (entry.Posts.Any(it => entry.Kind != NodeKind.Group || it.Node != entry.Person.Node))
        {
            return RosterChangeRefusals.BranchPost;
        }

        var isSettled = entry.HasAttendedOrPaid && entry.EnteredAt < change.At.AddDays(-RosterUpdates.MistakeDays);
        return isSettled || await CameByTransfer(entry) ? RosterChangeRefusals.BranchTransfer : null;
    }

    /// <summary>The right branch may have entered the person too. Only those who keep its roster learn of that.</summary>
    internal async Task<bool> ShowsNamesake(Actor actor, RosterEntry entry, NodeRow target)
    {
        var path = BranchPath(target);
        return DataRights.AuthorizeRolls(actor, path) is null
            && await database.First<long>(
                $"""
                select count(*) from member m join node n on n.id = m.node
                where m.name = {entry.Person.Name} and m.id <> {entry.Member}
                    and n.path >= {path} and n.path < {Paths.End(path)}
                """
            ) > 0;
    }

    /// <summary>Tells the officers of both branches. The person hears of it as of any change of the roster.</summary>
    internal async Task<Changes> Record(RosterDraft draft, RosterChange change)
    {
        if (await organisation.Node(change.Was, default) is not { } wrong || await TargetOf(change) is not { } right)
        {
            return RosterChangeRefusals.Stale;
        }

        var isUndone = change.State == RosterChangeState.Undone;
        var (from, to) = isUndone ? (right, wrong) : (wrong, right);
        Sql officers = $"""
            select member from office where node in ({BranchId(from)}, {BranchId(to)}) and ended_at is null
                and role in ({Role.Secretary}, {Role.Deputy}, {Role.Organisation})
            """;
        var record = new DecisionRecord(
            isUndone ? AmendmentKind.BranchUndone : AmendmentKind.Branch,
            change.Id,
            $"{from.Name} → {to.Name}"
        )
        {
            Was = from.Name,
            Audience = officers,
            RequestedBy = isUndone ? null : change.MadeBy,
            TakesBack = isUndone ? AmendmentKind.Branch : null,
        };
        return record
            .Store(draft.Actor, isUndone ? change.Answer ?? "" : change.Reason, draft.Now)
            .TouchDuties(right.Id)
            .NotifyPage(right.Id, "members", right.Id);
    }

    private static string BranchId(NodeRow place) => place.Kind == NodeKind.Group ? place.Parent! : place.Id;

    private static string BranchPath(NodeRow place) =>
        place.Kind == NodeKind.Group ? NodePaths.Above(place.Path)! : place.Path;

    private async Task<bool> CameByTransfer(RosterEntry entry) =>
        await database.First<long>(
            $"select count(*) from organisation_change where subject = {entry.Member} and kind = 'Standing' and cause = 'transfer'"
        ) > 0;
}
