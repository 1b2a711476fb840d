using Platform.Storage.Queries;

namespace Grains.Gatherings;

/// <summary>
/// Loads from the database what a <see cref="ChatRoom"/> (a branch's group chat) needs before it decides a batch of
/// commands: who currently belongs, names for @mentions, and old messages that are no longer in memory. Each activation
/// of the chat's grain has one.
/// </summary>
internal sealed class ChatReader(ChatQueries chats, LogQueries messages)
{
    /// <summary>How long the members' names are cached for resolving mentions.</summary>
    private static readonly TimeSpan NamesCacheLifetime = TimeSpan.FromMinutes(1);
    private MentionIndex? _names;
    private DateTimeOffset _namesLoadedAt;

    /// <summary>The log has no entry before this time, so <see cref="FindSeqBefore"/> need not search there.</summary>
    private DateTimeOffset _noEntriesBefore;

    /// <summary>Loads what these commands need: old messages into the room, and the people into the result.</summary>
    /// <param name="readers">Those who have a device in the chat.</param>
    public async Task<ChatPeople> ReadFor(
        ChatRoom room,
        RoomCommand[] commands,
        IEnumerable<string> readers,
        DateTimeOffset now
    )
    {
        var node = room.Info.Node;
        var concerned = readers
            .Union(commands.Select(static command => command.Actor.Member))
            .Union(commands.OfType<Mute>().Select(static mute => mute.Member));
        // Reads.Together sends the queries that are started together in one round trip.
        var members = await Reads.Together(async () =>
        {
            var reading = chats.Members(node, [.. concerned]);
            await Task.WhenAll(reading, LoadOlderMessages(room, commands));
            return await reading;
        });

        var joinedAfter = new Dictionary<string, long>();
        foreach (
            var member in commands.OfType<Enter>().Select(static enter => enter.Actor.Member).Where(members.ContainsKey)
        )
        {
            joinedAfter[member] = await FindSeqBefore(room, members[member].Since);
        }

        if (
            now - _namesLoadedAt > NamesCacheLifetime
            && commands.OfType<Post>().Any(static post => MentionIndex.HasAtSign(post.Text))
        )
        {
            (_names, _namesLoadedAt) = (new MentionIndex(await chats.Names(node)), now);
        }

        if (commands.OfType<Post>().Any(post => CallsToAll.MentionsEveryone(post.Text) && room.IsOfficer(post.Actor)))
        {
            await ReadCallsToAll(room, now);
        }

        // Reports about a leader go to the level above, so the room must know who leads. The top organisation has no
        // level above, so a report about its only leader cannot be decided.
        var flaggedAuthors = commands
            .OfType<DismissFlags>()
            .Select(dismiss => room.Conversation.Posting.AuthorOf(dismiss.Seq));
        var isRoot = Rights.IsRoot(room.Info.NodePath) && !OutsideTree.IsOutside(room.Info.NodePath);
        var leaders = await chats.Leaders(node, [.. flaggedAuthors.OfType<string>()]);
        return new ChatPeople(members, joinedAfter, leaders, _names)
        {
            SoleRootOfficer = isRoot && commands.OfType<Flag>().Any() ? await chats.SoleLeader(node) : null,
        };
    }

    /// <summary>Loads a message before a ruling. HiddenMessages gets its text, in case it is restored.</summary>
    public async Task ReadJudged(ChatRoom room, long seq)
    {
        await LoadOlderMessages(room, [seq]);
        room.Conversation.Moderation.HiddenMessages[seq] = (
            await messages.ReadWithHistory(room.Log.Id, [seq])
        ).Aggregate(static (message, next) => next.Kind == EntryKind.Edited ? message.ChangedBy(next) : message);
    }

    // On a busy day, earlier @everyone messages may be older than the part of the log that is in memory.
    private async Task ReadCallsToAll(ChatRoom room, DateTimeOffset now)
    {
        var after = await FindSeqBefore(room, now - CallsToAll.Window);
        Sql calls = $"""gathering = {room.Log.Id} and seq > {after} and body like '%"toAll":%'""";
        Array.ForEach(await messages.Entries(calls, default), room.Conversation.CallsToAll.Apply);
    }

    /// <summary>Returns the sequence number of the last entry before this time, or 0 if there is none.</summary>
    private async Task<long> FindSeqBefore(ChatRoom room, DateTimeOffset since)
    {
        if (since <= _noEntriesBefore || room.Log.Head == 0)
        {
            return 0;
        }

        var before = await chats.Before(room.Log.Id, room.Log.Head, since);
        if (before == 0)
        {
            _noEntriesBefore = since;
        }
        return before;
    }

    // The room holds only the tail of its log, so load the older messages that these commands refer to.
    private async Task LoadOlderMessages(ChatRoom room, RoomCommand[] commands)
    {
        var posts = commands
            .OfType<Post>()
            .Where(p => !room.Conversation.Posting.UsedIds.Contains(p.Actor.Member, p.ClientId))
            .ToArray();
        var sent = await chats.FindStoredPosts(room.Log.Id, posts);
        await LoadOlderMessages(
            room,
            [
                .. sent.Select(static entry => entry.Seq),
                .. commands
                    .Select(static c =>
                        c switch
                        {
                            Post post => post.ReplyTo,
                            Edit edit => edit.Seq,
                            TakeBack back => back.Seq,
                            React react => react.Seq,
                            Hide hide => hide.Seq,
                            Flag flag => flag.Seq,
                            DismissFlags dismiss => dismiss.Seq,
                            Appeal appeal => appeal.Seq,
                            _ => null,
                        }
                    )
                    .OfType<long>(),
            ]
        );
    }

    private async Task LoadOlderMessages(ChatRoom room, long[] seqs)
    {
        var unknown = seqs.Where(seq =>
                seq > 0 && seq <= room.Log.Head && room.Conversation.Posting.AuthorOf(seq) is null
            )
            .Distinct()
            .ToArray();
        if (unknown.Length == 0)
        {
            return;
        }

        foreach (var entry in await messages.ReadWithHistory(room.Log.Id, unknown))
        {
            room.Conversation.Posting.Apply(entry);
        }

        // No entry comes after long.MaxValue, so this reads only the reactions to these messages.
        room.Conversation.Reactions.LoadOlder(await chats.Reactions(room.Log.Id, after: long.MaxValue, unknown));
    }
}
