namespace Modules.Study;

/// <summary>An item in a list, as one member sees it.</summary>
/// <param name="Level">The lower, the higher the organisation that published it.</param>
/// <param name="Read">The version that the member has opened; 0: none.</param>
/// <param name="Place">How far down they got, in thousandths.</param>
public sealed record StudyBrief(
    string Id,
    StudyColumn Column,
    string Title,
    string Lead,
    string Node,
    string NodeName,
    int Level,
    DateTimeOffset At,
    int Minutes,
    long Version,
    long Read,
    int Place
)
{
    /// <summary>As who has not opened it sees it.</summary>
    public static StudyBrief From(Placed item) =>
        new(
            item.Id,
            item.Column,
            item.Title,
            item.Lead,
            item.Node,
            item.NodeName,
            item.Level,
            item.At,
            item.Minutes,
            item.Version,
            0,
            0
        );
}

/// <summary>A week as one member sees it: each item once, the newest day first, within a day the higher level first.</summary>
/// <param name="Monday">Its first day.</param>
/// <param name="Number">The number of the issue.</param>
/// <param name="Urgent">Emergencies that the member has not opened yet.</param>
/// <param name="Corrected">What has been corrected since the member opened it.</param>
/// <param name="Pick">What to read today; absent for another week, or where there is nothing.</param>
/// <param name="Replies">What others have lately answered to the member, the latest first.</param>
/// <param name="OnTopic">The ids of the items on the member's topics, which Today shows first.</param>
/// <param name="Interests">The member's topics as words, to find matching activities.</param>
/// <param name="RemindAt">Today's reading reminder, if the member has set one.</param>
public sealed record StudyWeek(
    DateOnly Monday,
    int Number,
    StudyBrief[] Items,
    StudyBrief[] Urgent,
    StudyBrief[] Corrected,
    StudyBrief? Pick,
    StudyReply[] Replies,
    string[] OnTopic,
    string[]? Interests = null,
    DateTimeOffset? RemindAt = null
)
{
    /// <summary>Their titles stand under 动态.</summary>
    public IReadOnlyList<BulletinLine>? Bulletins { get; init; }

    /// <summary>For a page that has a place for study while it is switched off.</summary>
    public static StudyWeek None(DateOnly today) =>
        new(StudyRules.MondayOf(today), StudyRules.NumberOf(StudyRules.MondayOf(today)), [], [], [], null, [], []);
}

/// <summary>A page with one item.</summary>
/// <param name="Text">Absent where it was withdrawn.</param>
/// <param name="Studio">The studio that wrote it, where one did.</param>
public sealed record StudyPage(
    StudyBrief Item,
    StudyText? Text,
    string? Studio,
    string? StudioName,
    DateTimeOffset? WithdrawnAt,
    string? WithdrawnWhy
);

/// <summary>The member has opened a text, or leaves it at <paramref name="Place"/> thousandths.</summary>
public sealed record ReadItem(long Version, int Place);

/// <summary>What the member wants to see: topics come first, and followed organisations come in addition.</summary>
public sealed record ChooseStudy(StudyTopic[]? Topics, string[]? Follows);

/// <param name="Follows">Whether the member does.</param>
[method: ExplicitConstructor]
public sealed record FollowedNode(string Id, string Name, bool Follows);

/// <param name="Nodes">Organisations that the member may follow: of the line of the own branch, and with items that are open to all.</param>
public sealed record StudyChoices(StudyTopic[] Topics, IReadOnlyList<FollowedNode> Nodes);

/// <summary>A member's own article.</summary>
public sealed record SendArticle(
    string? RequestId,
    string? Id,
    string? Node,
    StudyColumn? Column,
    [Text(StudyRules.TitleCodePoints)] string? Title,
    [Text(StudyRules.TextCodePoints, Lines = true)] string? Body
);

/// <param name="DueAt">Until when there is to be an answer.</param>
/// <param name="Answer">Why it is not published.</param>
[method: ExplicitConstructor]
public sealed record OwnArticle(
    string Id,
    string Title,
    string NodeName,
    StudyStage Stage,
    DateTimeOffset DueAt,
    string Answer,
    long Version
);

/// <summary>A studio's page.</summary>
public sealed record StudioPage(StudioRow Studio, StudyBrief[] Items);
