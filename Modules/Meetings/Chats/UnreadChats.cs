using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>What a member has not read in a chat. Nobody else can ask for it.</summary>
/// <param name="Read">The last entry that one of the member's devices has shown.</param>
/// <param name="Head">The last entry that was counted.</param>
/// <param name="Count">Other people's messages in between, up to 100.</param>
/// <param name="Mentions">Those that mention the member or everybody, oldest first.</param>
public sealed record UnreadChat(string Id, string Name, long People, long Read, long Head, int Count, long[] Mentions);

public sealed record UnreadView(UnreadChat[] Chats);

/// <summary>Counts from the member's mark when asked, so a new message writes nothing for its readers.</summary>
public sealed class UnreadChats(HubDatabase database, ChatQueries chats, LogQueries log) : IFeature
{
    private const int MaxCount = 100;

    /// <summary>A newcomer has no mark, and must not cost a scan of the years before they came.</summary>
    private const int MaxScanned = 3 * MaxCount;

    public Task<UnreadView> Read(string member, Task<OwnState> state, CancellationToken cancellation) =>
        Reads.Together(async () =>
        {
            var own = await chats.GetOwnChats(member, cancellation);
            var marks = (await state).Read.ToDictionary(static it => it.Place, static it => it.Seq);
            return new UnreadView(
                await Task.WhenAll(
                    own.Select(chat => Get(chat, member, marks.GetValueOrDefault(chat.Id), cancellation))
                )
            );
        });

    private async Task<UnreadChat> Get(OwnChat chat, string member, long read, CancellationToken cancellation)
    {
        var unread = new UnreadChat(chat.Id, chat.Name, chat.People, read, chat.Head, 0, []);
        if (read >= chat.Head)
        {
            return unread;
        }

        var (count, lines) = await database.First<(int, int)>(
            $"""
            select count(*), (select count(*) from inbox where member = {member} and place = {chat.Id})
            from (select gathering, seq, author, at from message
                where gathering = {chat.Id} and seq > {read} and seq <= {chat.Head} and kind = 'Message'
                order by seq desc limit {MaxScanned}) m
            where m.author <> {member} and m.at >= {chat.Since} and not {LogQueries.IsGone($"m.gathering", $"m.seq")}
            """,
            cancellation
        );
        return unread with
        {
            Count = Math.Min(count, MaxCount),
            Mentions = lines == 0 ? [] : await Mentions(chat, member, read, cancellation),
        };
    }

    private async Task<long[]> Mentions(OwnChat chat, string member, long read, CancellationToken cancellation)
    {
        Sql called = $"""
            gathering = {chat.Id} and seq > {read} and at >= {chat.Since} and seq in (
                select {PersonalCall.MessageSeq} from inbox i
                where i.member = {member} and i.place = {chat.Id} and not {PersonalCall.IsHidden})
            order by seq limit {MaxCount}
            """;
        // Replies and notices have a line in the inbox too, and an edit may have taken the mention out.
        var messages = await log.Entries(called, cancellation);
        var edits = await log.LoadRetractions(chat.Id, messages, cancellation);
        Entry[] signed = [.. messages.Select(edits.ApplyTo).Where(static it => MentionIndex.HasAtSign(it.Text))];
        var names = new MentionIndex(signed.Length == 0 ? [] : await chats.Names(chat.Node));
        return
        [
            .. signed
                .Where(it =>
                    (it.ToAll == ToAll.Notified && CallsToAll.MentionsEveryone(it.Text!))
                    || names.Find(it.Text!, member).Contains(member)
                )
                .Select(static it => it.Seq),
        ];
    }
}
