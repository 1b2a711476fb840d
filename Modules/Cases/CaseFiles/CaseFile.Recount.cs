namespace Modules.Cases;

/// <summary>
/// Holidays that are entered later move a case's deadlines. The thread tells when each clock began and paused.
/// </summary>
public sealed partial class CaseFile
{
    /// <summary>Its next date counts working days in a year whose holidays are still to be entered.</summary>
    public bool IsProvisional =>
        WakesAt is { } next
        && _days.IsProvisional(next)
        && (next != Row.DueAt || Row.LimitUnit == LimitUnit.WorkingDays);

    /// <param name="partDays">The working days that a part of this case has.</param>
    internal void Recount(int partDays)
    {
        if (Row is { ClosesAt: { } closes, AnsweredAt: { } answered })
        {
            Row = Row with { ClosesAt = _days.Recount(closes, answered, SilentDays) };
        }

        var start = _entries.FindLast(static it => it.Step is CaseStep.File or CaseStep.Unsolved or CaseStep.Raise);
        if (!Row.IsRunning || start is null)
        {
            return;
        }

        if (Row.AcceptBy is { } acceptBy && Terms.AcceptWithin is { Unit: LimitUnit.WorkingDays } within)
        {
            Row = Row with { AcceptBy = Recounted(acceptBy, start, within.Count) };
        }

        // A day that was promised is a date, not a count.
        if (Row.LimitUnit == LimitUnit.WorkingDays && !Noted(Promised).Any(it => it.Seq > start.Seq))
        {
            Row = Row with { DueAt = Recounted(Row.DueAt, start, Row.LimitCount) };
        }

        if (Row != Stored.Row && Deadline > Now)
        {
            Row = Row with { LateAt = null };
        }

        foreach (var party in _parties.FindAll(static it => it.IsAwaited))
        {
            if (_entries.FindLast(it => it.Step == CaseStep.Assign && it.Word == party.Side) is { } assigned)
            {
                Join(party with { DueAt = Recounted(party.DueAt!.Value, assigned, partDays) });
            }
        }
    }

    private DateTimeOffset Recounted(DateTimeOffset deadline, CaseEntry start, int days)
    {
        var paused = 0;
        DateTimeOffset? requested = null;
        foreach (var entry in _entries.Where(it => it.Seq > start.Seq))
        {
            if (entry.Step == CaseStep.Ask && entry.At < deadline)
            {
                requested ??= entry.At;
            }
            else if (requested is { } since && EndsPause(entry))
            {
                paused += _days.Between(since, entry.At);
                requested = null;
            }
        }

        return _days.Recount(deadline, start.At, days + Math.Min(paused, Row.PausedDays));
    }

    private bool EndsPause(CaseEntry entry) =>
        entry.Step is CaseStep.Resume or CaseStep.Answer
        || (entry is { Step: CaseStep.Write, Side: { } side } && Party(side)?.Role == PartyRole.Owner);
}
