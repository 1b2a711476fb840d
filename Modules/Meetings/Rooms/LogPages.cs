using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Who reads which log. Of <paramref name="From"/> and before they may know nothing.</summary>
public sealed record LogReader(string Room, string Member, bool Officer = false, long From = 0);

/// <summary>Pages of the log of a meeting, chat or group, with each message as it stands now.</summary>
public sealed class LogPages(IGatheringStore store, TalkQueries talk) : IWebFeature
{
    /// <param name="replyTo">Only the replies to this message.</param>
    /// <param name="head">As it was read before the page.</param>
    public async Task<LogView> Read(
        LogReader reader,
        long after,
        int count,
        long? replyTo,
        long head,
        CancellationToken cancellation
    ) =>
        await Show(
            reader,
            replyTo is { } seq
                ? await talk.Replies(reader.Room, seq, after, count, cancellation)
                : await store.Entries(reader.Room, after, count, cancellation),
            head,
            cancellation
        );

    public async Task<LogView> Show(
        LogReader reader,
        IReadOnlyList<Entry> entries,
        long head,
        CancellationToken cancellation
    )
    {
        head = entries.Select(static it => it.Seq).Append(head).Max();
        var standing = await talk.Standing(reader.Room, entries, head, reader.Member, cancellation);
        return new LogView(Array.ConvertAll(standing.Entries, View), head)
        {
            Reacted = standing.Reacted is [] ? null : standing.Reacted,
        };

        EntryView View(RoomMessage message) =>
            message.Entry.RedactFor(reader.Member, reader.Officer, reader.From) is var known
            && known.Kind == EntryKind.Message
                ? EntryView.Standing(message with { Entry = known })
                : EntryView.From(known);
    }
}
