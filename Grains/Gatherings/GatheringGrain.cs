using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// The grain of one gathering (a live meeting). It holds the meeting's state, a <see cref="Room"/>, whose parts contain
/// the rules. Every change is a turn of <see cref="RoomTurn{TState, TDraft}"/>: it is decided in memory, noted in a
/// <see cref="Draft"/>, committed, and only then published to the web nodes, members and breakout groups.
/// </summary>
/// <remarks>
/// Turns never overlap. Only the calls that carry sound and video interleave with them, and those commit nothing to the
/// room's log.
/// </remarks>
internal sealed class GatheringGrain(
    IGatheringStore store,
    IJournal journal,
    TimeProvider clock,
    IOptions<RoomOptions> options,
    ILogger<GatheringGrain> log
) : Grain, IGatheringGrain, IFeedGrain, ILogOwner<Room, Draft>
{
    private const int AwardsAtOnce = 500;

    private readonly RelaySet _relays = new();

    /// <summary>The room's own clock. It is null unless the room is open.</summary>
    private RoomClock? _roomClock;

    /// <summary>When the last commit recorded that this activation is alive.</summary>
    private DateTimeOffset _aliveAt;
    private OpenMicrophones? _publishedMicrophones;

    private string Id => this.GetPrimaryKeyString();
    private DateTimeOffset Now => _roomClock?.Now ?? clock.Now();
    private RoomTurn<Room, Draft> Turn => field ??= new(this, journal, log);
    private RoomTimer Timer => field ??= new(this, OnTick);
    private RoomReader Reader => field ??= new(store, ServiceProvider);
    private SoundRecorder Recorder => field ??= new(ServiceProvider, journal, log);
    private FeedTraffic Traffic => field ??= new(() => Turn.State, () => Now, Recorder, clock);
    private VoteStepHandler Clerk => ServiceProvider.GetRequiredService<VoteStepHandler>();

    public override async Task OnActivateAsync(CancellationToken cancellationToken) =>
        await Turn.Load(cancellationToken);

    public async Task<SummonAnswer> Summon(Actor actor, GatheringInfo info, TimeSpan length, Proceedings? plan = null)
    {
        var requested = info.ByKind() with
        {
            Topic = PlainText.Clean(info.Topic),
            OpensAt = info.OpensAt.WholeMilliseconds(),
            SummonedAt = clock.Now(),
        };
        var refusal = SummonsRules.Validate(Id, actor, requested, length, isRepeat: Turn.State is not null)
            ?? await CreateGathering(actor, requested, length, plan ?? Proceedings.None);
        return refusal is null && Turn.State is { } room
            ? new SummonAnswer(null, room.ToBrief())
            : new SummonAnswer(refusal ?? CommonRefusals.Uncertain, null);
    }

    public async Task<Refusal?> Start(Actor actor)
    {
        if (FindVisibleRoom(actor) is not { } room)
        {
            return Turn.Missing;
        }

        return room.Planning.AuthorizeStart(actor) ?? (room.IsOpen ? null : await Open(startedBy: actor));
    }

    public async Task<Refusal?> Reopen(Actor actor)
    {
        if (FindVisibleRoom(actor) is not { } known)
        {
            return Turn.Missing;
        }

        if (known.IsOpen)
        {
            return PlanRules.MayLead(known.Info, actor) ? null : RightRefusals.OfficerOnly;
        }

        if (ValidateReopen(known) is { } refused)
        {
            return refused;
        }

        // Attendance may have been corrected since the end, outside the room.
        await Turn.Reload();
        return await Turn.Run<Refusal?>(
            async (room, draft) =>
            {
                if (ValidateReopen(room) is { } refusal)
                {
                    return refusal;
                }

                await Reader.ReadForReopening(room);
                room.Reopening.Reopen(actor, draft);
                return null;
            },
            static refusal => refusal
        );

        Refusal? ValidateReopen(Room room) =>
            ReopenRules.Validate(actor, room.Info, room.Terms, room.IsEnteredLate, Now);
    }

    public async Task Reread()
    {
        await Turn.Reload();
        await Turn.Change(static (_, draft) => draft.News.Add(("closed", null)));
        await Tick();
    }

    public Task<RoomAnswer[]> Submit(string node, RoomCommand[] commands, BatchId id) =>
        Turn.Submit(node, commands, id, Prepare);

    /// <summary>This is one turn, so attendance cannot change between the quorum check and the opening.</summary>
    public async Task<VoteAnswer> RunVoteOrder(Actor actor, VoteOrder order)
    {
        if (FindVisibleRoom(actor) is not { } known)
        {
            return Turn.Missing;
        }

        if (order is OpenVote)
        {
            await Reader.ReadVoters(known);
        }

        return await Turn.Run<VoteAnswer>(
            async (room, draft) => await Clerk.Decide(room, draft, actor, order),
            static refusal => refusal
        );
    }

    public async Task<SplitAnswer> SplitIntoGroups(Actor actor, SplitRequest request, bool preview)
    {
        if (FindVisibleRoom(actor) is not { } hall)
        {
            return new SplitAnswer(Turn.Missing, []);
        }

        if (hall.Splitting.ValidateSplit(actor, request) is { } invalid)
        {
            return new SplitAnswer(invalid, []);
        }

        var (refusal, groups) = hall.Splitting.Plan(actor, request, await Reader.Units(hall, request.By!.Value));
        if (refusal is null && !preview)
        {
            refusal = await Turn.Run((room, draft) => room.Splitting.Split(actor, request, groups, draft));
        }

        return new SplitAnswer(refusal, Array.ConvertAll(groups, static it => new GroupSize(it.Name, it.Seats.Length)));
    }

    public Task<SignAnswer> SignMinutes(
        Actor actor,
        int version,
        string remarks,
        string? reason,
        MinutesRecord? record = null
    ) =>
        Turn.Run(
            (room, draft) =>
                ValueTask.FromResult(new Signing(room, draft).Sign(actor, version, remarks, reason, record)),
            static refusal => new SignAnswer(refusal, null)
        );

    public async Task Tick()
    {
        if (Turn.State is { Terms.State: GatheringState.Planned } planned)
        {
            if (planned.Terms.ClosesAt <= Now && !planned.Info.Trial)
            {
                await Turn.Change(static (room, draft) => room.Outage.MarkMissed(draft));
            }
            else if (planned.Info.OpensAt <= Now)
            {
                await Open();
            }
        }

        await OnTick();
        if (Turn.State is not null)
        {
            // Awards are normally paid right after their commit. This pays those that a crash or a failed call left
            // behind.
            Earnings.Pay(GrainFactory, await store.GetDueAwards(Id, AwardsAtOnce, CancellationToken.None));
        }
    }

    /// <summary>The grain relays sound because it knows whose microphone is open. It waits for no commit.</summary>
    public Task PlaySound(string member, byte[] packets)
    {
        var now = Now;
        if (Turn.State is { } room && room.Stage.Microphones.State.Admit(member, packets, now) is { } run)
        {
            _relays.Play(run);
            if (room.Recording.IsRecording)
            {
                Recorder.Add(member, room.Stage.Microphones.State.SourceOf(packets), packets, now);
            }
        }

        return Task.CompletedTask;
    }

    public Task<FeedAnswer> SendFrame(string member, int feed, byte[] frame) => Traffic.SendFrame(member, feed, frame);

    public Task<OpenFeeds?> Watch(string node, IFeedObserver observer, FeedAudience audience) =>
        Task.FromResult(Traffic.Watch(node, observer, audience));

    public Task<FeedCrowd?> GetCrowd() => Task.FromResult(Traffic.GetCrowd());

    public Task<RoomSnapshot?> Subscribe(string node, IRelayObserver relay)
    {
        var snapshot = Turn.State is { IsOpen: true } room ? room.ToSnapshot() : null;
        if (snapshot is not null)
        {
            _relays.Renew(node, relay, Now);
        }

        return Task.FromResult(snapshot);
    }

    public Task Moved(string path) => Turn.State?.Info.NodePath == path ? Task.CompletedTask : Turn.Reload();

    public Task Unsubscribe(string node)
    {
        if (_relays.Remove(node))
        {
            Turn.State?.Attendance.LoseNode(node, Now);
        }

        return Task.CompletedTask;
    }

    public Task<RosterPage> GetRoster(int after, int count, Presence? only) =>
        Task.FromResult(
            Turn.State is { } room
                ? room.RollCall.Page(after, count, only, room.Terms.ClosedAt ?? Now)
                : new RosterPage([], null, new Counts(0, 0, 0, 0, 0, 0))
        );

    public async Task<MeetingVotes?> GetVotes(Actor actor) =>
        (await FindReadableRoom(actor))?.VoteAccess.VotesFor(actor);

    public async Task<VoteNames?> GetVoteNames(Actor actor, string vote) =>
        (await FindReadableRoom(actor))?.VoteAccess.NamesFor(actor, vote);

    public async Task<ChairVoteView?> GetChairVoteView(Actor actor) =>
        FindVisibleRoom(actor) is { } room && room.VoteAccess.RunsVotes(actor)
            ? await Clerk.GetChairView(room, Now)
            : null;

    /// <summary>
    /// Loads the room at activation, and again after a fault. A reload keeps the connected devices, microphones and
    /// video feeds. A new activation knows no devices, so everybody who was inside gets a short time to reconnect.
    /// </summary>
    public async Task<Room?> Load(Room? discarded, bool takesFence, CancellationToken cancellation)
    {
        if (await (takesFence ? store.TakeFence(Id, cancellation) : store.Read(Id, cancellation)) is not { } row)
        {
            return null;
        }

        var room = await Reader.Load(row, options.Value, cancellation);
        if (!room.IsOpen)
        {
            await StopLiveWork(room);
            return room;
        }

        _roomClock ??= RoomClock.Resume(clock, row);
        if (discarded is null || Turn.IsDiskFull)
        {
            room.Outage.NoteOutage(row.AliveAt, Now);
        }

        if (discarded is null)
        {
            room.Attendance.LoseAll(row.AliveAt, Now + RoomLimits.ReturnAfterCrash);
        }
        else
        {
            room.Attendance.CopyDevicesFrom(discarded.Attendance, Now);
            room.Stage.Microphones.TakeOver(discarded.Stage.Microphones);
            room.Feeds.TakeOver(discarded.Feeds);
        }

        Timer.Start();
        return room;
    }

    public Draft Begin(Room state, string node) => state.Begin(Now, node);

    /// <summary>
    /// Returns what the turn must commit. An idle tick commits only every few seconds, to record that the room is
    /// alive.
    /// </summary>
    public WriteBatch? Seal(Room state, Draft draft)
    {
        state.Recording.CheckRecording(draft);
        state.Stage.Microphones.Check(draft.At);
        state.Feeds.Check(draft);
        // Report before the commit, so that a slow database cannot keep a closed video feed visible.
        Traffic.Report(state);
        if (draft.IsEmpty && (!draft.IsTick || draft.At - _aliveAt < RoomLimits.AliveEvery))
        {
            return null;
        }

        _aliveAt = draft.At;
        return draft.ToWrites();
    }

    public async ValueTask Publish(Room state, Draft draft)
    {
        PushToRelays(state, draft);
        foreach (var (kind, only) in draft.News)
        {
            GrainFactory
                .GetCachedGrain<IGatewayDirectoryGrain>(IGatewayDirectoryGrain.Key)
                .Announce(new GatheringNews(kind, state.ToBrief(), only))
                .Ignore();
        }

        draft.NotifyMembers(GrainFactory);
        foreach (var group in draft.ChangedGroups ?? Enumerable.Empty<string>())
        {
            // The call is not awaited. A group that misses it reads its row again within seconds.
            GrainFactory.GetCachedGrain<IBreakoutGrain>(group).Refresh().Ignore();
        }

        if (draft.ChangesWorklist)
        {
            GrainFactory.GetCachedGrain<IWorklistGrain>(IWorklistGrain.Key).Changed(state.Info.Node).Ignore();
        }

        if (!state.IsOpen)
        {
            await StopLiveWork(state);
        }
        else if (_roomClock is null)
        {
            _roomClock = new RoomClock(clock, clock.Now());
            Timer.Start();
        }
    }

    /// <summary>Returns the room, or null if it does not exist or the actor may not know of it.</summary>
    private Room? FindVisibleRoom(Actor actor) => Turn.State is { } room && room.Knows(actor) ? room : null;

    /// <summary>
    /// Like <see cref="FindVisibleRoom"/>, but also returns null if the actor lost their place on the roster during the
    /// meeting.
    /// </summary>
    private async ValueTask<Room?> FindReadableRoom(Actor actor) =>
        FindVisibleRoom(actor) is { } room && !await Reader.HadLapsedByTheEnd(room, actor) ? room : null;

    /// <summary>Stores the gathering unless it exists. Opens it if it is due, or announces it as planned.</summary>
    private async Task<Refusal?> CreateGathering(Actor actor, GatheringInfo request, TimeSpan length, Proceedings plan)
    {
        if (Turn.State is null)
        {
            var terms = new GatheringTerms(GatheringState.Planned, null, request.OpensAt + length, null, 0)
            {
                Proceedings = plan,
            };
            await store.Create(request, terms, Guid.NewGuid().ToString("N")[..8], CancellationToken.None);
        }

        return await Turn.Load() is not { } room ? Turn.Missing
            : !SummonsRules.IsRepeatOf(room.Info, actor, request) ? CommonRefusals.Conflict
            : room.Terms.State != GatheringState.Planned ? null
            : room.Info.OpensAt <= Now ? await Open()
            : await Turn.Change(static (_, draft) => draft.News.Add(("planned", null)));
    }

    private Task<Refusal?> Open(Actor? startedBy = null) =>
        Turn.Run<Refusal?>(
            async (room, draft) =>
            {
                if (startedBy is not null)
                {
                    room.Planning.BringForward(startedBy, draft);
                }

                await Reader.ReadForOpening(room, draft.At);
                room.Lifecycle.Open(draft);
                return null;
            },
            static refusal => refusal
        );

    /// <summary>Reads what a batch needs, and returns the function that decides each of its commands.</summary>
    private async ValueTask<Func<RoomCommand, Draft, RoomAnswer>> Prepare(Room room, RoomCommand[] commands)
    {
        await Recorder.ReadRestrictions(room, commands);
        var newcomers = await Reader.ReadFor(room, commands);
        return newcomers.Count == 0 ? room.Decide : AdmitAndDecide;

        RoomAnswer AdmitAndDecide(RoomCommand command, Draft draft)
        {
            if (newcomers.FirstOrDefault(line => line.Member == command.Actor.Member) is { } own)
            {
                room.RollCall.Admit(own, draft);
            }

            return room.Decide(command, draft);
        }
    }

    /// <summary>Runs once a second while the room is open: expires leases and does whatever is due.</summary>
    private async Task OnTick()
    {
        if (Turn.State is not { IsOpen: true } open || _roomClock is not { } time)
        {
            return;
        }

        if (journal.IsUp)
        {
            await Reader.FollowVoters(open);
            await Reader.FollowRounds(open);
        }

        await Recorder.OnTick(open, Now);
        await Turn.Change(
            (room, draft) =>
            {
                foreach (var node in _relays.Expire(draft.At))
                {
                    room.Attendance.LoseNode(node, draft.At);
                }

                draft.IsTick = true;
                room.Lifecycle.OnTick(draft, time.Adjustment);
            }
        );
    }

    /// <summary>Stops the clock and timer of a room that is not open, and saves the end of its recording.</summary>
    private Task StopLiveWork(Room room)
    {
        _roomClock = null;
        Timer.Stop();
        return Recorder.SaveRest(room);
    }

    private void PushToRelays(Room room, Draft draft)
    {
        var microphones = room.Stage.Microphones.State.Snapshot;
        // Ballots and arrivals add no log entry, but they change the figures of a vote.
        var hasChanges =
            draft.Entries.Count > 0 || (room.TakesVotes && !draft.IsEmpty) || microphones != _publishedMicrophones;
        if (!_relays.IsEmpty && (hasChanges || draft.IsTick))
        {
            var roster = draft.IsTick || !room.IsOpen ? room.Attendance.TakeChanges(draft.At) : [];
            _publishedMicrophones = microphones;
            _relays.Publish(room.Log.ToFrame(draft, room.Counts, roster) with { Microphones = microphones });
        }
    }
}
