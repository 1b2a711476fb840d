namespace Grains.Gatherings;

/// <summary>
/// A broadcast to all web nodes that a branch's chat has new messages, so that members' devices can update their unread
/// counts. It carries no text.
/// </summary>
/// <param name="Recount">
/// Devices must reload the count, because a message was removed, restored or addressed to everybody.
/// </param>
[GenerateSerializer, Immutable, Alias("chat-news")]
public sealed record ChatNews(
    [property: Id(0)] string Node,
    [property: Id(1)] ChatPost[] Posts,
    [property: Id(2)] bool Recount
) : INews
{
    /// <summary>Returns null if the entries change nobody's unread count.</summary>
    internal static ChatNews? From(string node, IReadOnlyList<Entry> entries)
    {
        ChatPost[] posts =
        [
            .. entries
                .Where(static it => it.Kind == EntryKind.Message)
                .Select(static it => new ChatPost(it.Seq, it.Author!)),
        ];
        var recount = entries.Any(static it =>
            it.Kind is EntryKind.Hidden or EntryKind.Restored || it.ToAll == ToAll.Notified
        );
        return recount || posts.Length > 0 ? new ChatNews(node, posts, recount) : null;
    }
}

[GenerateSerializer, Immutable, Alias("chat-post")]
public sealed record ChatPost([property: Id(0)] long Seq, [property: Id(1)] string By);
