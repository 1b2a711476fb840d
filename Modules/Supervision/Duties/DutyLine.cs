namespace Modules.Supervision;

/// <summary>The names are stored; never rename one.</summary>
public enum DutyState
{
    Open,

    /// <summary>Never stored: it is read from the gatherings that are still to come.</summary>
    Planned,
    ToSign,
    Done,
    Missed,
    NotOwed,

    /// <summary>未计量: the hub does not hold it.</summary>
    Unmeasured,

    /// <summary>未记录: the hub has not seen its whole period or its dues, and nothing shows it as done. It is owed, and never late.</summary>
    Unrecorded,
}

/// <summary>One duty of one organisation in one period.</summary>
/// <param name="Duty">One of <see cref="DutyIds"/>, or the id of one that was added.</param>
/// <param name="Have">
/// So many of <paramref name="Needs"/> groups, members or activists. Both are 0 where nothing is counted.
/// </param>
/// <param name="Proof">The id of the gathering, evaluation, election or bulletin that does it.</param>
/// <param name="At">When that took place.</param>
[method: ExplicitConstructor]
internal sealed record DutyLine(
    string Node,
    DateTimeOffset EndsAt,
    string Duty,
    string Period,
    DutyState State,
    int Have,
    int Needs,
    string? Proof,
    DateTimeOffset? At
)
{
    internal bool IsUnrecorded => State == DutyState.Unrecorded;

    public bool IsOwed => State is not (DutyState.NotOwed or DutyState.Unmeasured);
}

/// <summary>What a gathering that is over means for one organisation.</summary>
/// <param name="Host">The node that held it: this one, one of its groups, a level above or a club.</param>
/// <param name="Duties">What it does once it is signed, with spaces between.</param>
[method: ExplicitConstructor]
internal sealed record HeldGathering(
    string Gathering,
    string Node,
    string Host,
    GatheringType Kind,
    DateTimeOffset OpenedAt,
    DateTimeOffset ClosedAt,
    bool Signed,
    bool Valid,
    string Duties,
    int Expected,
    int Present,
    bool Tallied
)
{
    /// <summary>Only if it is for the year before that of its date.</summary>
    public int? ForYear { get; init; }

    public bool Serves(string duty) => Duties.Split(' ').Contains(duty);

    /// <summary>A duty that looks back on a year goes by the year that the gathering is for, and any other by its date.</summary>
    public bool Does(string duty, Period period, HubCalendar calendar) =>
        Serves(duty)
        && period.Holds(CountedYear.Day(Serving.LooksBack(duty) ? ForYear : null, calendar.DateOf(OpenedAt)));
}
