using System.Text.Json.Serialization;

namespace Modules.Supervision;

/// <summary>What a finding waits for. The names are stored; never rename one.</summary>
internal enum FindingState
{
    /// <summary>The branch's cause, step and date.</summary>
    Planning,

    /// <summary>The auditor's answer to that plan.</summary>
    Agreeing,
    Doing,
    Reauditing,

    /// <summary>The level above, after two re-audits have failed.</summary>
    Deciding,
    Closed,
}

/// <summary>The names are stored; never rename one.</summary>
internal enum FindingStep
{
    Plan,
    AskReaudit,
    Dispute,
    Agree,
    Return,
    Pass,
    Fail,

    /// <summary>The level above on a dispute: the finding is withdrawn, or it stands.</summary>
    Withdraw,
    Sustain,

    /// <summary>The level above after two failures. Taking a star also begins another round.</summary>
    Close,
    Repeat,
    TakeStar,
}

/// <summary>The sides of an audit. Somebody may be on none, or on more than one.</summary>
[Flags]
internal enum AuditSides
{
    None = 0,

    /// <summary>Acts for the organisation.</summary>
    Branch = 1,
    Auditor = 2,
    Above = 4,

    /// <summary>Belongs to it, and so judges nothing about it.</summary>
    Inside = 8,
}

/// <summary>Takes the next step on a finding.</summary>
/// <param name="Text">Needed for every step but agreeing; in a plan, the step that the branch will take.</param>
/// <param name="Cause">Of a plan, with its <paramref name="Day"/>.</param>
internal sealed record StepFinding(
    string? RequestId,
    long Version,
    FindingStep? Step,
    [Optional, Text(500, Lines = true)] string? Text,
    [Optional, Text(500, Lines = true)] string? Cause,
    [Optional] DateOnly? Day
);

/// <summary>Something that an audit found wrong.</summary>
/// <param name="DisputedAt">While this is set, the clock stands still.</param>
/// <param name="Failures">How many re-audits it has failed.</param>
[method: ExplicitConstructor]
internal sealed record Finding(
    string Id,
    string Audit,
    [property: JsonIgnore] string Node,
    bool Major,
    string Text,
    DateTimeOffset At,
    long Version,
    FindingState State,
    DateTimeOffset Since,
    DateTimeOffset DueAt,
    DateTimeOffset? DisputableUntil,
    DateTimeOffset? DisputedAt,
    DateOnly? PlannedFor,
    int Failures,
    DateTimeOffset? ClosedAt
);

/// <summary>The way of a finding (ISO 9001, 10.2): pure.</summary>
internal sealed class FindingRules(WorkingDays workingDays) : IFeature
{
    internal const int PlanDays = 10;
    internal const int ReauditDays = 20;
    internal const int DisputeDays = 5;

    /// <summary>For answering a plan or a dispute, and for the last decision.</summary>
    internal const int AnswerDays = 5;
    private const int Rounds = 2;

    public Finding Raise(string id, string audit, string node, bool major, string text, DateTimeOffset now) =>
        new(
            id,
            audit,
            node,
            major,
            text,
            now,
            0,
            FindingState.Planning,
            now,
            workingDays.EndOf(now, PlanDays),
            workingDays.EndOf(now, DisputeDays),
            null,
            null,
            0,
            null
        );

    /// <summary>Once the agreed day is over, the re-audit is due whether or not the branch has asked for it.</summary>
    public Finding At(Finding it, DateTimeOffset now) =>
        it is { State: FindingState.Doing, DisputedAt: null } && it.DueAt <= now
            ? it with
            {
                State = FindingState.Reauditing,
                Since = it.DueAt,
                DueAt = workingDays.EndOf(it.DueAt.AddMilliseconds(-1), ReauditDays),
            }
            : it;

    /// <summary>Whose turn it is, and until when.</summary>
    public (AuditSides Side, DateTimeOffset Due) Turn(Finding it) =>
        it switch
        {
            { DisputedAt: { } at } => (AuditSides.Above, workingDays.EndOf(at, AnswerDays)),
            { State: FindingState.Planning or FindingState.Doing } => (AuditSides.Branch, it.DueAt),
            { State: FindingState.Agreeing or FindingState.Reauditing } => (AuditSides.Auditor, it.DueAt),
            _ => (it.State == FindingState.Deciding ? AuditSides.Above : AuditSides.None, it.DueAt),
        };

