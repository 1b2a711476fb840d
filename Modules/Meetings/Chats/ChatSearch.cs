using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>What to look for in one chat. Every part that is given has to fit.</summary>
/// <param name="Pictures">Only pictures and videos.</param>
/// <param name="Before">Only entries before this one.</param>
internal sealed record ChatFilter(string Words, string? Author, DateOnly? Day, bool Pictures, long? Before);

/// <summary>Searches a chat's log itself, so it needs no words and finds a single character.</summary>
internal sealed class ChatSearch(HubDatabase database, ChatQueries chats, LogQueries log, HubCalendar calendar)
    : IFeature
{
    private const int PageSize = 30;
    private const int BatchSize = 250;

    /// <summary>A page ends after this many batches, however little was found.</summary>
    private const int MaxBatches = 8;

    /// <returns>The messages as they stand now, newest first, and where the next page begins.</returns>
    public async Task<(List<Entry> Found, long? Next)> Find(
        string chat,
        DateTimeOffset since,
        ChatFilter filter,
        CancellationToken cancellation
    )
    {
        var (after, before) = await Range(chat, since, filter, cancellation);
        var words = PlainText.Clean(Folded.Whole(filter.Words).Text).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        Sql byAuthor = filter.Author is null ? $"" : (Sql)$"and author = {filter.Author} and client_id is not null";
        Sql withUpload = filter.Pictures ? (Sql)$"""and body like '%"media":%'""" : $"";
        var found = new List<Entry>();
        for (var batch = 0; batch < MaxBatches; batch++)
        {
            Sql which = $"""
                gathering = {chat} and seq > {after} and seq < {before} and kind = 'Message' {byAuthor} {withUpload}
                order by seq desc limit {BatchSize}
                """;
            var messages = await log.Entries(which, cancellation);
            var retractions = await log.LoadRetractions(chat, messages, cancellation);
            // A quote may be of a message from before the reader came.
            found.AddRange(
                messages.Select(retractions.ApplyTo).Where(Fits).Select(static it => it with { Quote = null })
            );
            if (found.Count > PageSize)
            {
                return (found[..PageSize], found[PageSize - 1].Seq);
            }

            if (messages.Length < BatchSize)
            {
                return (found, null);
            }

            before = messages[^1].Seq;
        }

        return (found, before);

        bool Fits(Entry message)
        {
            var text = Folded.Whole($"{message.Text}\n{message.File?.Name}").Text;
            return message.Text is not null
                && (!filter.Pictures || message.Picture is not null || message.Clip?.Kind == ClipKind.Video)
                && words.All(word => text.Contains(word, StringComparison.Ordinal));
        }
    }

    /// <summary>Everybody who has written since then, leavers too, under the name of their last message.</summary>
    public async Task<NamedPerson[]> Authors(string chat, DateTimeOffset since, CancellationToken cancellation)
    {
        var latest = await database.Query<long>(
            $"select max(seq) from message where gathering = {chat} and kind = 'Message' and at >= {since} group by author",
            cancellation
        );
        Sql which = $"gathering = {chat} and seq in {latest.ToArray()} order by seq desc";
        return Array.ConvertAll(await log.Entries(which, cancellation), static it => new NamedPerson(
            it.Author!,
            it.AuthorName ?? ""
        ));
    }

    private async Task<(long After, long Before)> Range(
        string chat,
        DateTimeOffset since,
        ChatFilter filter,
        CancellationToken cancellation
    )
    {
        var head = await chats.Head(chat, cancellation);
        var (first, last) = (since, head);
        if (filter.Day is { } day)
        {
            var midnight = calendar.At(day, TimeOnly.MinValue);
            first = midnight > since ? midnight : since;
            last = await chats.Before(chat, head, midnight.AddDays(1), cancellation);
        }

        return (
            await chats.Before(chat, head, first, cancellation),
            Math.Min(last + 1, filter.Before ?? long.MaxValue)
        );
    }
}
