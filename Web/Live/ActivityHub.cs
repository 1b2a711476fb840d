using Grains.Gatherings;
using Microsoft.AspNetCore.SignalR;
using Platform.Http;

namespace Web.Live;

/// <summary>
/// The SignalR hub at <c>/hub</c>, through which clients take part in gatherings and chats (docs/api/protocol.md). Each method
/// passes its call to a service, most of them as a command for the room's grain, which decides who may do what. A refusal is
/// returned as an answer and never thrown; <see cref="HubGuard"/> turns any exception into a refusal without details.
/// </summary>
/// <remarks>
/// A room is a gathering (a meeting) or a chat, and <c>gathering</c> is its id. <c>seq</c> is the sequence number of an entry in
/// the room's log. <c>clientId</c> is an idempotency key, and <c>needsSeat</c> requires that the connection has joined the room.
/// Arguments are nullable because clients may send anything; <c>Shape.Short</c> turns one into a string of bounded length.
/// The events are declared in <see cref="IActivityClient"/>. They are encoded once and written straight to the connections,
/// so <see cref="Hub.Clients"/> and <see cref="Hub.Groups"/> are not supported.
/// </remarks>
public sealed class ActivityHub(
    ArrivalService arrival,
    RoomService rooms,
    RoundService rounds,
    VoiceService voice,
    PageService pages
) : Hub
{
    private LiveConnection Caller => LiveCaller.From(Context.Features).Connection ?? throw new HubException();

    // Connecting, joining and leaving (docs/api/rooms.md)

    public Task<IHubAnswer> Hello(HelloRequest? request) => arrival.Greet(Caller, request);

    /// <summary>Does <see cref="Hello"/>, <see cref="Join"/> and <see cref="Listen"/> in one call.</summary>
    public Task<IHubAnswer> Arrive(string? gathering, ArriveRequest? request) =>
        arrival.Arrive(Caller, gathering, request);

    /// <summary>Joins a room. To resume, a client passes the log's version (<paramref name="epoch"/>) and the last entry that it has.</summary>
    public Task<IHubAnswer> Join(string? gathering, string? epoch, long? lastSeq) =>
        arrival.Join(Caller, gathering, epoch, lastSeq, watching: false);

    /// <summary>Like <see cref="Join"/>, for officers who follow the room from the console.</summary>
    public Task<IHubAnswer> Watch(string? gathering, string? epoch, long? lastSeq) =>
        arrival.Join(Caller, gathering, epoch, lastSeq, watching: true);

    public Task<IHubAnswer> Leave(string? gathering) => arrival.Leave(Caller, gathering);

    // Reading a room

    public Task<IHubAnswer> Replay(string? gathering, long after, int count) =>
        rooms.Replay(Caller, gathering, after, count);

    public Task<IHubAnswer> Highlights(string? gathering) => rooms.GetHighlights(Caller, gathering);

    public Task<IHubAnswer> WatchRoster(string? gathering, bool on) => rooms.WatchRoster(Caller, gathering, on);

    public Task<IHubAnswer> WatchUnits(string? gathering, bool on) => rooms.WatchUnits(Caller, gathering, on);

    /// <summary>Returns the room of the caller's discussion group, while the meeting is split into groups.</summary>
    public Task<IHubAnswer> FindGroup(string? gathering) => rooms.FindGroup(Caller, gathering);

    // Messages and questions

    public Task<IHubAnswer> Post(string? gathering, PostRequest? message) =>
        rooms.Post(Caller, gathering, message, Context.ConnectionAborted);

    public Task<IHubAnswer> Edit(string? gathering, long seq, string? clientId, string? text) =>
        rooms.SendOnce(
            Caller,
            gathering,
            clientId,
            (actor, id) => new Edit(actor, seq, id, Shape.Short(text)),
            needsSeat: true
        );

    public Task<IHubAnswer> React(string? gathering, long seq, string? emoji, bool on) =>
        rooms.Send(Caller, gathering, actor => new React(actor, seq, Shape.Short(emoji), on), needsSeat: true);

    /// <summary>Removes the caller's own message from a room, or their reflection from a study item.</summary>
    public Task<IHubAnswer> TakeBack(string? item, long seq) =>
        rooms.Send(Caller, item, actor => new TakeBack(actor, seq));

    public Task<IHubAnswer> Ask(string? gathering, string? clientId, string? text) =>
        rooms.SendOnce(
            Caller,
            gathering,
            clientId,
            (actor, id) => new AskQuestion(actor, id, Shape.Short(text)),
            needsSeat: true
        );

    public Task<IHubAnswer> MergeQuestion(string? gathering, long seq, long into) =>
        rooms.Send(Caller, gathering, actor => new MergeQuestion(actor, seq, into));

    public Task<IHubAnswer> AnswerQuestion(string? gathering, long seq, string? text) =>
        rooms.Send(Caller, gathering, actor => new AnswerQuestion(actor, seq, Shape.Short(text)));

    // Moderation

    public Task<IHubAnswer> Hide(string? gathering, long seq, string? reason) =>
        rooms.Send(Caller, gathering, actor => new Hide(actor, seq, Shape.Short(reason)));

    /// <param name="reason">A text mutes the member, and null unmutes them.</param>
    public Task<IHubAnswer> Mute(string? gathering, string? member, string? reason) =>
        rooms.Send(Caller, gathering, actor => new Mute(
            actor,
            Shape.Short(member),
            reason is null ? null : Shape.Short(reason)
        ));

    public Task<IHubAnswer> SlowMode(string? gathering, int seconds) =>
        rooms.Send(Caller, gathering, actor => new SetSlowMode(actor, seconds));

    public Task<IHubAnswer> Pin(string? gathering, long seq, bool on) =>
        rooms.Send(Caller, gathering, actor => new PinMessage(actor, seq, on));

    public Task<IHubAnswer> PauseWriting(string? gathering, bool on) =>
        rooms.Send(Caller, gathering, actor => new PauseWriting(actor, on));

    public Task<IHubAnswer> SetPostingRules(string? gathering, string? text) =>
        rooms.Send(Caller, gathering, actor => new SetPostingRules(actor, Shape.Short(text)));

    public Task<IHubAnswer> AcceptRules(string? gathering, int version) =>
        rooms.Send(Caller, gathering, actor => new AcceptRules(actor, version));

    public Task<IHubAnswer> Flag(string? gathering, long seq, string? reason) =>
        rooms.Send(Caller, gathering, actor => new Flag(actor, seq, Shape.Short(reason)), needsSeat: true);

    public Task<IHubAnswer> DismissFlags(string? gathering, long seq) =>
        rooms.Send(Caller, gathering, actor => new DismissFlags(actor, seq));

    public Task<IHubAnswer> Appeal(string? gathering, long seq, string? text) =>
        rooms.Send(Caller, gathering, actor => new Appeal(actor, seq, Shape.Short(text)));

    public Task<IHubAnswer> DecideAppeal(string? gathering, long seq, bool restore, string? note) =>
        rooms.Send(Caller, gathering, actor => new DecideAppeal(actor, seq, restore, Shape.Short(note)));

    // Running a meeting

    public Task<IHubAnswer> Extend(string? gathering, int minutes) =>
        rooms.Send(Caller, gathering, actor => new Extend(actor, minutes));

    /// <summary>Puts a decision of the meeting on record.</summary>
    public Task<IHubAnswer> Decide(string? gathering, string? clientId, string? text) =>
        rooms.SendOnce(Caller, gathering, clientId, (actor, id) => new Decide(actor, id, Shape.Short(text)));

    public Task<IHubAnswer> Excuse(string? gathering, string? member, string? reason) =>
        rooms.Send(Caller, gathering, actor => new ExcuseMember(actor, Shape.Short(member), Shape.Short(reason)));

    /// <summary>Notifies the members who are still absent once more.</summary>
    public Task<IHubAnswer> SummonAgain(string? gathering) =>
        rooms.Send(Caller, gathering, static actor => new SummonAgain(actor));

    public Task<IHubAnswer> Remind(string? gathering, string? member) =>
        rooms.Send(Caller, gathering, actor => new Remind(actor, Shape.Short(member)));

    public Task<IHubAnswer> Close(string? gathering) => rooms.Send(Caller, gathering, static actor => new Close(actor));

    // Polls and formal votes

    public Task<IHubAnswer> PreparePoll(string? gathering, PollRequest? poll) =>
        RequestShape.ParsePoll(poll) is { } form
            ? rooms.Send(Caller, gathering, actor => new PreparePoll(actor, form))
            : Completed(new Ack(PollRefusals.Form));

    public Task<IHubAnswer> DropPoll(string? gathering, string? poll) =>
        rooms.Send(Caller, gathering, actor => new DropPoll(actor, Shape.Short(poll)));

    public Task<IHubAnswer> OpenPoll(string? gathering, string? poll) =>
        rooms.Send(Caller, gathering, actor => new OpenPoll(actor, Shape.Short(poll)));

    public Task<IHubAnswer> ClosePoll(string? gathering, string? poll) =>
        rooms.Send(Caller, gathering, actor => new ClosePoll(actor, Shape.Short(poll)));

    /// <summary>Answers a poll.</summary>
    public Task<IHubAnswer> Vote(string? gathering, string? poll, string? clientId, int[]? choices) =>
        rooms.SendOnce(
            Caller,
            gathering,
            clientId,
            (actor, id) => new Vote(actor, Shape.Short(poll), id, choices ?? []),
            needsSeat: true
        );

    /// <summary>Casts a ballot in a formal vote.</summary>
    public Task<IHubAnswer> Cast(
        string? gathering,
        string? vote,
        string? clientId,
        int[]? choices,
        string?[]? writeIns
    ) =>
        rooms.SendOnce(Caller, gathering, clientId, (actor, id) =>
            new CastBallot(
                actor,
                Shape.Short(vote),
                id,
                [.. (choices ?? []).Select(static c => (Choice)c)],
                [.. (writeIns ?? []).Select(Shape.Short)]
            )
        );

    // The floor, which is the right to speak

    /// <summary>Asks for the floor. <paramref name="order"/> marks the request as a point of order.</summary>
    public Task<IHubAnswer> RaiseHand(string? gathering, bool order) =>
        rooms.Send(Caller, gathering, actor => new RaiseHand(actor, order), needsSeat: true);

    public Task<IHubAnswer> LowerHand(string? gathering, string? member) =>
        rooms.Send(Caller, gathering, actor => new LowerHand(actor, Shape.Short(member)));

    public Task<IHubAnswer> GiveFloor(string? gathering, string? member) =>
        rooms.Send(Caller, gathering, actor => new GiveFloor(actor, Shape.Short(member)));

    public Task<IHubAnswer> InviteToSpeak(string? gathering, string? member) =>
        rooms.Send(Caller, gathering, actor => new GiveFloor(actor, Shape.Short(member)) { IsInvitation = true });

    public Task<IHubAnswer> ClearQueue(string? gathering) =>
        rooms.Send(Caller, gathering, static actor => new LowerAllHands(actor));

    public Task<IHubAnswer> EndFloor(string? gathering) =>
        rooms.Send(Caller, gathering, static actor => new EndFloor(actor));

    public Task<IHubAnswer> PauseFloor(string? gathering, bool on) =>
        rooms.Send(Caller, gathering, actor => new PauseFloor(actor, on));

    /// <summary>
    /// Sets whether those who have spoken least go first, and the time for each speaker (0: no limit).
    /// </summary>
    public Task<IHubAnswer> FloorRules(string? gathering, bool fair, int seconds) =>
        rooms.Send(Caller, gathering, actor => new SetFloorRules(actor, fair, seconds));

    // Rounds (大家说), in which everybody writes an opinion and judges those of others (docs/api/rounds.md)

    public Task<IHubAnswer> OpenRound(string? gathering, string? clientId, string? question, int? minutes) =>
        rooms.SendOnce(Caller, gathering, clientId, (actor, id) =>
            new OpenRound(actor, id, Shape.Short(question), minutes ?? RoundLimits.DefaultMinutes)
        );

    public Task<IHubAnswer> ExtendRound(string? gathering, int round, int minutes) =>
        rooms.Send(Caller, gathering, actor => new ExtendRound(actor, round, minutes));

    public Task<IHubAnswer> EndWriting(string? gathering, int round) =>
        rooms.Send(Caller, gathering, actor => new AdvanceRound(actor, round, RoundStage.Judging));

    public Task<IHubAnswer> CloseRound(string? gathering, int round) =>
        rooms.Send(Caller, gathering, actor => new AdvanceRound(actor, round, RoundStage.Closed));

    public Task<IHubAnswer> PublishRound(string? gathering, int round) =>
        rooms.Send(Caller, gathering, actor => new AdvanceRound(actor, round, RoundStage.Published));

    /// <summary>Returns the round's leading results.</summary>
    public Task<IHubAnswer> ReadRound(string? gathering, int round) => rounds.Read(Caller, gathering, round);

    public Task<IHubAnswer> FindOpinion(string? gathering, string? opinion) =>
        rounds.FindOpinion(Caller, gathering, opinion);

    /// <summary>Returns the caller's view of the round, with opinions that resemble the draft in <paramref name="typed"/>.</summary>
    public Task<IHubAnswer> LookAtRound(string? gathering, int round, string? typed) =>
        rounds.Send(Caller, gathering, actor => new ViewRound(actor, round, Shape.Short(typed)));

    /// <summary>
    /// <paramref name="key"/> is a random key of the device. It identifies retries and proves authorship.
    /// </summary>
    public Task<IHubAnswer> GiveOpinion(string? gathering, int round, string? key, string? text, bool named) =>
        rounds.Send(Caller, gathering, actor => new GiveOpinion(
            actor,
            round,
            Shape.Short(key),
            Shape.Short(text),
            named
        ));

    /// <summary>Supports an existing opinion instead of writing one.</summary>
    public Task<IHubAnswer> JoinOpinion(string? gathering, int round, string? opinion) =>
        rounds.Send(Caller, gathering, actor => new JoinOpinion(actor, round, Shape.Short(opinion)));

    public Task<IHubAnswer> WithdrawOpinion(string? gathering, int round, string? opinion) =>
        rounds.Send(Caller, gathering, actor => new WithdrawOpinion(actor, round, Shape.Short(opinion)));

    /// <summary>
    /// Gives the caller the next opinion to judge, with <paramref name="more"/> even when a pause is due.
    /// </summary>
    public Task<IHubAnswer> DealOpinion(string? gathering, int round, bool more) =>
        rounds.Send(Caller, gathering, actor => new DealOpinion(actor, round, more));

    public Task<IHubAnswer> JudgeOpinion(string? gathering, int round, string? opinion, string? stance, bool more) =>
        RequestShape.ParseStance(stance) is { } known
            ? rounds.Send(Caller, gathering, actor => new JudgeOpinion(actor, round, Shape.Short(opinion), known, more))
            : Completed(new Dealt(CommonRefusals.Invalid));

    // Listening and speaking (docs/api/voice.md)

    /// <param name="form"><c>binary</c>, <c>text</c> or <c>silent</c>, or null to stop listening.</param>
    public Task<IHubAnswer> Listen(string? gathering, string? form) =>
        Completed(new Done(voice.Listen(Caller, gathering, form)));

    /// <summary>Confirms that this many more bytes of sound have reached the client.</summary>
    public Task<IHubAnswer> Heard(int bytes)
    {
        Caller.Voice?.Listening?.Listener?.Confirm(bytes);
        return Completed(new Done());
    }

    /// <summary>
    /// Opens or, after a lost connection, resumes a microphone. Its number is the answer's <c>seq</c>.
    /// </summary>
    public Task<IHubAnswer> OpenMicrophone(string? gathering, string? clientId, bool resume) =>
        voice.OpenMicrophone(Caller, gathering, clientId, resume);

    public Task<IHubAnswer> CloseMicrophone(string? gathering, int number) =>
        rooms.Send(Caller, gathering, actor => new CloseMicrophone(actor, number));

    /// <summary>Sends sound packets, in base64. Success means that they reached this server, not that anybody heard them.</summary>
    public Task<IHubAnswer> Sound(string? packets) => Completed(new Done(voice.ForwardSound(Caller, packets)));

    // Pages outside a room

    public Task<IHubAnswer> WatchBranch(string? node, bool on) => pages.WatchBranch(Caller, node, on);

    public Task<IHubAnswer> WatchParticipation(string? node, bool on) => pages.WatchParticipation(Caller, node, on);

    public Task<IHubAnswer> WatchItem(string? item, bool on) => pages.WatchStudyItem(Caller, item, on);

    /// <summary>Subscribes to the notices of <see cref="OpenPages"/>, for pages that change with what other people do.</summary>
    public Task<IHubAnswer> WatchPages(bool on)
    {
        Caller.WatchesPages = on;
        return Completed(new Done());
    }

    /// <summary>
    /// Reports that a page has shown the summonses to the gathering up to the Unix milliseconds
    /// <paramref name="until"/>.
    /// </summary>
    public Task<IHubAnswer> Shown(string? gathering, long until) => pages.MarkSummonsShown(Caller, gathering, until);

    /// <summary>Reports that a study item is being viewed or, with <paramref name="heard"/>, that its sound or video is playing.</summary>
    public Task<IHubAnswer> Reading(string? item, bool heard) => pages.RecordReading(Caller, item, heard);

    private static Task<IHubAnswer> Completed(IHubAnswer answer) => Task.FromResult(answer);
}
