using System.Text.Json.Serialization;

namespace Modules.Cases;

/// <summary>The names of these three are stored; never rename one.</summary>
public enum CaseState
{
    Filed,
    Accepted,
    Answered,
    Closed,
}

/// <summary>Why a case is closed. Closed is not solved.</summary>
public enum CaseEnding
{
    /// <summary>已解决, which only the filer can say.</summary>
    Solved,

    /// <summary>没解决, with no level left to go to.</summary>
    Unsolved,

    /// <summary>未反馈</summary>
    Silent,
    Declined,
    Withdrawn,

    /// <summary>Its time ran out.</summary>
    Lapsed,

    /// <summary>The parties have accepted the same outcome.</summary>
    Agreed,

    /// <summary>It goes on in another case.</summary>
    Merged,

    /// <summary>For another reason of its kind.</summary>
    Ended,
}

/// <summary>What happens in a case. Each is a line of its thread.</summary>
public enum CaseStep
{
    File,
    Write,

    // The desk
    Take,
    Release,
    Accept,
    Decline,

    /// <summary>Asks the filer something, which pauses the clock.</summary>
    Ask,
    Answer,

    // The filer
    Withdraw,
    Solved,
    Unsolved,

    /// <summary>Takes it up a level.</summary>
    Raise,

    // The clock
    /// <summary>The pauses are used up.</summary>
    Resume,
    Late,

    /// <summary>Also by a kind. The entry's word is the <see cref="CaseEnding"/>.</summary>
    Close,

    // The kinds
    Extend,

    /// <summary>A party is given a part with a deadline. The entry's word is its side.</summary>
    Assign,

    /// <summary>A part is answered or dropped. The entry's word is its side, a space and the outcome.</summary>
    Settle,

    /// <summary>Something that only its kind knows, named by the entry's word.</summary>
    Own,
}

/// <summary>A row of <c>case_file</c>, where its columns are explained.</summary>
/// <param name="Reopened">没解决 has opened it again, which it does once.</param>
/// <param name="Raised">The filer has sent it up a level, which they can do once.</param>
[method: ExplicitConstructor]
public sealed record CaseRow(
    string Id,
    CaseKind Kind,
    string Subject,
    string Filer,
    string Naming,
    string Node,
    string? Above,
    string? Officer,
    DateTimeOffset? TakenAt,
    CaseState State,
    CaseEnding? Ending,
    DateTimeOffset FiledAt,
    int LimitCount,
    LimitUnit LimitUnit,
    DateTimeOffset? AcceptBy,
    DateTimeOffset DueAt,
    DateTimeOffset? LateAt,
    DateTimeOffset? AskedAt,
    int PausedDays,
    DateTimeOffset? AnsweredAt,
    DateTimeOffset? ClosesAt,
    DateTimeOffset? ClosedAt,
    bool Reopened,
    bool Raised,
    long Version
)
{
    internal const string Prefix = "cs-";

    /// <summary>The answer is still owed.</summary>
    public bool IsRunning => State is CaseState.Filed or CaseState.Accepted;

    /// <summary>The page of a case, for parties and desk alike.</summary>
    public static string PathOf(string id) => $"/services/cases/{id}";
}

/// <summary>A line of the thread.</summary>
/// <param name="Word">Says more about the step, in words of the program.</param>
/// <param name="Side">The party that wrote it; null for the desk and the hub.</param>
/// <param name="Author">The member who wrote it, if one did.</param>
/// <param name="Readers">See <see cref="Modules.Cases.Readers"/>.</param>
[method: ExplicitConstructor]
public sealed record CaseEntry(
    string File,
    int Seq,
    DateTimeOffset At,
    CaseStep Step,
    string Word,
    string? Side,
    string? Author,
    string AuthorName,
    string Readers,
    string Text
);

/// <summary>
/// Who reads a text: one of these two, or the name of one side. The desk reads all three, and authors read their own.
/// </summary>
public static class Readers
{
    /// <summary>Owners and parties.</summary>
    public const string All = "all";

    public const string Desk = "desk";
}

/// <summary>One version of the answer.</summary>
/// <param name="Outcome">One of the kind's, or empty.</param>
/// <param name="Remedy">What the filer can do next.</param>
[method: ExplicitConstructor]
public sealed record CaseAnswer(
    [property: JsonIgnore] string File,
    int Version,
    DateTimeOffset At,
    string Outcome,
    string Findings,
    string Decision,
    string Rule,
    string Remedy,
    [property: JsonIgnore] string Officer,
    string OfficerName,
    string NodeName
)
{
    /// <summary>By when it promises something, as yyyy-MM-dd. It is stored in the thread, which followers don't read.</summary>
    public string? Day { get; init; }
}

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
public static class CaseActions
{
    public const string File = "case.file";
    public const string Step = "case.step";
    public const string Answer = "case.answer";
    public const string Late = "case.late";
    public const string Look = "case.look";
    public const string Limit = "case.limit";
}
