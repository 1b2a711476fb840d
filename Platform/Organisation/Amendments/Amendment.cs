using System.Text.Json.Serialization;

namespace Platform.Organisation;

/// <summary>What was corrected or taken back. The names are stored; never rename one.</summary>
public enum AmendmentKind
{
    Assessment,
    AuditReport,
    FindingWithdrawn,
    FindingReopened,
    Star,
    ReportAnswer,
    ContractAnswer,
    GoalAgreement,
    GoalMark,
    TestScore,
    CandidateDecision,
    Talk,
    Review,
    MissedReason,
    MeasureText,
    MeasureReopened,
    NotedDecision,
    Excuse,
    KeptLeaver,
    ProjectText,
    ProjectReopened,
    Outreach,
    Leave,
    Attendance,
    BackfillDeclined,
    BackfillAgreed,
    BackfillWithdrawn,
    Term,
    MeetingVoided,
    MeetingRestored,
    ClassCancelled,
    ClassRestored,
    ActivityCancelled,
    ActivityRestored,
    Award,
    AwardWithdrawn,
    SelectionReopened,
    TopicTitle,
    Branch,
    BranchUndone,
    RectificationCorrected,
    RectificationReopened,
    RectificationWithdrawn,
    PastEntered,
    PastCorrected,
    PastWithdrawn,
}

/// <summary>Takes back a step. Whoever reads the step also reads the reason.</summary>
public sealed record TakeStepBack(
    string? RequestId,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason
);

/// <summary>A correction, as it is listed beside what it corrects.</summary>
/// <param name="Was">The text that stood there before; may be empty.</param>
/// <param name="Word">The value that stood there before, such as <c>Reached</c>; may be empty.</param>
[method: ExplicitConstructor]
public sealed record Amendment(
    AmendmentKind Kind,
    [property: JsonIgnore] string Subject,
    string What,
    [property: NamesInText("WasMember")] string Was,
    string Word,
    string Reason,
    string ByName,
    DateTimeOffset At
)
{
    /// <summary>Whom <see cref="Was"/> names, where that was stored.</summary>
    [JsonIgnore]
    public string? WasMember { get; init; }

    /// <summary>The second officer, where it needed one.</summary>
    public string? ConfirmedByName { get; init; }

    /// <summary>When a later line took it back.</summary>
    public DateTimeOffset? TakenBackAt { get; init; }
}
