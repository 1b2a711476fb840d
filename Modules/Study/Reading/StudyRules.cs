namespace Modules.Study;

/// <summary>What may be published, by whom and how much. Pure.</summary>
public static class StudyRules
{
    public const int MaxColumn = 5;
    public const int MaxNews = 3;
    public const int MaxUrgent = 2;
    public const int MaxReviewers = 3;
    public const int MaxTopics = 10;
    public const int MaxFollows = 20;
    public const int MaxArticles = 5;
    public const int TitleCodePoints = 60;
    public const int TextCodePoints = 20_000;
    public const int NewsCodePoints = 300;
    public const int ReasonCodePoints = 200;
    public const int MinUrgentReason = 10;

    /// <summary>Working days within which who sent in an article has an answer.</summary>
    public const int AnswerDays = 10;
    public static readonly TimeSpan SignWithin = TimeSpan.FromHours(24);
    public static readonly Role[] Publishers = [Role.Secretary, Role.Deputy, Role.Publicity, Role.Publicist];

    /// <summary>A topic as people name their groups after it.</summary>
    public static string WordOf(StudyTopic topic) =>
        topic switch
        {
            StudyTopic.Theory => "理论",
            StudyTopic.History => "党史",
            StudyTopic.Branch => "支部工作",
            StudyTopic.Dues => "党费",
            StudyTopic.Joining => "入党",
            StudyTopic.Couriers => "骑手",
            StudyTopic.Logistics => "物流",
            StudyTopic.Parks => "园区",
            StudyTopic.Safety => "安全",
            StudyTopic.Rights => "权益",
            StudyTopic.Law => "法律",
            StudyTopic.Health => "健康",
            StudyTopic.Youth => "青年",
            StudyTopic.Reading => "读书",
            StudyTopic.Volunteering => "志愿",
            _ => "技能",
        };

    /// <summary>
    /// Whether somebody writes and publishes for a node: its own officers, and who leads a virtual branch.
    /// </summary>
    public static Refusal? AuthorizePublish(Actor actor, string node) =>
        actor.Memberships.Any(m => m.Node == node && m.Terms.HasFlag(MembershipTerms.Suspended))
            ? RightRefusals.VirtualSuspended
        : !node.StartsWith("l-", StringComparison.Ordinal)
        && actor.Offices.Any(o => o.Node == node && Publishers.Contains(o.Role))
            ? null
        : StudyRefusals.Publisher;

    /// <summary>
    /// Whether somebody reviews, signs and withdraws what a node publishes: its own officers and those above.
    /// </summary>
    public static Refusal? AuthorizeOversee(Actor actor, string path) =>
        actor.Offices.Any(o => Publishers.Contains(o.Role) && path.StartsWith(o.Path, StringComparison.Ordinal))
            ? null
            : StudyRefusals.Publisher;

    /// <summary>
    /// How many have to approve where nothing else was decided. Who leads a virtual branch has nobody beside them.
    /// </summary>
    public static int UsualReviewers(NodeKind kind) => kind == NodeKind.Virtual ? 0 : 1;

    public static bool SetsReviewers(Actor actor, string path) =>
        actor.Offices.Any(o =>
            o.Role is Role.Secretary or Role.Deputy && path.StartsWith(o.Path, StringComparison.Ordinal)
        );

    public static bool MayGoWithout(NodeKind kind) =>
        kind is NodeKind.Branch or NodeKind.JointBranch or NodeKind.Virtual;

    /// <summary>The Monday of a day's week. A week runs from Monday 00:00 to Sunday 24:00.</summary>
    public static DateOnly MondayOf(DateOnly day) => day.AddDays(-(((int)day.DayOfWeek + 6) % 7));

    /// <summary>Refuses a day so close to the calendar's limits that its week cannot be computed.</summary>
    public static Refusal? ValidateWeek(DateOnly? day) => day?.Year is < 1970 or > 9998 ? CommonRefusals.Invalid : null;

    /// <summary>The number of the issue: 1 for the year's first Monday.</summary>
    public static int NumberOf(DateOnly monday) => ((monday.DayOfYear - 1) / 7) + 1;

    /// <summary>From when to when a limit counts: a week of a column, a day of news.</summary>
    public static (DateTimeOffset From, DateTimeOffset To) Span(
        StudyColumn column,
        DateTimeOffset at,
        HubCalendar calendar
    )
    {
        var day = calendar.DateOf(at);
        var (first, days) = column == StudyColumn.News ? (day, 1) : (MondayOf(day), 7);
        return (calendar.At(first, TimeOnly.MinValue), calendar.At(first.AddDays(days), TimeOnly.MinValue));
    }

    /// <summary>Whether a text can be shown to readers as it is.</summary>
    /// <param name="titleBefore">Of a reprint that was released: it keeps its title.</param>
    public static Refusal? ValidateReady(WorkingText text, string? titleBefore)
    {
        var length = PlainText.CodePoints(text.Body);
        return text.Column == StudyColumn.News && length > NewsCodePoints ? StudyRefusals.News
            : text.Column != StudyColumn.News && text.Title.Length == 0 ? StudyRefusals.Title
            : length == 0 ? StudyRefusals.Text
            : !Prose.LinksAreSafe(text.Body)
            || (text.Link.Length == 0 ? text.Column == StudyColumn.Links : !Prose.IsSafe(text.Link))
                ? StudyRefusals.Link
            : text.Reprint
            && (text.Source.Length == 0 || text.Author.Length == 0 || (titleBefore ?? text.Title) != text.Title)
                ? StudyRefusals.Source
            : null;
    }
}

/// <summary>What writers type, cleaned.</summary>
public sealed record WorkingText(
    StudyColumn Column,
    string Title,
    string Body,
    string Author,
    string Source,
    string Link,
    bool Reprint
);
