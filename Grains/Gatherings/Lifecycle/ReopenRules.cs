namespace Grains.Gatherings;

/// <summary>Who may reopen a meeting, and until when.</summary>
public static class ReopenRules
{
    public static readonly TimeSpan Within = TimeSpan.FromMinutes(30);

    public static Refusal? Validate(
        Actor actor,
        GatheringInfo info,
        GatheringTerms terms,
        bool isEnteredLate,
        DateTimeOffset now
    ) =>
        terms switch
        {
            _ when !PlanRules.MayLead(info, actor) => RightRefusals.OfficerOnly,
            { Voided: true } => VoidRefusals.IsVoid,
            { State: GatheringState.Signed } => ReopenRefusals.Signed,
            _ when terms.State != GatheringState.Closed || isEnteredLate => ReopenRefusals.NotEnded,
            _ => now > Until(terms) ? ReopenRefusals.TooLate : null,
        };

    /// <summary>By the clock on the wall.</summary>
    public static DateTimeOffset? Until(GatheringTerms terms) => terms.ClosedAt + terms.ClockSet + Within;
}
