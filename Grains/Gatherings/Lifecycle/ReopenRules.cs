namespace Grains.Gatherings;

/// <summary>Decides who may reopen a meeting that has ended, and until when.</summary>
public static class ReopenRules
{
    public static readonly TimeSpan ReopenWindow = TimeSpan.FromMinutes(30);

    /// <summary>Returns null if the actor may reopen the meeting now, or else the refusal.</summary>
    /// <param name="isEnteredLate">Whether the meeting was held without Hub and recorded afterwards.</param>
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
            // The refusal says that only a meeting which was held in Hub, and has ended, can be reopened.
            _ when terms.State != GatheringState.Closed || isEnteredLate => ReopenRefusals.NotEnded,
            _ => now > Until(terms) ? ReopenRefusals.TooLate : null,
        };

    /// <summary>
    /// Returns the deadline for reopening, by the system clock. A meeting keeps its own time, which does not jump if
    /// somebody sets the server's clock. ClosedAt is in that time, and ClockSet is the offset to the system clock.
    /// </summary>
    public static DateTimeOffset? Until(GatheringTerms terms) => terms.ClosedAt + terms.ClockSet + ReopenWindow;
}
