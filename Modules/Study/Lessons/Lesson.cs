using System.Text.Json.Serialization;

namespace Modules.Study;

/// <summary>Turns a finished upload into a lesson with the same id.</summary>
/// <param name="Bytes">The size of the whole recording.</param>
/// <param name="Item">The study item that is read out; absent for the member's own words.</param>
/// <param name="Call">The call for lessons that it answers.</param>
public sealed record SendLesson(
    string? Id,
    [Text(StudyRules.TitleCodePoints)] string? Title,
    long Bytes,
    [Optional] string? Item,
    [Optional] string? Call
);

/// <summary>Shows a lesson to an organisation's members, or keeps it from them.</summary>
public sealed record ReviewLesson(string? RequestId, string? Node, [property: JsonRequired] bool Release);

/// <summary>Passes a lesson on to a group or branch, or takes that back.</summary>
public sealed record ShareLesson(string? RequestId, string? Node, [property: JsonRequired] bool Shared);

public sealed record WithdrawLesson(string? RequestId, [Text(200)] string? Why);

/// <summary>What an organisation has decided about a lesson. The names are stored.</summary>
public enum LessonReviewState
{
    Waiting,
    Released,
    Declined,
}

/// <summary>A lesson of up to five minutes that a member recorded.</summary>
/// <param name="Item">The study item that is read out, which <paramref name="TextAuthor"/> wrote.</param>
/// <param name="WithdrawnAt">A reading is also withdrawn with its text.</param>
[method: ExplicitConstructor]
public sealed record Lesson(
    string Id,
    string Title,
    [property: JsonIgnore] string Member,
    string Speaker,
    [property: JsonIgnore] string Node,
    string NodeName,
    [property: JsonIgnore] string Path,
    [property: JsonIgnore] string Media,
    bool Video,
    int Seconds,
    DateTimeOffset At,
    string? Item,
    string? TextAuthor,
    [property: JsonIgnore] string? TextMember,
    DateTimeOffset? ReleasedAt,
    DateTimeOffset? WithdrawnAt,
    string? WithdrawnWhy
)
{
    internal bool IsBy(string member) => member == Member || member == TextMember;
}

/// <summary>A lesson, and what the caller can do with it.</summary>
/// <param name="Own">The caller spoke or wrote it.</param>
/// <param name="Played">The caller has played at least half of it.</param>
/// <param name="Sharers">Only its authors see this number, because it is also their points.</param>
public sealed record LessonPage(
    Lesson Lesson,
    bool Own,
    bool Played,
    long? Sharers,
    bool MayWithdraw,
    IReadOnlyList<ShareTarget> Targets,
    IReadOnlyList<LessonReview> Reviews,
    IReadOnlyList<BestLesson> Best
)
{
    /// <summary>Present if it was made of a replay with slides. By position.</summary>
    public LessonCue[]? Slides { get; init; }
}

/// <summary>A group or branch to which the caller can pass a lesson on.</summary>
[method: ExplicitConstructor]
public sealed record ShareTarget(string Node, string Name, bool Shared);

/// <summary>An organisation for which the caller can release a lesson.</summary>
[method: ExplicitConstructor]
public sealed record LessonReview(string Node, string Name, LessonReviewState State);

/// <summary>A committee's 精品党课 of a month.</summary>
[method: ExplicitConstructor]
public sealed record BestLesson(
    string Lesson,
    string Title,
    string Month,
    string Node,
    string NodeName,
    DateTimeOffset At
);

/// <summary>A page of lessons, the newest first. <paramref name="Next"/> is the <c>after</c> of the next page.</summary>
public sealed record LessonList(IReadOnlyList<Lesson> Items, string? Next);

/// <summary>A lesson that somebody passed on to a chat's group or branch.</summary>
[method: ExplicitConstructor]
public sealed record SharedLesson(string Lesson, string Title, string SharedBy, DateTimeOffset At);

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
internal static class LessonActions
{
    public const string Send = "lesson.send";
    public const string Release = "lesson.release";
    public const string Decline = "lesson.decline";
    public const string Withdraw = "lesson.withdraw";
    public const string Call = "lesson.call";
    public const string CancelCall = "lesson.cancel-call";
    public const string Script = "lesson.script";
}
