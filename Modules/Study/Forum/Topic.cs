using Grains.Gatherings;
using Platform.Storage.Journal;

namespace Modules.Study;

/// <param name="Node">The topic is for this node and everything below it.</param>
public sealed record OpenTopic(
    string? RequestId,
    string? Node,
    [Text(RoomLimits.TopicCodePoints)] string? Title,
    [Text(4_000, Lines = true)] string? Text
);

/// <summary>A topic of the forum.</summary>
/// <param name="Title">Empty once its first text is hidden or taken back.</param>
/// <param name="ActiveAt">When the latest text was written.</param>
[method: ExplicitConstructor]
public sealed record Topic(
    string Id,
    string Title,
    string NodeName,
    string AuthorName,
    DateTimeOffset ActiveAt,
    long Replies
)
{
    /// <summary>The text that opens a topic, and that its replies hang below.</summary>
    internal const long Opening = 1;

    /// <summary>
    /// A word of the protocol: some list of topics has changed. It names no topic, because everybody may listen.
    /// </summary>
    internal const string Notice = "topics";

    public Amendment[]? Amendments { get; init; }

    /// <summary>The ways back that are open to the reader.</summary>
    public AmendmentKind[]? MayAmend { get; init; }
}

[method: ExplicitConstructor]
public sealed record TopicPlace(string Id, string Name);

/// <param name="Places">For whom the reader can open a topic, the nearest first.</param>
public sealed record TopicsView(Topic[] Items, string? Next, IReadOnlyList<TopicPlace> Places);

/// <summary>A reply moves its topic to the top. A flag does not, which would give it away.</summary>
internal sealed record TopicReplied(DateTimeOffset At) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must($"update forum_topic set active_at = {At} where id = {gathering}");
}
