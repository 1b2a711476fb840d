using Grains.Gatherings;
using Modules.Meetings;
using Platform.Http;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// Handles what <see cref="ActivityHub"/>'s clients do in a room, which is a gathering, a chat or a discussion thread.
/// Commands go to the room's grain in batches. Reads are served from the relay, which is this server's copy of the
/// room. A connection has a seat in each room that it has joined. <c>gathering</c> is the id of any kind of room.
/// </summary>
public sealed class RoomService(
    RelayDirectory relays,
    ActorReader actors,
    AttachmentValidator attachments,
    SharedHighlights highlights,
    LiveMeter meter,
    TimeProvider time
)
{
    /// <summary>The most entries that one call of <see cref="Replay"/> returns.</summary>
    private const int MaxReplay = 300;

    /// <summary>Sends a command to the room's grain, and returns an <see cref="Ack"/> once it is committed or refused.</summary>
    /// <param name="create">Creates the command, given the caller's current rights.</param>
    /// <param name="needsSeat">Whether this connection must have joined the room.</param>
    public async Task<IHubAnswer> Send(
        LiveConnection caller,
        string? gathering,
        Func<Actor, RoomCommand> create,
        string? clientId = null,
        bool needsSeat = false
    )
    {
        if (!Shape.Id(gathering))
        {
            return new Ack(CommonRefusals.Invalid, ClientId: clientId);
        }

        // The thread of a study item or a forum topic has no seats, and is open to everybody who may read it.
        if (needsSeat && !RoomId.IsThread(gathering) && caller.Seats.Find(gathering) is null)
        {
            return new Ack(GatheringRefusals.NotInside, ClientId: clientId);
        }

        using var activity = LiveMeter.Source.StartActivity("command");
        var command = create(await actors.Get(caller));
        var answer = await relays.GetBatcher(gathering).Submit(command);
        // A new activation of the grain may not know of the seat yet, so report the seat and retry once. This is not
        // tried for an API token (a program) or an officer's console (watching).
        if (
            answer.Refusal?.Rule == GatheringRefusals.NotInside.Rule
            && !caller.IsProgram
            && relays.FindSeat(caller, gathering) is ({ Watching: false } seat, var relay)
        )
        {
            await relay.Review.EnterAgain(seat);
            answer = await relays.GetBatcher(gathering).Submit(command);
        }

        activity
            ?.SetTag("gathering", gathering)
            .SetTag("command", command.GetType().Name)
            .SetTag("seq", answer.Seq)
            .SetTag("refusal", answer.Refusal?.Rule);
        return Ack.From(answer, clientId);
    }

    /// <summary>Sends a command with an id that the client chose, which makes a retry idempotent.</summary>
    public Task<IHubAnswer> SendOnce(
        LiveConnection caller,
        string? gathering,
        string? clientId,
        Func<Actor, string, RoomCommand> create,
        bool needsSeat = false
    ) =>
        Shape.ClientId(clientId)
            ? Send(caller, gathering, actor => create(actor, clientId), clientId, needsSeat)
            : Task.FromResult<IHubAnswer>(new Ack(PostRefusals.ClientId, ClientId: clientId));

    /// <summary>Validates a message and the uploads that it refers to, and posts it.</summary>
    public async Task<IHubAnswer> Post(
        LiveConnection caller,
        string? gathering,
        PostRequest? message,
        CancellationToken cancellation
    )
    {
        if (message is null || !Shape.ClientId(message.ClientId))
        {
            return new Ack(PostRefusals.ClientId, ClientId: message?.ClientId);
        }

        if (
            !RequestShape.IsValidPicture(message.Picture)
            || !RequestShape.IsValidClip(message.Clip)
            || !RequestShape.AreValidMentions(gathering, message.Meant)
            || !RequestShape.AreValidExtras(gathering, message)
        )
        {
            return new Ack(CommonRefusals.Invalid, ClientId: message.ClientId);
        }

        var started = time.GetTimestamp();
        var picture = message.Picture is { } p ? new PictureRef(p.Media!, p.Width, p.Height) : null;
        if (
            picture is not null
            && await attachments.ValidatePostAsync(gathering ?? "", caller.Member, picture, cancellation)
                is { } badPicture
        )
        {
            return new Ack(badPicture, ClientId: message.ClientId);
        }

        var clip = message.Clip is { } c
            ? new ClipRef(c.Media!, c.Kind == "voice" ? ClipKind.Voice : ClipKind.Video, c.Seconds, c.Bytes)
            : null;
        if (
            clip is not null
            && await attachments.ValidateClipAsync(gathering ?? "", caller.Member, clip, cancellation) is { } badClip
        )
        {
            return new Ack(badClip, ClientId: message.ClientId);
        }

        var file = message.File is { } media
            ? await attachments.FileAsync(gathering!, caller.Member, media, cancellation)
            : null;
        if (message.File is not null && file is null)
        {
            return new Ack(PostRefusals.File, ClientId: message.ClientId);
        }

        DateTimeOffset? pinnedUntil = message.Until is { } last ? DateTimeOffset.FromUnixTimeMilliseconds(last) : null;
        var ack = await Send(
            caller,
            gathering,
            actor => new Post(
                actor,
                message.ClientId,
                Shape.Short(message.Text),
                message.ReplyTo,
                picture,
                clip,
                file,
                pinnedUntil,
                message.Good // It reports a good deed.
            )
            {
                Meant = message.Meant?.OfType<string>().ToArray(),
            },
            message.ClientId,
            needsSeat: true
        );
        if (ack.Refusal is null)
        {
            meter.Post(time.GetElapsedTime(started));
        }

        return ack;
    }

    /// <summary>Returns the log entries that follow the sequence number <paramref name="after"/>.</summary>
    public async Task<IHubAnswer> Replay(LiveConnection caller, string? gathering, long after, int count)
    {
        if (relays.FindSeat(caller, gathering) is not var (seat, relay))
        {
            return new Replayed { Refusal = GatheringRefusals.NotInside };
        }

        return await relay.Replay(seat, after, Math.Clamp(count, 1, MaxReplay))
            ?? new Replayed { Refusal = CommonRefusals.NotFound };
    }

    /// <summary>
    /// Returns a meeting's leading messages and questions. The seat proves that the caller may read the log, so thousands can
    /// call this without a query each.
    /// </summary>
    public async Task<IHubAnswer> GetHighlights(LiveConnection caller, string? gathering)
    {
        if (relays.FindSeat(caller, gathering) is not var (seat, relay))
        {
            return new Done(GatheringRefusals.NotInside);
        }

        return RoomId.IsMeeting(seat.Gathering) ? await highlights.Get(relay.Room) : new Done(CommonRefusals.Invalid);
    }

    /// <summary>Starts or stops the <c>roster</c> events, which show an officer who has come and gone.</summary>
    public async Task<IHubAnswer> WatchRoster(LiveConnection caller, string? gathering, bool on)
    {
        if (relays.FindSeat(caller, gathering) is not var (seat, relay))
        {
            return new Done(GatheringRefusals.NotInside);
        }

        var actor = await actors.Get(caller);
        if (relay.Room.AuthorizeRoster(actor) is { } refusal)
        {
            return new Done(refusal);
        }

        if (seat.WatchesRoster != on)
        {
            seat.RosterCursor = relay.Room.WatchRoster(on);
            seat.WatchesRoster = on;
        }

        return new Done();
    }

    /// <summary>Starts or stops the <c>units</c> events, which show an officer the seats of each branch, or of their own.</summary>
    public async Task<IHubAnswer> WatchUnits(LiveConnection caller, string? gathering, bool on)
    {
        if (relays.FindSeat(caller, gathering) is not var (seat, relay))
        {
            return new Done(GatheringRefusals.NotInside);
        }

        if (!on)
        {
            relay.Units.Unwatch(seat);
            return new Done();
        }

        return new Done(
            RoomId.IsMeeting(seat.Gathering)
                ? await relay.Units.Watch(seat, await actors.Get(caller), time.Milliseconds())
                : CommonRefusals.NotFound
        );
    }

    /// <summary>Returns the id of the caller's discussion group, a room of its own that the client joins beside the meeting.</summary>
    public async Task<IHubAnswer> FindGroup(LiveConnection caller, string? gathering)
    {
        if (!Shape.Id(gathering) || caller.Seats.Find(gathering) is null)
        {
            return new GroupFound(GatheringRefusals.NotInside, null);
        }

        var answer = await relays.GetBatcher(gathering).Submit(new FindGroup(await actors.Get(caller)));
        return new GroupFound(answer.Refusal, answer.Group);
    }
}
