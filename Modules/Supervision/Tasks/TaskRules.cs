namespace Modules.Supervision;

internal static class TaskRules
{
    /// <summary>
    /// A measure that a fact has done can still be dropped: its proof may have been chosen by mistake.
    /// </summary>
    /// <param name="shown">Its state with the facts counted.</param>
    public static Refusal? Validate(Actor actor, Measure it, MeasureState shown, MeasureStep step, Holders held) =>
        Validate(actor, step == MeasureStep.Drop ? it : it with { State = shown }, step, held);

    public static Refusal? Validate(Actor actor, Measure it, MeasureStep step, Holders held) =>
        step switch
        {
            MeasureStep.HandIn => !held.Holds(actor, it.Path, it.Role) ? TaskRefusals.OwnerOnly
            : it is { State: MeasureState.Open, Proof: ProofKind.Account } ? null
            : TaskRefusals.Stage,
            MeasureStep.Accept or MeasureStep.Return => Flow.Task.Check(actor, officer =>
                AuthorizeAccount(officer, it, held)
            ),
            _ => !held.Holds(actor, it.BookPath, it.BookRole) ? TaskRefusals.IssuerOnly
            : it.State == MeasureState.Open ? null
            : TaskRefusals.Stage,
        };

    private static Refusal? AuthorizeAccount(Actor actor, Measure it, Holders held) =>
        Approval.Bars(actor, it.HandedInBy) ? TaskRefusals.OwnAccount
        : !held.Holds(actor, it.BookPath, it.BookRole) && !StandsIn(actor, it, held) ? TaskRefusals.IssuerOnly
        : it.State == MeasureState.HandedIn ? null
        : TaskRefusals.Stage;

    /// <summary>The issuer's own account is for the others who keep the files there or above.</summary>
    private static bool StandsIn(Actor actor, Measure it, Holders held) =>
        held.At(it.BookPath, it.BookRole).Contains(it.HandedInBy)
        && Rights.AuthorizePersonnel(actor, it.BookPath) is null;
}
