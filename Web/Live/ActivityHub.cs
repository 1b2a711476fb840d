using Grains.Gatherings;
using Microsoft.AspNetCore.SignalR;
using Modules.Meetings;
using Platform.Http;
using Platform.Notifications;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// The hub's methods (protocol §3): each checks the shape of what it is told, asks the grain, and answers. A refusal
/// is an answer, never an exception; what fails inside is answered as busy by <see cref="HubGuard"/>, without detail.
/// </summary>
public sealed partial class ActivityHub(
    HubConnections connections,
    RelayDirectory relays,
    ActorReader actors,
    WaitingLine line,
    Pace pace,
    Departures departures,
    RunningGatheringsCache running,
    BranchWatches branches,
    ILiveGrains grains,
    AttachmentValidator pictures,
    SharedHighlights highlights,
    RoundReader rounds,
    LiveMeter meter,
    ReadingReports reading,
    ReflectionWatches reflections,
    InboxService inbox,
    UnnamedParts unnamed,
    LiveOptions options,
    TimeProvider time
) : Hub
{
    /// <summary>Entries that one Replay answers.</summary>
    public const int MaxReplay = 300;

    public async Task<IHubAnswer> Hello(HelloRequest? request)
    {
        var me = Me();
        var actor = await actors.Get(me);
        var missed = request?.PointsSeq is { } seq and >= 0 ? await grains.Member(me.Member).Replay(seq) : [];
        return new Welcome(actor, time.GetUtcNow(), missed, await running.For(actor))
        {
            Calm = connections.IsCalm,
            HasPulse = options.IsInCluster,
        };
    }

    public Task<IHubAnswer> Join(string? gathering, string? epoch, long? lastSeq) =>
        Me().Move(() => Enter(gathering, epoch, lastSeq, watching: false));

    /// <summary>As <see cref="Join"/>, for officers who follow from the console.</summary>
    public Task<IHubAnswer> Watch(string? gathering, string? epoch, long? lastSeq) =>
        Me().Move(() => Enter(gathering, epoch, lastSeq, watching: true));

    public Task<IHubAnswer> Leave(string? gathering) => Me().Move(() => Exit(gathering));

    private async Task<IHubAnswer> Enter(string? gathering, string? epoch, long? lastSeq, bool watching)
    {
        var me = Me();
        if (!Shape.Id(gathering) || epoch?.Length > Shape.MaxId)
        {
            return new Joined { Refusal = CommonRefusals.Invalid };
        }

        if (me.Seats.Count >= LiveConnection.MaxRooms && me.Seats.Find(gathering) is null)
        {
            return new Joined { Refusal = CommonRefusals.TooMany };
        }

        var actor = await actors.Get(me);
        var entered = await relays
            .Gate(gathering)
            .Submit(new Enter(actor, me.Id, watching) { IsProgram = me.IsProgram, Session = me.Session });
        if (entered.Refusal is not null || entered.Entrance is not { } you)
        {
            return new Joined { Refusal = entered.Refusal ?? CommonRefusals.Busy };
        }

        for (var attempt = 0; attempt < 2 && !me.Gone; attempt++)
        {
            if (await relays.Open(gathering) is not { } relay)
            {
                return new Joined { Refusal = GatheringRefusals.NotOpen };
            }

            var withheld = await unnamed.For(relay.Room.Info!, relay.Room.Proceedings, actor);
            if (await relay.Join(me, you, epoch, lastSeq, watching, withheld) is { } joined)
            {
                // Rights may have changed while there was no seat to review.
                joined.Seat!.GivenTo = actor;
                relay.Review.Follow(joined.Seat);
                // Who went away meanwhile was not seen by the disconnect.
                if (me.Gone)
                {
                    connections.Vacate(me);
                }

                return joined;
            }
        }

        return new Joined { Refusal = CommonRefusals.Busy };
    }

    private async Task<IHubAnswer> Exit(string? gathering)
    {
        var me = Me();
        if (!Shape.Id(gathering))
        {
            return new Done(GatheringRefusals.NotInside);
        }

        if (me.Seats.Take(gathering) is not { } seat)
        {
            return new Done(await departures.LeaveAsync(me, gathering));
        }

        relays.Find(gathering)?.Leave(seat);
        await relays.Gate(gathering).Submit(new Exit(me.Actor, me.Id, Lost: false));
        return new Done();
    }

    public async Task<IHubAnswer> Post(string? gathering, PostRequest? message)
    {
        if (
            message is null
            || !Shape.ClientId(message.ClientId)
            || !RequestShape.Picture(message.Picture)
            || !RequestShape.Clip(message.Clip)
            || !RequestShape.Meant(gathering, message.Meant)
            || !RequestShape.Extras(gathering, message)
        )
        {
            return new Ack(
                Shape.ClientId(message?.ClientId) ? CommonRefusals.Invalid : PostRefusals.ClientId,
                ClientId: message?.ClientId
            );
        }

        var started = time.GetTimestamp();
        var picture = message.Picture is { } p ? new PictureRef(p.Media!, p.Width, p.Height) : null;
        if (
            picture is not null
            && await pictures.ValidatePostAsync(gathering ?? "", Me().Member, picture, Context.ConnectionAborted)
                is { } refusal
        )
        {
            return new Ack(refusal, ClientId: message.ClientId);
        }

        var clip = message.Clip is { } c
            ? new ClipRef(c.Media!, c.Kind == "voice" ? ClipKind.Voice : ClipKind.Video, c.Seconds, c.Bytes)
            : null;
        if (
            clip is not null
            && await pictures.ValidateClipAsync(gathering ?? "", Me().Member, clip, Context.ConnectionAborted)
                is { } wrong
        )
        {
            return new Ack(wrong, ClientId: message.ClientId);
        }

        var file = message.File is { } media
            ? await pictures.FileAsync(gathering!, Me().Member, media, Context.ConnectionAborted)
            : null;
        if (message.File is not null && file is null)
        {
            return new Ack(PostRefusals.File, ClientId: message.ClientId);
        }

        DateTimeOffset? until = message.Until is { } last ? DateTimeOffset.FromUnixTimeMilliseconds(last) : null;
        var ack = await Command(
            gathering,
            me => new Post(
                me,
                message.ClientId,
                Shape.Short(message.Text),
                message.ReplyTo,
                picture,
                clip,
                file,
                until,
                message.Good
            )
            {
                Meant = message.Meant?.OfType<string>().ToArray(),
            },
            message.ClientId,
            inside: true
        );
        if (ack.Refusal is null)
        {
            meter.Post(time.GetElapsedTime(started));
        }

        return ack;
    }

    public Task<IHubAnswer> Edit(string? gathering, long seq, string? clientId, string? text) =>
        Once(gathering, clientId, (me, id) => new Edit(me, seq, id, Shape.Short(text)), inside: true);

    public Task<IHubAnswer> React(string? gathering, long seq, string? emoji, bool on) =>
        Command(gathering, me => new React(me, seq, Shape.Short(emoji), on), inside: true);

    public Task<IHubAnswer> Hide(string? gathering, long seq, string? reason) =>
        Command(gathering, me => new Hide(me, seq, Shape.Short(reason)));

    /// <param name="reason">A text mutes, and null ends it.</param>
    public Task<IHubAnswer> Mute(string? gathering, string? member, string? reason) =>
        Command(gathering, me => new Mute(me, Shape.Short(member), Shape.Short(reason)));

    public Task<IHubAnswer> SlowMode(string? gathering, int seconds) =>
        Command(gathering, me => new SetSlowMode(me, seconds));

    public Task<IHubAnswer> Extend(string? gathering, int minutes) => Command(gathering, me => new Extend(me, minutes));

    public Task<IHubAnswer> Decide(string? gathering, string? clientId, string? text) =>
        Once(gathering, clientId, (me, id) => new Decide(me, id, Shape.Short(text)));

    public Task<IHubAnswer> Excuse(string? gathering, string? member, string? reason) =>
        Command(gathering, me => new ExcuseMember(me, Shape.Short(member), Shape.Short(reason)));

    public Task<IHubAnswer> SummonAgain(string? gathering) => Command(gathering, static me => new SummonAgain(me));

    public Task<IHubAnswer> Remind(string? gathering, string? member) =>
        Command(gathering, me => new Remind(me, Shape.Short(member)));

    public Task<IHubAnswer> Close(string? gathering) => Command(gathering, static me => new Close(me));

    /// <summary>
    /// A page has shown the summons, so the phone need not ring. Thousands say so within seconds, and a request each
    /// would fill the processor.
    /// </summary>
    public async Task<IHubAnswer> Shown(string? gathering, long until) =>
        new Done(
            Shape.Id(gathering) && Moments.Is(until)
                ? await inbox.Read(Me().Member, gathering, DateTimeOffset.FromUnixTimeMilliseconds(until))
                : CommonRefusals.Invalid
        );

    /// <summary>
    /// The page of an item is looked at, or <paramref name="heard"/>: its sound or video plays. Answers the same
    /// whatever the item is.
    /// </summary>
    public async Task<IHubAnswer> Reading(string? item, bool heard)
    {
        if (!Shape.Id(item))
        {
            return new Done(CommonRefusals.Invalid);
        }

        await reading.RecordHeartbeat(Me(), item, heard);
        return new Done();
    }

    /// <summary>Tells what is written below an item from here on, for as long as its page is open.</summary>
    public async Task<IHubAnswer> WatchItem(string? item, bool on)
    {
        var me = Me();
        if (!Shape.Id(item))
        {
            return new Done(CommonRefusals.Invalid);
        }

        if (on)
        {
            return new Done(await reflections.Watch(me, await actors.Get(me), item));
        }

        reflections.Unwatch(me, item);
        return new Done();
    }

    /// <summary>For pages that change with other people's taps: <see cref="OpenPages"/>.</summary>
    public Task<IHubAnswer> WatchPages(bool on)
    {
        Me().WatchesPages = on;
        return Task.FromResult<IHubAnswer>(new Done());
    }

    /// <summary>The author removes a message or a reflection.</summary>
    public Task<IHubAnswer> TakeBack(string? item, long seq) => Command(item, me => new TakeBack(me, seq));

    public async Task<IHubAnswer> PreparePoll(string? gathering, PollRequest? poll) =>
        RequestShape.Poll(poll) is { } form
            ? await Command(gathering, me => new PreparePoll(me, form))
            : new Ack(PollRefusals.Form);

    public Task<IHubAnswer> DropPoll(string? gathering, string? poll) =>
        Command(gathering, me => new DropPoll(me, Shape.Short(poll)));

    public Task<IHubAnswer> OpenPoll(string? gathering, string? poll) =>
        Command(gathering, me => new OpenPoll(me, Shape.Short(poll)));

    public Task<IHubAnswer> ClosePoll(string? gathering, string? poll) =>
        Command(gathering, me => new ClosePoll(me, Shape.Short(poll)));

    public Task<IHubAnswer> Vote(string? gathering, string? poll, string? clientId, int[]? choices) =>
        Once(gathering, clientId, (me, id) => new Vote(me, Shape.Short(poll), id, choices ?? []), inside: true);

    public Task<IHubAnswer> Cast(
        string? gathering,
        string? vote,
        string? clientId,
        int[]? choices,
        string?[]? writeIns
    ) =>
        Once(gathering, clientId, (me, id) =>
            new CastBallot(
                me,
                Shape.Short(vote),
                id,
                [.. (choices ?? []).Select(static c => (Choice)c)],
                [.. (writeIns ?? []).Select(Shape.Short)]
            )
        );

    public Task<IHubAnswer> SetPostingRules(string? gathering, string? text) =>
        Command(gathering, me => new SetPostingRules(me, Shape.Short(text)));

    public Task<IHubAnswer> AcceptRules(string? gathering, int version) =>
        Command(gathering, me => new AcceptRules(me, version));

    public Task<IHubAnswer> Flag(string? gathering, long seq, string? reason) =>
        Command(gathering, me => new Flag(me, seq, Shape.Short(reason)), inside: true);

    public Task<IHubAnswer> DismissFlags(string? gathering, long seq) =>
        Command(gathering, me => new DismissFlags(me, seq));

    public Task<IHubAnswer> Appeal(string? gathering, long seq, string? text) =>
        Command(gathering, me => new Appeal(me, seq, Shape.Short(text)));

    public Task<IHubAnswer> DecideAppeal(string? gathering, long seq, bool restore, string? note) =>
        Command(gathering, me => new DecideAppeal(me, seq, restore, Shape.Short(note)));

    public Task<IHubAnswer> RaiseHand(string? gathering, bool order) =>
        Command(gathering, me => new RaiseHand(me, order), inside: true);

    public Task<IHubAnswer> LowerHand(string? gathering, string? member) =>
        Command(gathering, me => new LowerHand(me, Shape.Short(member)));

    public Task<IHubAnswer> GiveFloor(string? gathering, string? member) =>
        Command(gathering, me => new GiveFloor(me, Shape.Short(member)));

    public Task<IHubAnswer> ClearQueue(string? gathering) => Command(gathering, static me => new LowerAllHands(me));

    public Task<IHubAnswer> EndFloor(string? gathering) => Command(gathering, static me => new EndFloor(me));

    public Task<IHubAnswer> PauseFloor(string? gathering, bool on) => Command(gathering, me => new PauseFloor(me, on));

    public Task<IHubAnswer> FloorRules(string? gathering, bool fair, int seconds) =>
        Command(gathering, me => new SetFloorRules(me, fair, seconds));

    public Task<IHubAnswer> Ask(string? gathering, string? clientId, string? text) =>
        Once(gathering, clientId, (me, id) => new AskQuestion(me, id, Shape.Short(text)), inside: true);

    public Task<IHubAnswer> MergeQuestion(string? gathering, long seq, long into) =>
        Command(gathering, me => new MergeQuestion(me, seq, into));

    public Task<IHubAnswer> AnswerQuestion(string? gathering, long seq, string? text) =>
        Command(gathering, me => new AnswerQuestion(me, seq, Shape.Short(text)));

    public async Task<IHubAnswer> WatchRoster(string? gathering, bool on)
    {
        var me = Me();
        if (!Shape.Id(gathering) || me.Seats.Find(gathering) is not { } seat || relays.Find(gathering) is not { } relay)
        {
            return new Done(GatheringRefusals.NotInside);
        }

        var actor = await actors.Get(me);
        if (relay.Room.AuthorizeRoster(actor) is { } notYours)
        {
            return new Done(notYours);
        }

        if (seat.WatchesRoster != on)
        {
            seat.RosterCursor = relay.Room.Watch(on);
            seat.WatchesRoster = on;
        }

        return new Done();
    }

    public async Task<IHubAnswer> WatchBranch(string? node, bool on)
    {
        var me = Me();
        if (!Shape.Id(node))
        {
            return new BranchWatched(null) { Refusal = CommonRefusals.Invalid };
        }

        if (!on)
        {
            branches.Unwatch(me, node);
            return new BranchWatched(new BranchLive(node, 0, time.GetUtcNow()));
        }

        var live = await branches.Watch(me, await actors.Get(me), node);
        // Who has just founded or joined something looks at its page before the standing read before has aged.
        if (live is null && OutsideTree.IsId(node) && await actors.Again(me.Member) is { } fresh)
        {
            live = await branches.Watch(me, me.Actor = fresh, node);
        }

        return live is not null
            ? new BranchWatched(live)
            : new BranchWatched(null) { Refusal = CommonRefusals.NotFound };
    }

    public async Task<IHubAnswer> Replay(string? gathering, long after, int count)
    {
        if (
            !Shape.Id(gathering)
            || Me().Seats.Find(gathering) is not { } seat
            || relays.Find(gathering) is not { } relay
        )
        {
            return new Replayed { Refusal = GatheringRefusals.NotInside };
        }

        return await relay.Replay(seat, after, Math.Clamp(count, 1, MaxReplay))
            ?? new Replayed { Refusal = CommonRefusals.NotFound };
    }

    /// <summary>A command that its sender named, so that sent again it is done once.</summary>
    private Task<IHubAnswer> Once(
        string? gathering,
        string? clientId,
        Func<Actor, string, RoomCommand> command,
        bool inside = false
    ) =>
        Shape.ClientId(clientId)
            ? Command(gathering, me => command(me, clientId), clientId, inside)
            : Task.FromResult<IHubAnswer>(new Ack(PostRefusals.ClientId, ClientId: clientId));

    private async Task<IHubAnswer> Command(
        string? gathering,
        Func<Actor, RoomCommand> command,
        string? clientId = null,
        bool inside = false
    )
    {
        var me = Me();
        if (!Shape.Id(gathering))
        {
            return new Ack(CommonRefusals.Invalid, ClientId: clientId);
        }

        // Below a study item and in a topic, whoever may read it is in.
        if (inside && !RoomId.IsThread(gathering) && me.Seats.Find(gathering) is null)
        {
            return new Ack(GatheringRefusals.NotInside, ClientId: clientId);
        }

        using var activity = LiveMeter.Source.StartActivity("command");
        var requested = command(await actors.Get(me));
        var answer = await relays.Gate(gathering).Submit(requested);
        if (
            answer.Refusal?.Rule == GatheringRefusals.NotInside.Rule
            && !me.IsProgram
            && me.Seats.Find(gathering) is { Watching: false } seat
            && relays.Find(gathering) is { } relay
        )
        {
            await relay.Review.Remind(seat);
            answer = await relays.Gate(gathering).Submit(requested);
        }

        activity
            ?.SetTag("gathering", gathering)
            .SetTag("command", requested.GetType().Name)
            .SetTag("seq", answer.Seq)
            .SetTag("refusal", answer.Refusal?.Rule);
        return Ack.From(answer, clientId);
    }

    private LiveConnection Me() => connections.Find(Context.ConnectionId) ?? throw new HubException();
}
