using Grains.Organisation;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// The sequencer. A turn decides, commits, answers and publishes, in that order. Where a commit is not known to be
/// done, the activation drops itself and the next call loads what the database holds: an acknowledgement is never
/// given for what may not be there, and a fenced-out activation publishes nothing.
/// </summary>
internal sealed partial class GatheringGrain(
    IGatheringStore store,
    IJournal journal,
    TimeProvider clock,
    IOptions<RoomOptions> options,
    ILogger<GatheringGrain> log
) : Grain, IGatheringGrain
{
    private readonly RelaySet _relays = new();
    private Room? _room;
    private RoomClock? _time;
    private IGrainTimer? _beat;
    private DateTimeOffset _aliveAt;
    private bool _dropped;
    private string Id => this.GetPrimaryKeyString();
    private DateTimeOffset Now => _time?.Now ?? clock.Now();

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        if (!journal.IsUp)
        {
            // Asking a database that does not answer would hold every caller up for as long as its patience lasts.
            throw new IOException("The database is away.");
        }

        if (await store.Take(Id, cancellationToken) is { } row)
        {
            await Load(row, cancellationToken);
        }
    }

    public async Task<RoomAnswer[]> Submit(string node, RoomCommand[] commands)
    {
        if (_room is not { } room || _dropped)
        {
            return Answer(commands, _dropped ? Rulebook.Overtaken : Rulebook.NotFound);
        }

        await ReadWithheld(room, commands);
        await ReadUnitsOfLatecomers(room, commands);
        await ReadRecordingBars(room, commands);
        var newcomers = await Newcomers(room, commands);
        var draft = room.Begin(Now, node);
        foreach (var line in newcomers)
        {
            room.Admit(line, draft);
        }

        var answers = Array.ConvertAll(commands, command => room.Decide(command, draft));
        return await Commit(draft) is { } refusal
            ? [.. answers.Select(a => a.Refusal is null ? new RoomAnswer(refusal, ClientId: a.ClientId) : a)]
            : answers;
    }

    public async Task<RoomSnapshot?> Subscribe(string node, IRelayObserver relay)
    {
        if (_room is not { IsOpen: true } room || _dropped)
        {
            return null;
        }

        _relays.Renew(node, relay, Now);
        await Task.CompletedTask;
        return room.ToSnapshot();
    }

    public Task Unsubscribe(string node)
    {
        if (_relays.Remove(node))
        {
            _room?.Attendance.LoseNode(node, Now);
        }

        return Task.CompletedTask;
    }

    public Task<RosterPage> Roster(int after, int count, Presence? only)
    {
        if (_room is not { } room)
        {
            return Task.FromResult(new RosterPage([], null, new Counts(0, 0, 0, 0, 0, 0)));
        }

        var take = Math.Clamp(count, 1, RoomLimits.RosterPage);
        var now = room.Terms.ClosedAt ?? Now;
        var lines = room
            .Attendance.People.Where(static p => p.Line is not null)
            .Select(static (p, before) => (Person: p, Place: before + 1))
            .Skip(after)
            .Where(at => only is null || (at.Person.Expected && at.Person.Presence == only))
            .Take(take + 1)
            .ToArray();
        return Task.FromResult(
            new RosterPage(
                [.. lines.Take(take).Select(at => at.Person.ToStatus(now))],
                lines.Length > take ? lines[take - 1].Place : null,
                room.Counts
            )
        );
    }

    public async Task Tick()
    {
        if (_room is not { } room || _dropped)
        {
            return;
        }

        if (room.Terms.State == GatheringState.Planned && room.Terms.ClosesAt <= clock.Now() && !room.Charter.Trial)
        {
            var draft = room.Begin(clock.Now());
            room.Miss(draft);
            await Commit(draft);
        }
        else if (room.Terms.State == GatheringState.Planned && room.Charter.OpensAt <= clock.Now())
        {
            await Open(room);
        }

        await Beat();

        // Live awards are paid as they are committed; these are what a crash left behind.
        Pay(await store.Due(Id, MemberBatch, CancellationToken.None));
    }

    private async Task Load(GatheringRow row, CancellationToken cancellation)
    {
        var room = new Room(row, options.Value);
        if (row.Terms.State != GatheringState.Planned)
        {
            room.Attendance.Load(row.Terms.State.IsCalledOff() ? [] : await store.Freeze(row.Charter, cancellation));
            await Replay(room, row.Head, cancellation);
            foreach (var mark in await store.Marks(Id, cancellation))
            {
                room.Attendance.Apply(mark);
            }

            foreach (var (member, at) in await store.Reminders(Id, cancellation))
            {
                room.Attendance.Remind(member, at);
            }

            room.LoadEarned(await store.Spoke(Id, cancellation));
            room.Reactions.Load(await store.Reactions(Id, cancellation));
            room.Minutes = await store.LatestMinutes(Id, cancellation);
        }

        var polls = await store.Polls(Id, cancellation);
        room.Polls.Load(polls);
        await LoadVotes(room, polls);
        await LoadGroups(room);
        room.Load(await store.PostingRules(row.Charter, cancellation));
        room.Moderation.Flags.Load(await store.Flags(Id, cancellation));
        foreach (var excuse in await store.Excuses(Id, cancellation))
        {
            room.Attendance.Apply(excuse);
        }

        if (room.IsOpen)
        {
            room.Attendance.Grace = (await VoteStore.Policy(room.HeldAt)).Grace;
        }

        room.Attendance.TakeChanges(row.AliveAt);
        _room = room;
        if (room.IsOpen)
        {
            _time = RoomClock.Resume(clock, row);
            room.NoteOutage(row.AliveAt, Now);
            room.Attendance.LoseAll(row.AliveAt, Now + RoomLimits.ReturnAfterCrash);
            StartBeat();
        }
    }

    private async Task Replay(Room room, long head, CancellationToken cancellation)
    {
        while (room.Head < head)
        {
            var page = await store.Entries(Id, room.Head, ReplayPage, cancellation);
            if (page.Count == 0)
            {
                throw new InvalidOperationException($"The log of {Id} ends at {room.Head} but its row says {head}.");
            }

            foreach (var entry in page)
            {
                room.Load(entry);
            }
        }
    }

    // Before the first command is decided: where the database is away, nothing has changed yet.
    private async Task ReadWithheld(Room room, RoomCommand[] commands)
    {
        room.Moderation.Withheld.Clear();
        foreach (
            var decide in commands
                .OfType<DecideAppeal>()
                .Where(d => d.Restore && d.Seq > 0 && d.Seq <= room.Head && room.IsOfficer(d.By))
        )
        {
            if (await One(decide.Seq) is { } message)
            {
                var edit = room.Posting.EditOf(decide.Seq) is { } seq ? await One(seq) : null;
                room.Moderation.Withheld[message.Seq] = edit is null ? message : message.ChangedBy(edit);
            }
        }

        async Task<Entry?> One(long seq) =>
            (await store.Entries(Id, seq - 1, 1, CancellationToken.None)).SingleOrDefault();
    }

    // A 联合活动 lists members as they come, and the live part of an activity those who got a place after it opened.
    private async ValueTask<IReadOnlyList<RosterLine>> Newcomers(Room room, RoomCommand[] commands)
    {
        if (room is not { IsOpen: true, Charter: { Type: GatheringType.JointActivity } or { Activity: not null } })
        {
            return [];
        }

        string[] unknown =
        [
            .. commands
                .Where(it => it is Enter { IsProgram: false } or CheckIn && room.Attendance.Find(it.By.Member) is null)
                .Select(static it => it.By.Member),
        ];
        return unknown.Length == 0 ? [] : await store.Newcomers(Id, unknown, CancellationToken.None);
    }

    private async Task<Refusal?> Open(Room room)
    {
        room.Attendance.Grace = (await VoteStore.Policy(clock.Now())).Grace;
        room.Attendance.Load(await store.Freeze(room.Charter, CancellationToken.None));
        foreach (var excuse in await store.Excuses(Id, CancellationToken.None))
        {
            room.Attendance.Apply(excuse);
        }

        // They may have changed since the gathering was planned.
        room.Load(await store.PostingRules(room.Charter, CancellationToken.None));
        var draft = room.Begin(clock.Now());
        room.Open(draft);
        if (room.Attendance.People.Count(static w => w.Line is { Granted: true }) is > 0 and var granted)
        {
            draft.Audit("", VotePolicyActions.Applied, room.Charter.Id, $"{granted}");
        }

        if (await Commit(draft) is { } refusal)
        {
            return refusal;
        }

        _time = new RoomClock(clock, draft.At);
        StartBeat();
        return null;
    }

    private void StartBeat() =>
        _beat ??= this.RegisterGrainTimer(
            static (grain, _) => grain.Beat(),
            this,
            new GrainTimerCreationOptions(RoomLimits.Beat, RoomLimits.Beat) { KeepAlive = true }
        );

    private async Task Beat()
    {
        if (_room is not { IsOpen: true } room || _time is not { } time || _dropped)
        {
            return;
        }

        await FollowVoters(room);
        await FollowRecording(room);
        var now = time.Now;
        foreach (var node in _relays.Expire(now))
        {
            room.Attendance.LoseNode(node, now);
        }

        var draft = room.Begin(now);
        room.Beat(draft, time.Set);
        room.CheckRecording(draft);
        room.CheckMicrophones(now);
        if (draft.IsEmpty && now - _aliveAt < RoomLimits.AliveEvery)
        {
            Publish(room, draft, withRoster: true);
            return;
        }

        await Commit(draft, withRoster: true, evenEmpty: true);
    }

    // Null: committed and published. Else the refusal that every command of the turn gets.
    private async Task<Refusal?> Commit(Draft draft, bool withRoster = false, bool evenEmpty = false)
    {
        _room!.CheckMicrophones(draft.At);
        if (draft.IsEmpty && !evenEmpty)
        {
            if (_room.Microphones.State != _toldMicrophones)
            {
                Publish(_room, draft, withRoster: false);
            }

            return null;
        }

        var outcome = await journal.AppendAsync(draft.ToFacts());
        if (outcome != Storage.Journal.Commit.Done)
        {
            Drop(outcome);
            return Rulebook.Of(outcome);
        }

        var room = _room!;
        _aliveAt = draft.At;
        Publish(room, draft, withRoster);
        Pay(draft.Awards);
        foreach (var (kind, only) in draft.News)
        {
            GrainFactory
                .Known<IGatewayDirectoryGrain>(IGatewayDirectoryGrain.Key)
                .Announce(new GatheringNews(kind, room.ToBrief(), only))
                .Ignore();
        }

        draft.TellMembers(GrainFactory);
        TellGroups(draft);
        if (draft.ChangesDesk)
        {
            GrainFactory.Known<IDeskGrain>(IDeskGrain.Key).Changed(room.Charter.Node).Ignore();
        }

        if (!room.IsOpen)
        {
            await SaveLastSound(room);
            _time = null;
            _beat?.Dispose();
            _beat = null;
        }

        return null;
    }

    private void Publish(Room room, Draft draft, bool withRoster)
    {
        // Ballots and arrivals make no entry, but they move the figures of a vote.
        var isNews = draft.Entries.Count > 0 || room.TakesVotes || room.Microphones.State != _toldMicrophones;
        if (_relays.IsEmpty || (!isNews && !withRoster))
        {
            return;
        }

        _toldMicrophones = room.Microphones.State;
        var roster = withRoster || !room.IsOpen ? room.Attendance.TakeChanges(draft.At) : [];
        _relays.Publish(
            new RoomFrame(Id, room.Epoch, room.Head, [.. draft.Entries], room.Counts, roster, draft.At, room.Fence)
            {
                Microphones = _toldMicrophones,
            }
        );
    }

    private void Drop(Commit outcome)
    {
        LogDropped(Id, outcome);
        _dropped = true;
        _beat?.Dispose();
        _beat = null;
        DeactivateOnIdle();
    }

    // Not awaited: an award that is lost here is still due in the database and paid at a later tick.
    private void Pay(IReadOnlyList<Award> awards)
    {
        foreach (var mine in awards.GroupBy(a => a.Member))
        {
            GrainFactory.Known<IMemberGrain>(mine.Key).Award([.. mine]).Ignore();
        }
    }

    private static RoomAnswer[] Answer(RoomCommand[] commands, Refusal refusal) =>
        [.. commands.Select(_ => new RoomAnswer(refusal))];

    private const int ReplayPage = 1_000;
    private const int MemberBatch = 500;

    [LoggerMessage(Level = LogLevel.Warning, Message = "Gathering {Id} drops its activation: {Outcome}")]
    private partial void LogDropped(string id, Commit outcome);
}
