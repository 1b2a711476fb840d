namespace Platform.Organisation;

/// <summary>What becomes of a change of the roster: it is confirmed, declined, withdrawn, undone, or annulled on appeal.</summary>
public sealed class RosterDecisions(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    RosterEntries entries,
    RosterEffects effects,
    BranchCorrections branches
) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.Roster;

    public Task<CommandOutcome> Decide(Actor actor, string id, DecideRosterChange request) =>
        commands.RunFor(actor.Member, request.RequestId, $"decide {id} {request.Confirm}", async now =>
        {
            if (await Find(id) is not { } change || await organisation.Node(change.Node, default) is not { } home)
            {
                return CommonRefusals.NotFound;
            }

            var isConcerned = change.People.Contains(actor.Member);
            var people = await entries.Get(change.People);
            var entry = people[change.Member];
            var reason = Texts.Read(() => request.Reason, required: request.Confirm == false && !isConcerned);
            if (!isConcerned && !Rights.IsOfficerOf(actor, home.Path))
            {
                return CommonRefusals.NotFound;
            }

            var officers = await entries.OfficersOver(entry.Path);
            var approval = RosterChangeRules.ApprovalOf(change, entry, officers, await branches.TargetOf(change));
            var refusal = approval.Settled
                ?? approval.Check(actor)
                ?? (request.Confirm is null ? CommonRefusals.Invalid : null)
                ?? (reason is null ? RosterChangeRefusals.Reason : null);
            if (refusal is not null)
            {
                return refusal;
            }

            var draft = new RosterDraft(actor, now);
            var decided = change with { DecidedBy = actor.Member, DecidedAt = now, Answer = reason };
            if (request.Confirm == false)
            {
                draft.Save(change, decided with { State = RosterChangeState.Declined }, RollActions.Decline);
            }
            else if (change is { Needs: Confirmation.Both, Agreed: null })
            {
                draft.Save(change, change with { Agreed = actor.Member }, RollActions.Confirm);
            }
            else
            {
                await Confirm(draft, change, decided with { State = RosterChangeState.Done }, people);
            }

            if (request.Confirm == false || change is not { Needs: Confirmation.Both, Agreed: null })
            {
                var notice = new FlowNotice(
                    Flow.RosterChange,
                    request.Confirm == true,
                    home.Name,
                    "/org/roster-changes"
                )
                {
                    Note = reason,
                };
                draft.Add(notice.Send([change.MadeBy], actor.Member, now));
            }

            return draft.Finish();
        });

    public Task<CommandOutcome> Undo(Actor actor, string id, UndoRosterChange request) =>
        commands.RunFor(actor.Member, request.RequestId, $"undo {id}", async now =>
        {
            if (await Find(id) is not { } change)
            {
                return CommonRefusals.NotFound;
            }

            var entry = (await entries.Get([change.Member]))[change.Member];
            var reason = Texts.Optional(() => request.Reason);
            if (
                (await AuthorizeUndo(actor, change, entry) ?? (reason is null ? RosterChangeRefusals.Reason : null)) is
                { } refusal
            )
            {
                return refusal;
            }

            var draft = new RosterDraft(actor, now);
            if (change.State == RosterChangeState.Waiting)
            {
                var withdrawn = change with
                {
                    State = RosterChangeState.Withdrawn,
                    UndoneBy = actor.Member,
                    Answer = reason,
                };
                draft.Save(change, withdrawn, RollActions.Undo);
            }
            else
            {
                await effects.Undo(draft, change, entry, reason!, RollActions.Undo);
            }

            return draft.Finish();
        });

    Task<IReadOnlyList<Decision>> IAppealable.Against(string member) =>
        database.Query<Decision>(
            $"""
            select {Kind} as kind, c.id, c.node, c.decided_at as at, c.kind as what, c.reason,
                nullif(coalesce(c.decided_by, c.made_by), {RosterAct.Hub.Actor}) as decider
            from roster_change c
            where (c.member = {member} or c.other = {member}) and c.state = 'Done' and c.needs <> 'Both'
                and coalesce(c.decided_by, c.made_by) <> {member}
            """
        );

    async Task<Changes> IAppealable.Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now)
    {
        var change = (await Find(decision.Id))!;
        var draft = new RosterDraft(reviewer, now);
        await effects.Undo(draft, change, (await entries.Get([change.Member]))[change.Member], "", action: null);
        return draft.Finish() is { Refusal: null } undone ? undone.Answer("") : CommonRefusals.AppealUndo;
    }

    /// <summary>Null: the officer may withdraw or undo it.</summary>
    internal async Task<Refusal?> AuthorizeUndo(Actor actor, RosterChange change, RosterEntry entry) =>
        AuthorizeUndo(
            actor,
            change,
            entry,
            await organisation.Node(entry.HasLeft ? change.Node : entry.Person.Node, default)
        );

    /// <param name="home">Where the person stands, or stood before they left.</param>
    internal static Refusal? AuthorizeUndo(Actor actor, RosterChange change, RosterEntry entry, NodeRow? home) =>
        home is null || DataRights.AuthorizeRolls(actor, home.Path) is not null
            ? CommonRefusals.NotFound
            : change.State switch
            {
                // Nobody withdraws what another officer has asked about them.
                RosterChangeState.Waiting => change.Member == actor.Member && change.MadeBy != actor.Member
                    ? RosterChangeRefusals.Confirmer
                    : null,
                RosterChangeState.Done => RosterChangeRules.AuthorizeUndo(actor, change, entry, home),
                _ => RosterChangeRefusals.Settled,
            };

    private async Task Confirm(
        RosterDraft draft,
        RosterChange change,
        RosterChange done,
        Dictionary<string, RosterEntry> people
    )
    {
        var entry = people[change.Member];
        // A duplicate whose account has come into use meanwhile needs its holder's consent.
        var isStale =
            people.Values.Any(static it => it.HasLeft)
            || entry.ValueOf(change.Kind) != change.Was
            || (change is { Kind: RosterChangeKind.Merge, Needs: not Confirmation.Both } && entry.IsInUse);
        if ((isStale ? RosterChangeRefusals.Stale : await effects.Validate(change, entry)) is { } refusal)
        {
            draft.Add(refusal);
            return;
        }

        draft.Save(change, done with { Version = entry.Version }, RollActions.Confirm);
        await effects.Apply(draft, [done], people);
    }

    private Task<RosterChange?> Find(string id) =>
        database.First<RosterChange>($"select * from roster_change where id = {id}");
}
