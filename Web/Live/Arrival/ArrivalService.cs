using Grains.Gatherings;
using Modules.Meetings;
using Platform.Http;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// Greets a new connection, and takes it into and out of rooms, for <see cref="ActivityHub"/>. Joining has two steps: the room's
/// grain admits the member, and then this server's relay of the room gives the connection a seat, to which it sends frames.
/// </summary>
public sealed class ArrivalService(
    HubConnections connections,
    RelayDirectory relays,
    ActorReader actors,
    WaitingLine waitingLine,
    Pace pace,
    Departures departures,
    RunningGatheringsCache running,
    UnnamedParts unnamed,
    VoiceService voice,
    ILiveGrains grains,
    LiveOptions options,
    TimeProvider time
)
{
    /// <summary>
    /// Returns the study points that the client has missed, and the member's open gatherings. It also says whether no
    /// news was sent lately (calm), and whether the node sends a regular sign of life (pulse).
    /// </summary>
    public async Task<IHubAnswer> Greet(LiveConnection caller, HelloRequest? request)
    {
        var actor = await actors.Get(caller);
        var missed = request?.PointsSeq is { } seq and >= 0 ? await grains.Member(caller.Member).Replay(seq) : [];
        return new Welcome(actor, time.GetUtcNow(), missed, await running.GetForMember(actor))
        {
            Calm = connections.IsCalm,
            HasPulse = options.IsInCluster,
        };
    }

    /// <summary>Waits in the admission queue, which paces a crowd of arrivals, and then greets, joins and starts the sound as requested.</summary>
    public Task<IHubAnswer> Arrive(LiveConnection caller, string? gathering, ArriveRequest? request) =>
        Shape.Id(gathering) && RequestShape.IsSoundForm(request?.Listen)
            ? caller.RunJoinOrLeave(() => QueueAndTakeSeat(caller, gathering, request))
            : Task.FromResult<IHubAnswer>(new Joined { Refusal = CommonRefusals.Invalid });

    /// <summary>Joins a room. A client that reconnects passes the epoch (version of the room's log) and its last sequence number.</summary>
    /// <param name="watching">Whether an officer follows the room from the console.</param>
    public Task<IHubAnswer> Join(
        LiveConnection caller,
        string? gathering,
        string? epoch,
        long? lastSeq,
        bool watching
    ) => caller.RunJoinOrLeave(() => TakeSeat(caller, gathering, epoch, lastSeq, watching));

    public Task<IHubAnswer> Leave(LiveConnection caller, string? gathering) =>
        caller.RunJoinOrLeave(() => GiveUpSeat(caller, gathering));

    private async Task<IHubAnswer> QueueAndTakeSeat(LiveConnection caller, string gathering, ArriveRequest? request)
    {
        if (!caller.Gone)
        {
            await waitingLine.WaitForTurn(caller.Actor, gathering, Lane.Seat);
        }

        if (caller.Gone)
        {
            return new Joined { Refusal = CommonRefusals.Busy };
        }

        // The greeting comes first, so that its failure leaves no seat of which the client knows nothing.
        var welcome = request?.Hello is null ? null : await Greet(caller, request.Hello);
        var answer = await TakeSeat(caller, gathering, epoch: null, lastSeq: null, watching: false);
        if (answer is not Joined { Refusal: null } joined || caller.Gone)
        {
            return answer;
        }

        pace.RecordArrival();
        var hasVoice = joined.Snapshot?.State.Proceedings.Voice is not null;
        // Listen starts the sound, and returns a refusal or null.
        var isListening = hasVoice && request?.Listen is { } form && voice.Listen(caller, gathering, form) is null;
        return joined with { Welcome = (Welcome?)welcome, IsListening = isListening };
    }

    private async Task<IHubAnswer> TakeSeat(
        LiveConnection caller,
        string? gathering,
        string? epoch,
        long? lastSeq,
        bool watching
    )
    {
        if (HasDisconnected(caller))
        {
            return new Joined { Refusal = CommonRefusals.Busy };
        }

        if (!Shape.Id(gathering) || epoch?.Length > Shape.MaxId)
        {
            return new Joined { Refusal = CommonRefusals.Invalid };
        }

        if (caller.Seats.Count >= LiveConnection.MaxRooms && caller.Seats.Find(gathering) is null)
        {
            return new Joined { Refusal = CommonRefusals.TooMany };
        }

        var actor = await actors.Get(caller);
        var entered = await relays
            .GetBatcher(gathering)
            .Submit(new Enter(actor, caller.Id, watching) { IsProgram = caller.IsProgram, Session = caller.Session });
        if (entered.Refusal is not null || entered.Entrance is not { } entrance)
        {
            return new Joined { Refusal = entered.Refusal ?? CommonRefusals.Busy };
        }

        // An idle relay may end while the connection joins it. The second attempt then starts a new one.
        for (var attempt = 0; attempt < 2 && !caller.Gone; attempt++)
        {
            if (await relays.Open(gathering) is not { } relay)
            {
                return new Joined { Refusal = GatheringRefusals.NotOpen };
            }

            var withheldNames = await unnamed.For(relay.Room.Info!, relay.Room.Proceedings, actor);
            if (await relay.Join(caller, entrance, epoch, lastSeq, watching, withheldNames) is { } joined)
            {
                // The member's rights may have changed while there was no seat to review.
                joined.Seat!.CheckedActor = actor;
                relay.Review.ReviewIfRightsChanged(joined.Seat);
                // If the client disconnected meanwhile, the disconnect did not see this seat.
                if (caller.Gone)
                {
                    connections.Vacate(caller);
                }

                return joined;
            }
        }

        return new Joined { Refusal = CommonRefusals.Busy };
    }

    private async Task<IHubAnswer> GiveUpSeat(LiveConnection caller, string? gathering)
    {
        if (HasDisconnected(caller))
        {
            return new Done(CommonRefusals.Busy);
        }

        if (!Shape.Id(gathering))
        {
            return new Done(GatheringRefusals.NotInside);
        }

        if (caller.Seats.Take(gathering) is not { } seat)
        {
            // The member may have left while offline, and an earlier connection of this session may still count as
            // inside.
            return new Done(await departures.LeaveAsync(caller, gathering));
        }

        relays.Find(gathering)?.Leave(seat);
        await relays.GetBatcher(gathering).Submit(new Exit(caller.Actor, caller.Id, Lost: false));
        return new Done();
    }

    /// <summary>A join or leave waits for the one before it, and the connection may end in that time.</summary>
    private bool HasDisconnected(LiveConnection caller) => connections.Find(caller.Id) is null;
}
