using System.Text.Json.Serialization;

namespace Modules.Supervision;

/// <summary>A role at a node, whoever holds it.</summary>
internal sealed record TaskPost(string Node, Role Role);

/// <summary>The names are stored; never rename one.</summary>
internal enum MeasureState
{
    Open,

    /// <summary>The owner's account waits for the issuer.</summary>
    HandedIn,
    Done,
    Dropped,
}

/// <summary>The names are stored; never rename one.</summary>
internal enum MeasureStep
{
    HandIn,
    Accept,
    Return,
    Move,
    Drop,
}

/// <summary>The reminders, in their order. The names are stored; never rename one.</summary>
internal enum TaskReminder
{
    None,
    Soon,
    Overdue,
    Above,
}

/// <summary>Begins a task book. The post by which the officer keeps the node's files becomes its issuer.</summary>
internal sealed record OpenTaskBook(string? RequestId, [Text(500)] string? Title);

internal sealed record MeasurePlan(
    [Text(500)] string? Area,
    [Text(500)] string? Task,
    [Text(500)] string? Title,
    TaskPost? Lead,
    TaskPost[]? Support,
    DateOnly? Deadline,
    ProofPlan? Proof
);

/// <summary>Adds measures, all or none. One that the book has already is left out.</summary>
internal sealed record AddMeasures(string? RequestId, MeasurePlan[]? Measures);

/// <param name="Text">The account, or the reason. Accepting needs none.</param>
/// <param name="Day">The new deadline of a move.</param>
internal sealed record StepMeasure(
    string? RequestId,
    long Version,
    MeasureStep? Step,
    [Optional, Text(500, Lines = true)] string? Text,
    [Optional] DateOnly? Day
);

[method: ExplicitConstructor]
internal sealed record TaskBook(
    string Id,
    string Node,
    string NodeName,
    [property: JsonIgnore] string Path,
    Role Role,
    string Title,
    DateTimeOffset At
);

/// <summary>A row of <c>task_measure</c>, with where its lead and its issuer stand.</summary>
[method: ExplicitConstructor]
internal sealed record Measure(
    string Id,
    string Book,
    string Area,
    string Task,
    string Title,
    string Node,
    string NodeName,
    string Path,
    Role Role,
    DateOnly Deadline,
    ProofKind Proof,
    string Subject,
    int Origin,
    int Target,
    DateTimeOffset At,
    long Version,
    MeasureState State,
    TaskReminder Reminded,
    DateTimeOffset? RemindAt,
    string BookNode,
    string BookPath,
    Role BookRole,
    string? HandedInBy,
    DateTimeOffset? HandedInAt
)
{
    public Proof ToProve => new(Proof, Subject, Origin, Target);
}

/// <param name="Day">Of a move: the deadline as it was before.</param>
[method: ExplicitConstructor]
internal sealed record MeasureEntry(
    [property: JsonIgnore] string Measure,
    MeasureStep Step,
    string Text,
    DateOnly? Day,
    string ByName,
    DateTimeOffset At
);

/// <summary>A post with the names of those who hold it, or who act for it while it is vacant.</summary>
/// <param name="Vacant">The holders only stand in.</param>
internal sealed record MeasurePost(string Node, string NodeName, Role Role, string[] Holders, bool Vacant);

/// <param name="State">Done also where the facts prove it.</param>
/// <param name="Share">How far it has come, in thousandths.</param>
/// <param name="IsMine">The reader owns it.</param>
/// <param name="Steps">What the reader can do.</param>
internal sealed record MeasureView(
    string Id,
    string Area,
    string Task,
    string Title,
    MeasurePost Lead,
    MeasurePost[] Support,
    DateOnly Deadline,
    bool Overdue,
    Evidence Evidence,
    long Version,
    MeasureState State,
    int Share,
    bool IsMine,
    MeasureStep[] Steps,
    MeasureEntry[] History
)
{
    /// <summary>What was corrected or taken back.</summary>
    public Amendment[] Amendments { get; init; } = [];

    /// <summary>What the reader, as the issuer, can put right.</summary>
    public AmendmentKind[] MayAmend { get; init; } = [];
}

/// <summary>How far some measures have come: always from the measures themselves, never an average of averages.</summary>
/// <param name="Base">The measures that were not dropped.</param>
internal sealed record TaskProgress(double Reached, int Base, int Dropped, int? Tenths)
{
    public const int Whole = 1_000;

    public static TaskProgress From(IReadOnlyCollection<(MeasureState State, int Share)> measures)
    {
        int[] shares = [.. measures.Where(static it => it.State != MeasureState.Dropped).Select(static it => it.Share)];
        return new TaskProgress(
            (double)shares.Sum() / Whole,
            shares.Length,
            measures.Count - shares.Length,
            Score.Divide(shares.Sum(), shares.Length)
        );
    }
}

internal sealed record TaskGroup(string Title, TaskProgress Progress, MeasureView[] Measures);

internal sealed record TaskArea(string Title, TaskProgress Progress, TaskGroup[] Tasks);

/// <summary>A book, as far as the reader sees it. Its progress counts the measures that are shown.</summary>
/// <param name="IsWhole">False where the reader sees only the measures of their own posts and organisations.</param>
/// <param name="Owners">How many different posts lead a measure.</param>
internal sealed record TaskBookView(
    TaskBook Book,
    DateTimeOffset AsOf,
    bool Issues,
    bool IsWhole,
    int Owners,
    TaskProgress Progress,
    TaskArea[] Areas
);

/// <summary>The audit trail's names for what is done here. They are stored: never rename one.</summary>
internal static class TaskActions
{
    public const string Add = "task.add";
    public const string Look = "task.look";
    public const string Open = "task.open";
    public const string Step = "task.step";
    public const string Correct = "task.correct";
    public const string Rename = "task.rename";
    public const string Reopen = "task.reopen";
}
