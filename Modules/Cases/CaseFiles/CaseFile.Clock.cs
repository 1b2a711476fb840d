namespace Modules.Cases;

/// <summary>
/// The clocks of a case. Deadlines are stored and only ever moved later, so no change of the calendar shortens one.
/// </summary>
public sealed partial class CaseFile
{
    /// <summary>Working days for which a case may pause, all pauses together.</summary>
    public const int MaxPaused = 10;

    /// <summary>Working days after an answer until silence closes the case.</summary>
    public const int SilentDays = 10;

    /// <summary>What the desk has to meet next; null: it owes nothing.</summary>
    public DateTimeOffset? Deadline =>
        !Row.IsRunning ? null
        : Row is { State: CaseState.Filed, AcceptBy: { } first } && first < Row.DueAt ? first
        : Row.DueAt;

    /// <summary>The filer was asked something while there was time, and the pauses are not used up.</summary>
    public bool IsPaused => Row.AskedAt is not null;

    public bool IsLate => !IsPaused && Deadline <= Now;

    /// <summary>Until when the filer can take it up a level directly; null: they cannot.</summary>
    public DateTimeOffset? RaiseBy =>
        Terms.RaiseWithin is { } limit
        && !Row.Raised
        && !Row.IsRunning
        && Row.Ending is not (CaseEnding.Solved or CaseEnding.Withdrawn)
        && (Row.AnsweredAt ?? Row.ClosedAt) is { } decided
            ? _days.EndOf(decided, limit)
            : null;

    /// <summary>When the clock acts next. Acting changes what this follows from, so it acts once.</summary>
    internal DateTimeOffset? WakesAt =>
        Row.AskedAt is { } requested ? _days.EndOf(requested, MaxPaused - Row.PausedDays)
        : Row.IsRunning ? (Row.LateAt is null ? Deadline : null)
        : Row.ClosesAt;

    /// <summary>Its time has run out, and the clock's next step closes it.</summary>
    internal bool HasRunOut => WakesAt <= Now && !IsPaused && (!Row.IsRunning || Terms.Lapses);

    /// <summary>Moves the deadline for the answer. Whether and how often is the kind's to say.</summary>
    public void Extend(Limit extension, string reason = "")
    {
        Row = Row with { DueAt = _days.Later(Row.DueAt, extension) };
        Add(CaseStep.Extend, reason, word: $"{extension.Count}");
    }

    /// <summary>What was owed so far is done, and the case runs on to a new deadline.</summary>
    public void RunUntil(DateTimeOffset due) =>
        Row = Row with { State = CaseState.Accepted, DueAt = due, LateAt = null, AnsweredAt = null, ClosesAt = null };

    /// <summary>Does the next thing that is due; null: nothing is.</summary>
    internal CaseStep? Tick()
    {
        if (WakesAt is not { } due || due > Now)
        {
            return null;
        }

        if (IsPaused)
        {
            Resume();
            Add(CaseStep.Resume);
        }
        else if (Row.IsRunning && !Terms.Lapses)
        {
            var line = LineAbove();
            Row = Row with { LateAt = Now, Above = Array.Find(line, node => DeskAt(node).Any()) ?? line[^1] };
            Add(CaseStep.Late, word: NameOf(Row.Above));
        }
        else
        {
            Close(Row.IsRunning ? CaseEnding.Lapsed : CaseEnding.Silent);
        }

        return _entries[^1].Step;
    }

    private void Pause() => Row = IsLate || Row.PausedDays >= MaxPaused ? Row : Row with { AskedAt = Now };

    /// <summary>Every deadline moves by the pause, in the days that it counts itself.</summary>
    private void Resume()
    {
        if (Row.AskedAt is not { } requested)
        {
            return;
        }

        var until = Now < WakesAt ? Now : WakesAt!.Value.AddTicks(-1);
        var working = Limit.WorkingDays(_days.Between(requested, until));
        var calendar = Limit.CalendarDays(
            _days.Calendar.DateOf(until).DayNumber - _days.Calendar.DateOf(requested).DayNumber
        );
        Row = Row with
        {
            AskedAt = null,
            PausedDays = Row.PausedDays + working.Count,
            AcceptBy = Row.AcceptBy is { } first ? _days.Later(first, working) : null,
            DueAt = _days.Later(Row.DueAt, Row.LimitUnit == LimitUnit.WorkingDays ? working : calendar),
        };
        foreach (var party in _parties.FindAll(it => it.IsAwaited && it.DueAt > requested))
        {
            Join(party with { DueAt = _days.Later(party.DueAt!.Value, working) });
        }
    }

    /// <summary>Gives the case its whole time, from now.</summary>
    private void Start(CaseState state) =>
        Row = Row with
        {
            State = state,
            AcceptBy = Terms.AcceptWithin is { } limit ? _days.EndOf(Now, limit) : null,
            DueAt = _days.EndOf(Now, new Limit(Row.LimitCount, Row.LimitUnit)),
            Ending = null,
            LateAt = null,
            AnsweredAt = null,
            ClosesAt = null,
            ClosedAt = null,
        };
}
