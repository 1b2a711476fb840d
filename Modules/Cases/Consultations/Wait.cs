namespace Modules.Cases;

/// <summary>How far a member's wait has come. The names are stored; never rename one.</summary>
internal enum WaitStage
{
    Begun,

    /// <summary>The desk has been alerted, or outside its hours the duty officer.</summary>
    DeskTold,

    /// <summary>The secretary and the deputies have been.</summary>
    LeadersTold,

    /// <summary>The limit has passed, and the member is asked what to do.</summary>
    Overdue,

    /// <summary>The member has chosen.</summary>
    Chosen,
}

/// <summary>
/// The clock of a consultation, in real hours. Its steps are thirds of the limit: 8, 16 and 24 hours, unless that was
/// changed.
/// </summary>
internal sealed class Wait(ConsultationThread thread, TimeSpan limit)
{
    private Consultation It => thread.Row;

    /// <summary>When it acts next; null: nobody waits, or everything has been done.</summary>
    public DateTimeOffset? WakesAt => new[] { ReturnsAt, NextStageAt }.Min();

    /// <summary>
    /// Taking a question does not answer it, and handing it over starts only this one of the clocks anew.
    /// </summary>
    private DateTimeOffset? ReturnsAt =>
        It.Officer is null ? null : (It.TakenAt > It.WaitingSince ? It.TakenAt : It.WaitingSince) + (limit / 3);

    private DateTimeOffset? NextStageAt =>
        It.Stage switch
        {
            WaitStage.Begun => It.WaitingSince,
            WaitStage.DeskTold => It.WaitingSince + (limit * 2 / 3),
            WaitStage.LeadersTold => It.WaitingSince + limit,
            _ => null,
        };

    /// <summary>Does everything that is due.</summary>
    /// <param name="desk">Without the member, the secretary first.</param>
    /// <param name="onDuty">Who alone is alerted first, where the wait began outside desk hours.</param>
    public void Tick(DeskOfficer[] desk, string? onDuty, DateTimeOffset now)
    {
        if (ReturnsAt <= now)
        {
            thread.Note(ConsultationEntryKind.Returned, now, It.Officer!, It.OfficerName!);
            thread.Change(
                It with
                {
                    State = ConsultationState.Waiting,
                    Officer = null,
                    OfficerName = null,
                    TakenAt = null,
                }
            );
        }

        while (NextStageAt is { } at && at <= now)
        {
            foreach (var member in Alerted(desk, onDuty))
            {
                thread.Alert(member, at);
            }

            thread.Change(It with { Stage = It.Stage + 1 });
        }
    }

    private IEnumerable<string> Alerted(DeskOfficer[] desk, string? onDuty) =>
        It.Stage switch
        {
            WaitStage.Begun when onDuty is not null => [onDuty],
            WaitStage.Begun => Those(desk, it => it.Member == It.Officer),
            WaitStage.DeskTold => Those(desk, static it => it.Role is Role.Secretary or Role.Deputy),
            _ => [It.Member],
        };

    /// <summary>The whole desk, where it has none of those.</summary>
    private static IEnumerable<string> Those(DeskOfficer[] desk, Predicate<DeskOfficer> are) =>
        (Array.FindAll(desk, are) is [_, ..] found ? found : desk).Select(static it => it.Member);
}
