namespace Modules.Study;

/// <summary>What a member has chosen and opened.</summary>
internal sealed record OwnStudy(
    StudyTopic[] Topics,
    string[] Follows,
    Dictionary<string, OwnRow> Opened,
    int? Reminder = null
)
{
    public static OwnStudy None { get; } = new([], [], []);

    public string[] Interests => [.. Topics.Select(StudyRules.WordOf)];

    public bool IsOnTopic(Placed item) => Topics.Any(topic => item.Topics.Split(',').Contains(topic.ToString()));
}

/// <param name="Now">The version that readers see now.</param>
[method: ExplicitConstructor]
internal sealed record OwnRow(string Kind, string Item, long Version, long Now, int Place, DateTimeOffset At);
