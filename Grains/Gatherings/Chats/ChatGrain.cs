using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Storage.Journal;
using Storage.Queries;

namespace Grains.Gatherings;

/// <summary>The chat of a branch or group: <see cref="Chat"/>. Key: its id.</summary>
[Alias("chat")]
public interface IChatGrain : IRoomGrain
{
    /// <summary>
    /// The organisation in charge decides about the one message that it was shown: hides it or lets it stand, by its author's
    /// appeal shows it again or not.
    /// </summary>
    [Alias("judge")]
    Task<Refusal?> Judge(Actor by, long seq, bool stands, string reason);
}

/// <summary>
/// Sequences a chat by the rules of a room. Who belongs to it is asked of the database with every batch: who has left
/// neither speaks nor is told anything from then on. It lives while somebody looks at it.
/// </summary>
[CollectionAgeLimit(Minutes = 5)]
internal sealed partial class ChatGrain(
    ChatQueries chats,
    IGatheringStore store,
    LogQueries messages,
    IJournal journal,
    TimeProvider clock,
    IOptions<RoomOptions> options,
    ILogger<ChatGrain> log
) : Grain, IChatGrain
{
    /// <summary>However many are mentioned, the names are read no more often than that.</summary>
    private static readonly TimeSpan NamesKept = TimeSpan.FromMinutes(1);
    private static readonly Counts Uncounted = new(0, 0, 0, 0, 0, 0);
    private readonly RelaySet _relays = new();

    /// <summary>Who left while connected, and when: told with each frame until every node must have heard it.</summary>
    private readonly Dictionary<string, DateTimeOffset> _gone = [];
    private Room? _room;
    private IGrainTimer? _beat;
    private DateTimeOffset _last;
    private bool _dropped;
    private DateTimeOffset _namedAt;

    /// <summary>A moment that is known not to be after the first entry.</summary>
    private DateTimeOffset _beforeAll;

    private string Id => this.GetPrimaryKeyString();

    // Never back: when somebody came is found in the log by time.
    private DateTimeOffset Now => _last = clock.Now() is var now && now > _last ? now : _last;

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        if (!journal.IsUp)
        {
            throw new IOException("The database is away.");
        }

        if (await chats.Take(Id, clock.Now(), cancellationToken) is not { } row)
        {
            return;
        }

        _last = row.AliveAt;
        var rules = await store.PostingRules(row.Room.Charter, cancellationToken);
        var (before, reactions) = await chats.Before(row, Now, cancellationToken);
        var room = new Room(row.Room, options.Value, before with { Rules = rules.Current });
        room.Reactions.Recall(reactions);
        foreach (var entry in await store.Entries(Id, before.Head, ChatLimits.Tail, cancellationToken))
        {
            room.Load(entry);
        }

        room.Load(rules);
        room.Moderation.Flags.Load(await store.Flags(Id, cancellationToken));
        room.Reactions.Load(await chats.Reactions(Id, before.Head, [.. room.Reactions.Told], cancellationToken));
        _room = room;
    }

    public async Task<RoomAnswer[]> Submit(string node, RoomCommand[] commands)
    {
        if (_room is not { } room || _dropped)
        {
            return Array.ConvertAll(commands, _ => new RoomAnswer(_dropped ? Rulebook.Overtaken : Rulebook.NotFound));
        }

        Wake();
        var here = await Reads.Together(() => Prepare(room, commands));
        var before = new Dictionary<string, long>();
        foreach (
            var member in commands.OfType<Enter>().Select(static c => c.By.Member).Where(here.ContainsKey).Distinct()
        )
        {
            before[member] = await Before(room, here[member].Since);
        }

        if (_last - _namedAt > NamesKept && commands.OfType<Post>().Any(static post => NameBook.IsIn(post.Text)))
        {
            (room.Names, _namedAt) = (new NameBook(await chats.Names(room.Charter.Node)), _last);
        }

        var leaders = await chats.Leaders(
            room.Charter.Node,
            [.. commands.OfType<DismissFlags>().Select(c => room.Posting.AuthorOf(c.Seq)).OfType<string>()]
        );
        var draft = room.Begin(Now, node);
        var answers = Array.ConvertAll(commands, command =>
            Ask(room, command, here, leaders) is { } refusal
                ? new RoomAnswer(refusal, ClientId: (command as Post)?.ClientId)
                : Decide(command)
        );
        return await Commit(room, draft) is { } failed
            ? [.. answers.Select(a => a.Refusal is null ? new RoomAnswer(failed, ClientId: a.ClientId) : a)]
            : answers;

        RoomAnswer Decide(RoomCommand command)
        {
            var answer = room.Decide(command, draft);
            return answer.Entrance is { } entrance
                ? answer with
                {
                    Entrance = entrance with { From = before[command.By.Member] },
                }
                : answer;
        }
    }

    public async Task<Refusal?> Judge(Actor by, long seq, bool stands, string reason)
    {
        if (_room is not { } room || _dropped || await chats.Above(by, Id, seq) is not [var matter, ..])
        {
            return _dropped ? Rulebook.Overtaken : Rulebook.NotFound;
        }

        await Recall(room, [seq]);
        room.Moderation.Withheld[seq] = (await messages.Whole(Id, [seq])).Aggregate(
            static (it, next) => next.Kind == EntryKind.Edited ? it.ChangedBy(next) : it
        );
        var draft = room.Begin(Now);
        var answer =
            matter.Appeal is not null ? room.Moderation.Decide(new DecideAppeal(by, seq, stands, reason), draft)
            : stands ? room.Moderation.Dismiss(new DismissFlags(by, seq), draft)
            : room.Moderation.Hide(new Hide(by, seq, reason), draft);
        return answer.Refusal ?? await Commit(room, draft);
    }

    public async Task<RoomSnapshot?> Subscribe(string node, IRelayObserver relay)
    {
        if (_room is not { } room || _dropped)
        {
            return null;
        }

        _relays.Renew(node, relay, Now);
        Wake();
        await Task.CompletedTask;
        return room.ToSnapshot() with { Counts = Uncounted };
    }

    public Task Unsubscribe(string node)
    {
        if (_relays.Remove(node))
        {
            _room?.Attendance.LoseNode(node, Now);
        }

        return Task.CompletedTask;
    }

    private void Wake() =>
        _beat ??= this.RegisterGrainTimer(
            static (grain, _) => grain.Beat(),
            this,
            new GrainTimerCreationOptions(RoomLimits.Beat, RoomLimits.Beat) { KeepAlive = true }
        );

    private async Task Beat()
    {
        if (_room is not { } room || _dropped)
        {
            return;
        }

        var now = Now;
        foreach (var node in _relays.Expire(now))
        {
            room.Attendance.LoseNode(node, now);
        }

        foreach (
            var member in _gone.Where(g => now - g.Value > RoomLimits.RelayLease).Select(static g => g.Key).ToList()
        )
        {
            _gone.Remove(member);
        }

        var draft = room.Begin(now);
        room.Beat(draft, TimeSpan.Zero);
        if (draft.Entries.Count > 0)
        {
            await Here(room, []);
            await Commit(room, draft);
        }
        else
        {
            Publish(room, draft);
        }

        if (_relays.IsEmpty || (_gone.Count == 0 && !room.Attendance.People.Any(static p => p.Inside)))
        {
            // Nobody looks: the room sleeps until somebody comes. People look into hundreds of chats for a moment each.
            _beat?.Dispose();
            _beat = null;
        }
    }

    /// <summary>Reads what the commands need, and answers who belongs here. Leaving needs nothing.</summary>
    private async Task<IReadOnlyDictionary<string, ChatMember>> Prepare(Room room, RoomCommand[] commands)
    {
        if (Array.TrueForAll(commands, static command => command is Exit))
        {
            return new Dictionary<string, ChatMember>();
        }

        var here = Here(room, commands);
        await Task.WhenAll(here, Recall(room, commands));
        return await here;
    }

    private async Task<long> Before(Room room, DateTimeOffset since)
    {
        if (since <= _beforeAll || room.Head == 0)
        {
            return 0;
        }

        var before = await chats.Before(Id, room.Head, since);
        _beforeAll = before == 0 ? since : _beforeAll;
        return before;
    }

    // Who of those inside and of those who ask belongs here now. The room gets a place for each, which counts nowhere.
    private async Task<IReadOnlyDictionary<string, ChatMember>> Here(Room room, RoomCommand[] commands)
    {
        var inside = room.Attendance.People.Where(static p => p.Inside).Select(static p => p.Member).ToArray();
        var here = await chats.Members(
            room.Charter.Node,
            [
                .. inside
                    .Concat(commands.Select(static c => c.By.Member))
                    .Concat(commands.OfType<Mute>().Select(static m => m.Member))
                    .Distinct(),
            ]
        );
        foreach (var member in here.Values)
        {
            _gone.Remove(member.Member);
            if (room.Attendance.Find(member.Member) is null)
            {
                room.Attendance.Load([
                    new RosterLine(
                        member.Member,
                        member.Name,
                        "",
                        Category.Guest,
                        Relation.Unknown,
                        Expected: false,
                        Eligible: false
                    ),
                ]);
            }
        }

        // Only who has come in can ask for anything but that: an activation that has just begun has not heard of them yet.
        foreach (
            var member in commands
                .Where(static c => c is not (Enter or Exit))
                .Select(static c => c.By.Member)
                .Where(here.ContainsKey)
        )
        {
            room.Attendance.Apply(new AttendanceMark(member, Inside: true, Now));
        }

        foreach (var member in inside.Where(member => !here.ContainsKey(member)))
        {
            _gone[member] = Now;
            room.Attendance.Apply(new AttendanceMark(member, Inside: false, Now));
        }

        return here;
    }

    private Refusal? Ask(
        Room room,
        RoomCommand command,
        IReadOnlyDictionary<string, ChatMember> here,
        IReadOnlySet<string> leaders
    ) =>
        command switch
        {
            Exit => null,
            _ when !here.ContainsKey(command.By.Member) => Rulebook.NotFound,
            Post { Until: not null } when !room.IsOfficer(command.By) => ChatRefusals.Notice,
            Post { Until: { } until } when until <= _last || until > _last + ChatLimits.NoticeLongest =>
                ChatRefusals.Until,
            Post
            or Edit
                when command.By.Memberships.Any(m =>
                    m.Path == room.Charter.NodePath && m.Terms.HasFlag(MembershipTerms.Suspended)
                ) => RightRefusals.VirtualSuspended,
            // What is said of a leader is for the organisation in charge.
            DismissFlags dismiss when room.Posting.AuthorOf(dismiss.Seq) is { } author && leaders.Contains(author) =>
                ModerationRefusals.FlagTarget,
            Enter { Watching: false }
            or Post
            or Edit
            or React
            or Hide
            or Mute
            or SetSlowMode
            or Flag
            or DismissFlags
            or Appeal
            or AcceptRules => null,
            _ => Rulebook.Invalid,
        };

    // The room remembers the last part of its log: what a command is about beyond that is read before.
    private async Task Recall(Room room, RoomCommand[] commands)
    {
        var posts = commands
            .OfType<Post>()
            .Where(p => !room.Posting.TryGetTaken(p.By.Member, p.ClientId, out _))
            .ToArray();
        foreach (var entry in await chats.Sent(Id, posts))
        {
            room.Posting.Apply(entry);
        }

        await Recall(
            room,
            [
                .. commands
                    .Select(static c =>
                        c switch
                        {
                            Post post => post.ReplyTo,
                            Edit edit => edit.Seq,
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

    private async Task Recall(Room room, long[] seqs)
    {
        var unknown = seqs.Where(seq => seq > 0 && seq <= room.Head && room.Posting.AuthorOf(seq) is null)
            .Distinct()
            .ToArray();
        if (unknown.Length == 0)
        {
            return;
        }

        foreach (var entry in await messages.Whole(Id, unknown))
        {
            room.Posting.Apply(entry);
        }

        room.Reactions.Recall(await chats.Reactions(Id, long.MaxValue, unknown));
    }

    private async Task<Refusal?> Commit(Room room, Draft draft)
    {
        // Nobody's coming and going is kept, and nothing that is said here earns anything.
        var facts = draft.ToFacts();
        facts = facts with
        {
            Marks = [],
            Awards = [],
            Facts = [.. facts.Facts.Where(static f => f is not GatheringTerms)],
        };
        if (facts.Entries.Count + facts.Reactions.Count + facts.Audit.Count + facts.Facts.Count == 0)
        {
            return null;
        }

        var outcome = await journal.AppendAsync(facts);
        if (outcome != Storage.Journal.Commit.Done)
        {
            LogDropped(Id, outcome);
            _dropped = true;
            _beat?.Dispose();
            DeactivateOnIdle();
            return Rulebook.Of(outcome);
        }

        Publish(room, draft);
        draft.TellMembers(GrainFactory);

        return null;
    }

    private void Publish(Room room, Draft draft) =>
        _relays.Publish(
            new RoomFrame(Id, room.Epoch, room.Head, [.. draft.Entries], Uncounted, [], draft.At, room.Fence)
            {
                Gone = [.. _gone.Keys],
            }
        );

    [LoggerMessage(Level = LogLevel.Warning, Message = "Chat {Id} drops its activation: {Outcome}")]
    private partial void LogDropped(string id, Commit outcome);
}
