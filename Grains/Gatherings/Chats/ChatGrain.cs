using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>The permanent group chat of a branch or group. Its key is the chat's id.</summary>
[Alias("chat")]
public interface IChatGrain : IRoomGrain
{
    /// <summary>
    /// An officer of the supervising organisation rules on one flagged or appealed message. If
    /// <paramref name="stands"/>, the message stays visible or is restored; otherwise it is, or stays, hidden.
    /// </summary>
    [Alias("judge")]
    Task<Refusal?> Judge(Actor actor, long seq, bool stands, string reason);
}

/// <summary>
/// Runs a <see cref="ChatRoom"/>: decides its commands in order, commits them, and publishes the new entries to the
/// relays (one for each subscribed web node). Membership is read from the database for every batch, so somebody who has
/// left can neither write nor receive anything. The grain stays active while somebody has the chat open.
/// <see cref="Turn"/> calls Load, and then Begin, Seal and Publish for each change: a batch of commands (Submit), a
/// decision that may be refused (Run), or one that cannot (Change).
/// </summary>
[CollectionAgeLimit(Minutes = 5)]
internal sealed class ChatGrain(
    ChatQueries chats,
    IGatheringStore store,
    LogQueries messages,
    IJournal journal,
    TimeProvider clock,
    IOptions<RoomOptions> options,
    ILogger<ChatGrain> log
) : Grain, IChatGrain, ILogOwner<ChatRoom, UnitOfWork>
{
    private readonly RelaySet _relays = new();
    private readonly DeviceSet _devices = new();

    /// <summary>
    /// Members who lost their membership while connected, and when. Every frame lists them until all relays must have
    /// seen it.
    /// </summary>
    private readonly Dictionary<string, DateTimeOffset> _formerMembers = [];
    private DateTimeOffset _latestTime;

    private string Id => this.GetPrimaryKeyString();
    private RoomTurn<ChatRoom, UnitOfWork> Turn => field ??= new(this, journal, log);
    private ChatReader Reader => field ??= new(chats, messages);
    private RoomTimer Ticker => field ??= new(this, OnTick);

    // This clock never goes backwards, because the log is searched by time to find where a member joined.
    private DateTimeOffset Now
    {
        get
        {
            var now = clock.Now();
            if (now > _latestTime)
            {
                _latestTime = now;
            }

            return _latestTime;
        }
    }

    public override async Task OnActivateAsync(CancellationToken cancellationToken) =>
        await Turn.Load(cancellationToken);

    public Task<RoomAnswer[]> Submit(string node, RoomCommand[] commands, BatchId id) =>
        Turn.Submit(node, commands, id, Prepare);

    public async Task<Refusal?> Judge(Actor actor, long seq, bool stands, string reason)
    {
        // Anybody who is not to rule on this message gets "not found".
        if (Turn.State is not { } chat || await chats.GetSupervisedItems(actor, Id, seq) is not [var item, ..])
        {
            return Turn.Missing;
        }

        // This loads the message into the room, which holds only the latest ones.
        await Reader.ReadJudged(chat, seq);
        return await Turn.Run(
            (room, work) =>
            {
                var moderation = room.Conversation.Moderation;
                if (item.Appeal is not null)
                {
                    return moderation.JudgeAppeal(new DecideAppeal(actor, seq, stands, reason), work).Refusal;
                }

                var answer = stands
                    ? moderation.Dismiss(new DismissFlags(actor, seq), work)
                    : moderation.Hide(new Hide(actor, seq, reason), work);
                return answer.Refusal;
            }
        );
    }

    public Task<RoomSnapshot?> Subscribe(string node, IRelayObserver relay)
    {
        var snapshot = Turn.State is { } room ? room.Log.ToSnapshot(room.Info) : null;
        if (snapshot is not null)
        {
            _relays.Renew(node, relay, Now);
            Ticker.Start();
        }

        return Task.FromResult(snapshot);
    }

    /// <summary>Reloads if the organisation has moved in the tree, because other officers are then above it.</summary>
    public Task Moved(string path) => Turn.State?.Info.NodePath == path ? Task.CompletedTask : Turn.Reload();

    public Task Unsubscribe(string node)
    {
        if (_relays.Remove(node))
        {
            _devices.LoseNode(node);
        }

        return Task.CompletedTask;
    }

    public async Task<ChatRoom?> Load(ChatRoom? discarded, bool takesFence, CancellationToken cancellation)
    {
        // Taking the fence locks out older activations. The discarded state is not needed: the grain holds the devices.
        var row = await (takesFence ? chats.TakeFence(Id, clock.Now(), cancellation) : chats.ReadRow(Id, cancellation));
        if (row is null)
        {
            return null;
        }

        _latestTime = row.AliveAt;
        var rules = await store.PostingRules(row.Info, cancellation);
        // Only the log's tail is replayed. "before" is the state ahead of it, with the reactions to older notices.
        var (before, reactions) = await chats.Before(row, Now, cancellation);
        var room = new ChatRoom(row, before with { Rules = rules.Current }, _devices, options.Value);
        var conversation = room.Conversation;
        conversation.Reactions.LoadOlder(reactions);
        await store.Replay(Id, before.Head, row.Head, room.Log.Load, cancellation);
        conversation.Rules.Load(rules);
        conversation.Moderation.Flags.Load(await store.Flags(Id, cancellation));
        conversation.Reactions.Load(
            await chats.Reactions(Id, before.Head, [.. conversation.Reactions.LoggedSeqs], cancellation)
        );
        return room;
    }

    public UnitOfWork Begin(ChatRoom state, string node) => state.Log.Begin(Now, node);

    public WriteBatch? Seal(ChatRoom state, UnitOfWork work) => work.IsEmpty ? null : work.ToWrites();

    public ValueTask Publish(ChatRoom state, UnitOfWork work)
    {
        if (work.IsTick || !work.IsEmpty)
        {
            _relays.Publish(state.Log.ToFrame(work) with { Gone = [.. _formerMembers.Keys] });
            work.NotifyMembers(GrainFactory);
        }

        if (ChatNews.From(state.Info.Node, work.Entries) is { } news)
        {
            GrainFactory.GetCachedGrain<IGatewayDirectoryGrain>(IGatewayDirectoryGrain.Key).Announce(news).Ignore();
        }

        return ValueTask.CompletedTask;
    }

    private async ValueTask<Func<RoomCommand, UnitOfWork, RoomAnswer>> Prepare(ChatRoom room, RoomCommand[] commands)
    {
        Ticker.Start();
        // Exit commands need no data.
        if (!Array.TrueForAll(commands, static command => command is Exit))
        {
            room.People = await Reader.ReadFor(room, commands, _devices.Members, Now);
            DropFormerMembers(room.People.Members);
        }

        return room.Decide;
    }

    private void DropFormerMembers(IReadOnlyDictionary<string, ChatMember> members)
    {
        foreach (var back in _formerMembers.Keys.Where(members.ContainsKey))
        {
            _formerMembers.Remove(back);
        }

        foreach (var gone in _devices.Members.Where(member => !members.ContainsKey(member)))
        {
            _formerMembers[gone] = Now;
            _devices.Remove(gone);
        }
    }

    private async Task OnTick()
    {
        var now = Now;
        foreach (var node in _relays.Expire(now))
        {
            _devices.LoseNode(node);
        }

        foreach (var (member, _) in _formerMembers.Where(gone => now - gone.Value > RoomLimits.RelayLease))
        {
            _formerMembers.Remove(member);
        }

        await Turn.Change(
            static (room, work) =>
            {
                work.IsTick = true;
                room.Conversation.PublishReactions(work);
            }
        );
        if (_relays.IsEmpty || _formerMembers.Count + _devices.Members.Count == 0)
        {
            // Stop ticking while nobody is connected: people open hundreds of chats for a moment each.
            Ticker.Stop();
        }
    }
}
