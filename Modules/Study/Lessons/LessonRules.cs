namespace Modules.Study;

/// <summary>How many sharers a lesson gained in a month, and when it reached that number.</summary>
[method: ExplicitConstructor]
internal sealed record LessonTally(string Lesson, long Sharers, DateTimeOffset ReachedAt, DateTimeOffset UploadedAt);

/// <summary>The limits of lessons, and which one is the best of a month. Pure.</summary>
public static class LessonRules
{
    public const int MaxSeconds = 300;
    internal const int MinSharers = 3;

    /// <summary>The kind of the live notice that makes pages reload.</summary>
    internal const string Notice = "lesson";

    public static bool IsId(string? id) =>
        id is { Length: 24 } && id.StartsWith("y-", StringComparison.Ordinal) && RequestId.IsValid(id);

    /// <summary>The organisations for which somebody releases lessons and calls for them.</summary>
    internal static string[] PublishesFor(Actor actor) =>
        [
            .. actor
                .Offices.Select(static office => office.Node)
                .Distinct()
                .Where(node => StudyRules.AuthorizePublish(actor, node) is null),
        ];

    internal static bool MayWithdraw(Actor actor, Lesson lesson) =>
        lesson.Member == actor.Member || StudyRules.AuthorizeOversee(actor, lesson.Path) is null;

    internal static LessonTally? Best(IEnumerable<LessonTally> tallies) =>
        tallies
            .Where(static it => it.Sharers >= MinSharers)
            .OrderByDescending(static it => it.Sharers)
            .ThenBy(static it => it.ReachedAt)
            .ThenBy(static it => it.UploadedAt)
            .ThenBy(static it => it.Lesson, StringComparer.Ordinal)
            .FirstOrDefault();
}
