namespace Modules.Services;

/// <summary>The names are stored; never rename one.</summary>
internal enum ProjectState
{
    Free,
    Running,

    /// <summary>The unit has been asked for progress.</summary>
    Asked,

    /// <summary>A date of a long-running project has passed in silence: the level above decides.</summary>
    Overdue,
    Done,
    Withdrawn,
}

/// <summary>The names are stored; never rename one.</summary>
internal enum ProjectEntryKind
{
    Claimed,
    Progress,
    Asked,
    Overdue,
    Kept,
    Freed,
    Returned,
    Done,
    Withdrawn,
}

internal sealed record ProjectStep(DateOnly Day, [Text(60)] string Title);

/// <param name="Sites">Where it takes place.</param>
/// <param name="Places">For people who want to help; 0: nobody signs up.</param>
/// <param name="Steps">With steps it is a long-running project, which ends with the last one.</param>
internal sealed record ProjectPlan(
    [Text(60)] string Title,
    [Text(4_000, Lines = true)] string About,
    [Text(4_000, Lines = true)] string Sites,
    [Text(4_000, Lines = true)] string Partners,
    int Places,
    ProjectStep[] Steps
);

[method: ExplicitConstructor]
internal sealed record ProjectRow(
    string Id,
    string Node,
    string NodeName,
    string Path,
    string Title,
    string About,
    string Sites,
    string Partners,
    int Places,
    int Taken,
    ProjectState State,
    string? Unit,
    string? UnitName,
    string? UnitPath,
    DateOnly? Step,
    DateTimeOffset? DueAt,
    bool IsLong,
    long Version
)
{
    public static Sql Held => $"('Running', 'Asked', 'Overdue')";

    public bool IsHeld => State is ProjectState.Running or ProjectState.Asked or ProjectState.Overdue;

    public bool IsHeldBy(Actor actor) => IsHeld && Hosts.ActsFor(actor, Unit);

    /// <summary>Whoever could end it takes that back.</summary>
    public bool MayReopen(Actor actor) =>
        State == ProjectState.Done
            ? Hosts.ActsFor(actor, Unit)
            : State == ProjectState.Withdrawn && Hosts.Organises(actor, Path);

    /// <summary>Who offered the project, or stands above the unit; never the unit's own officers.</summary>
    public bool IsAbove(Actor actor) =>
        !Hosts.ActsFor(actor, Unit)
        && (Hosts.Organises(actor, Path) || (UnitPath is not null && Hosts.Organises(actor, UnitPath)));

    /// <summary>Every change is a line of the project's log, numbered by the version that it makes.</summary>
    public Changes Becomes(
        ProjectState state,
        ProjectEntryKind kind,
        string text,
        DateTimeOffset now,
        DateTimeOffset? due = null,
        DateOnly? step = null
    ) =>
        new Changes()
            .Must(
                $"""
                update project set state = {state},
                    unit = {(state is ProjectState.Free or ProjectState.Withdrawn ? null : Unit)}, due_at = {due},
                    step = {step}, version = version + 1
                where id = {Id} and version = {Version}
                """
            )
            .Must(
                $"insert into project_entry (project, seq, kind, unit, text, at) values ({Id}, {Version + 1}, {kind}, {Unit}, {text}, {now})"
            )
            .NotifyOpenPages(ActivityNotices.Project, Id)
            .NotifyWorklist(Unit ?? Node);
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class ProjectActions
{
    public const string Claim = "project.claim";
    public const string Decide = "project.decide";
    public const string Look = "project.look";
    public const string Offer = "project.offer";
    public const string Report = "project.report";
    public const string Return = "project.return";
    public const string Withdraw = "project.withdraw";
    public const string Correct = "project.correct";
    public const string Reopen = "project.reopen";
}
