namespace Modules.Cases;

/// <summary>What became of the decision while it was appealed against. The names are stored; never rename one.</summary>
internal enum DecisionState
{
    Holds,
    Suspended,
    Annulled,
}

/// <summary>A row of <c>case_appeal</c>.</summary>
[method: ExplicitConstructor]
internal sealed record AppealRow(
    string File,
    string Member,
    DecisionKind Kind,
    string DecisionId,
    string Node,
    DateTimeOffset At,
    string What,
    string Reason,
    string? Decider,
    string BodyName,
    string? Explainer,
    DecisionState State
)
{
    public Decision Decision => new(Kind, DecisionId, Node, At, What, Reason, Decider);
}

/// <summary>申诉 as a kind of case: the decider explains, and the decision follows the outcome.</summary>
internal sealed class AppealKind(
    HubDatabase database,
    IOrganisationStore organisation,
    IEnumerable<IAppealable> features
) : IFeature, ICaseKind
{
    public const string Annulled = "annulled";
    internal const string Decider = "decider";
    internal static readonly Limit FirstSteps = Limit.WorkingDays(5);

    public CaseKind Kind => CaseKind.Appeal;

    public CaseTerms Terms { get; } =
        new(Rights.CommitteeRoles)
        {
            First = Rights.Inspects,
            BarsLater = true,
            AcceptWithin = FirstSteps,
            RaiseWithin = Limit.CalendarDays(30),
            Outcomes = ["upheld", "changed", Annulled, "sentBack"],
        };

    public async Task<Changes> After(CaseStep taken, CaseFile file)
    {
        switch (taken)
        {
            // Until now the decider has known nothing of the appeal.
            case CaseStep.Accept
                when await organisation.Actor((await Find(file.Id))!.Explainer ?? "", default) is { } decider:
                file.Assign(
                    new CaseParty(Decider, PartyRole.Party, decider.Name) { Member = decider.Member },
                    FirstSteps
                );
                return new Changes();
            // It counts as an explanation only if the filer can reply to it.
            case CaseStep.Write
                when file.Me is { Side: Decider, IsAwaited: true } && file.Entries[^1].Readers == Readers.All:
                file.Settle(Decider, "explained");
                return new Changes();
            case CaseStep.Answer:
                return await Move(
                    file,
                    file.Answers[^1].Outcome == Annulled ? DecisionState.Annulled : DecisionState.Holds
                );
            case CaseStep.Withdraw:
                return (await Move(file, DecisionState.Holds)).Then(
                    new Changes().Must($"update case_appeal set decision_key = null where file = {file.Id}")
                );
            case CaseStep.Decline or CaseStep.Solved when (await Find(file.Id))!.State == DecisionState.Suspended:
                return await Move(file, DecisionState.Holds);
            default:
                return new Changes();
        }
    }

    /// <summary>True for a decision that the hub can lift and bring back, and for one that was made outside it.</summary>
    internal bool CanSuspend(AppealRow appeal, DateTimeOffset now) =>
        appeal.Kind != DecisionKind.Participation
        && (
            features.FirstOrDefault(it => it.Kind == appeal.Kind) is not { } feature
            || feature.Redo(appeal.Decision, appeal.Member, now) is not null
        );

    internal Task<AppealRow?> Find(string id, CancellationToken cancellation = default) =>
        database.First<AppealRow>(
            $"""
            select file, member, kind, decision_id, node, at, what, reason, decider, body_name, explainer, state
                from case_appeal where file = {id}
            """,
            cancellation
        );

    /// <summary>
    /// Brings the decision into this state, in the hub too where it was made here. An annulled one never comes back.
    /// </summary>
    internal async Task<Changes> Move(CaseFile file, DecisionState next)
    {
        var appeal = (await Find(file.Id))!;
        if (appeal.State == next)
        {
            return new Changes();
        }

        if (appeal.State == DecisionState.Annulled)
        {
            return AppealRefusals.Annulled;
        }

        var changes = new Changes().Must($"update case_appeal set state = {next} where file = {file.Id}");
        if (features.FirstOrDefault(it => it.Kind == appeal.Kind) is not { } feature)
        {
            return changes;
        }

        var redo = feature.Redo(appeal.Decision, appeal.Member, file.Now);
        if (next == DecisionState.Holds)
        {
            return redo is null ? changes : changes.Then(redo);
        }

        // One that its maker has taken back meanwhile, or that was undone when it was suspended, no longer stands.
        return
            (next == DecisionState.Annulled || redo is not null)
            && (await feature.Against(appeal.Member)).Any(it => it.Key == appeal.Decision.Key)
            ? changes.Then(
                await feature.Undo(
                    appeal.Decision,
                    (await organisation.Actor(appeal.Member, default))!,
                    file.By.Actor!,
                    file.Now
                )
            )
            : changes;
    }
}