    public static Refusal? Validate(Finding it, FindingStep step, AuditSides sides, DateTimeOffset now)
    {
        var (side, fits) = step switch
        {
            FindingStep.Plan => (AuditSides.Branch, it.State == FindingState.Planning),
            FindingStep.AskReaudit => (AuditSides.Branch, it.State == FindingState.Doing),
            FindingStep.Dispute => (AuditSides.Branch, it.State != FindingState.Closed),
            FindingStep.Agree or FindingStep.Return => (AuditSides.Auditor, it.State == FindingState.Agreeing),
            FindingStep.Pass or FindingStep.Fail => (AuditSides.Auditor, it.State == FindingState.Reauditing),
            FindingStep.Withdraw or FindingStep.Sustain => (AuditSides.Above, it.State != FindingState.Closed),
            _ => (AuditSides.Above, it.State == FindingState.Deciding),
        };
        var onDispute = step is FindingStep.Withdraw or FindingStep.Sustain;
        return side != AuditSides.Branch && sides.HasFlag(AuditSides.Inside) ? AssessmentRefusals.FindingOwn
            : !sides.HasFlag(side) || (onDispute && sides.HasFlag(AuditSides.Auditor)) ? AssessmentRefusals.FindingParty
            : !fits || onDispute != it.DisputedAt.HasValue ? AssessmentRefusals.FindingStage
            : step == FindingStep.Dispute && !(now < it.DisputableUntil) ? AssessmentRefusals.FindingDispute
            : step == FindingStep.TakeStar && !it.Major ? AssessmentRefusals.StarLoss
            : null;
    }

    public Finding Take(Finding it, FindingStep step, DateOnly? day, DateTimeOffset now)
    {
        var next = it with { Version = it.Version + 1 };
        var failed = next with { Failures = it.Failures + 1, DisputableUntil = workingDays.EndOf(now, DisputeDays) };
        return step switch
        {
            FindingStep.Plan => Enter(next with { PlannedFor = day }, FindingState.Agreeing, AnswerDays),
            FindingStep.Agree => next with
            {
                State = FindingState.Doing,
                Since = now,
                DueAt = new[] { EndOf(it.PlannedFor!.Value), now }.Max(),
            },
            FindingStep.AskReaudit => Enter(next, FindingState.Reauditing, ReauditDays),
            FindingStep.Fail => failed.Failures < Rounds
                ? Enter(failed, FindingState.Planning, PlanDays)
                : Enter(failed, FindingState.Deciding, AnswerDays),
            FindingStep.Return or FindingStep.Repeat or FindingStep.TakeStar => Enter(
                next,
                FindingState.Planning,
                PlanDays
            ),
            FindingStep.Dispute => next with { DisputedAt = now, DisputableUntil = null },
            FindingStep.Sustain => next with { DisputedAt = null, DueAt = Resumed(it, now) },
            _ => next with
            {
                State = FindingState.Closed,
                Since = now,
                ClosedAt = now,
                DisputedAt = null,
                DisputableUntil = null,
            },
        };

        Finding Enter(Finding finding, FindingState state, int days) =>
            finding with
            {
                State = state,
                Since = now,
                DueAt = workingDays.EndOf(now, days),
            };
    }

    /// <summary>Back to before the step that closed it, with the whole time for that stage and for a dispute.</summary>
    public Finding Reopen(Finding it, FindingStep closing, DateTimeOffset now)
    {
        var (state, days) = closing switch
        {
            FindingStep.Pass => (FindingState.Reauditing, ReauditDays),
            FindingStep.Close => (FindingState.Deciding, AnswerDays),
            _ => (FindingState.Planning, PlanDays),
        };
        return it with
        {
            Version = it.Version + 1,
            State = state,
            Since = now,
            DueAt = workingDays.EndOf(now, days),
            DisputableUntil = workingDays.EndOf(now, DisputeDays),
            ClosedAt = null,
        };
    }

    private DateTimeOffset EndOf(DateOnly day) => workingDays.Calendar.At(day.AddDays(1), TimeOnly.MinValue);

    /// <summary>The deadline moves by the working days that the dispute took.</summary>
    private DateTimeOffset Resumed(Finding it, DateTimeOffset now)
    {
        var (from, to) = (workingDays.Calendar.DateOf(it.DisputedAt!.Value), workingDays.Calendar.DateOf(now));
        var stopped = Enumerable
            .Range(1, Math.Max(0, to.DayNumber - from.DayNumber))
            .Count(days => workingDays.IsWorking(from.AddDays(days)));
        return stopped == 0 ? it.DueAt : workingDays.EndOf(it.DueAt.AddMilliseconds(-1), stopped);
    }
}
