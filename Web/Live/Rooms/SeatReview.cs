using System.Collections.Concurrent;
using Grains.Gatherings;

namespace Web.Live;

/// <summary>
/// Checks again whether the seats (joined connections) of a room may stay, after rights have changed or the grain has
/// restarted, and removes those that may not. It submits the <c>Enter</c> command again for each, so the same rule
/// grants a seat and keeps it.
/// </summary>
public sealed class SeatReview(GatheringRelay relay, CommandBatcher batcher, ILiveGrains grains)
{
    private readonly ConcurrentQueue<RelaySeat> _unanswered = new();
    private string? _recorder;
    private Task _reportingMove = Task.CompletedTask;

    private string Id => relay.Room.Gathering;

    /// <summary>Checks the seat again if the person's rights have changed since its last check.</summary>
    /// <param name="always">Forces the check, after a change that the cached rights may not show.</param>
    public void ReviewIfRightsChanged(RelaySeat seat, bool always = false)
    {
        if (always || !seat.Connection.Actor.HasRightsOf(seat.CheckedActor))
        {
            Review(seat).Ignore();
        }
    }

    /// <summary>Checks all seats again if the room's organisation has moved to this path in the tree.</summary>
    public void ReviewIfMoved(string path)
    {
        if (path != relay.Room.Info!.NodePath)
        {
            relay.Room.Move(path);
            _reportingMove = grains.Room(Id).Moved(path);
            ReviewAll();
        }
    }

    /// <summary>
    /// Checks the former minute-taker (记录人) after a change, because that role may have been their only right to be
    /// here.
    /// </summary>
    public void ReviewFormerRecorder()
    {
        var recorder = relay.Room.Proceedings?.Recorder?.Member;
        if (Interlocked.Exchange(ref _recorder, recorder) is { } former && former != recorder)
        {
            foreach (var seat in SeatsOf(former))
            {
                Review(seat).Ignore();
            }
        }
    }

    /// <summary>Checks all seats, which also introduces their devices to a new grain activation.</summary>
    public void ReviewAll()
    {
        foreach (var seat in relay.Fan.GetSeats())
        {
            Review(seat).Ignore();
        }
    }

    /// <summary>
    /// Reviews one seat now, which announces it to a new activation that a command has reached first.
    /// </summary>
    public Task EnterAgain(RelaySeat seat) => Review(seat);

    /// <summary>Repeats the checks for which the grain could not be reached.</summary>
    public void Retry()
    {
        for (var left = _unanswered.Count; left > 0 && _unanswered.TryDequeue(out var seat); left--)
        {
            Review(seat).Ignore();
        }
    }

    public void Dismiss(string member)
    {
        foreach (var seat in SeatsOf(member))
        {
            Dismiss(seat);
        }
    }

    private async Task Review(RelaySeat seat)
    {
        var device = seat.Connection;
        var isOfficer = !RoomId.IsGroup(Id) && RosterScope.IsOfficer(relay.Room.Info!, device.Actor);
        var haveRightsChanged = !device.Actor.HasRightsOf(seat.CheckedActor);
        seat.IsOutdated |= isOfficer != seat.Officer;
        (seat.Officer, seat.CheckedActor) = (isOfficer, device.Actor);
        // A failure can be ignored: a grain that misses a move can no longer commit, and its successor causes another
        // review of all seats.
        await _reportingMove.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var refusal = await device.RunJoinOrLeave(() => RequestAdmission(seat));
        if (refusal?.Status == StatusCodes.Status503ServiceUnavailable)
        {
            _unanswered.Enqueue(seat);
        }
        else if (haveRightsChanged && refusal?.Rule == GatheringRefusals.NotOpen.Rule)
        {
            // A room that has just closed no longer checks seats. The client can read its log over HTTP, which does
            // check rights.
            Dismiss(seat);
        }
        else if (seat is { IsOutdated: true, Left: false })
        {
            // The device joins again, and so learns that it has become an officer or is one no more.
            seat.IsOutdated = false;
            device.Push(Events.Notice(new Notice(NoticeKinds.Seat, Id)));
        }
    }

    /// <summary>Asks the grain to admit the seat again, and dismisses it if it has lost its right. Returns the grain's refusal, if any.</summary>
    private async Task<Refusal?> RequestAdmission(RelaySeat seat)
    {
        var device = seat.Connection;
        if (seat.Left || device.Gone || device.IsClosing)
        {
            return null;
        }

        var enter = new Enter(device.Actor, device.Id, seat.Watching)
        {
            IsProgram = device.IsProgram,
            Session = device.Session,
        };
        var refusal = (await batcher.Submit(enter)).Refusal;
        var isShutOut =
            refusal?.Rule == CommonRefusals.NotFound.Rule || refusal?.Rule == RightRefusals.ResetAccount.Rule;
        var mustGo = isShutOut || refusal?.Rule == RightRefusals.OfficerOnly.Rule;
        if (mustGo)
        {
            Dismiss(seat);
        }

        if (mustGo || device.Gone)
        {
            // Lost gives the grace period of a lost connection. It is for somebody who may no longer watch from the
            // officers' console but can take an ordinary seat. Somebody who is shut out leaves at once.
            await batcher.Submit(new Exit(device.Actor, device.Id, Lost: !isShutOut));
        }

        return refusal;
    }

    // Takes the seat away. The notice makes the device try to join again, and the answer to that says why it is refused.
    private void Dismiss(RelaySeat seat)
    {
        if (seat.Connection.Seats.Take(Id) is { } taken)
        {
            relay.Leave(taken);
            seat.Connection.Push(
                Events.Notice(new Notice(RoomId.IsMeeting(Id) ? NoticeKinds.Seat : NoticeKinds.Chat, Id))
            );
        }
    }

    private IEnumerable<RelaySeat> SeatsOf(string member) =>
        relay.Fan.GetSeats().Where(seat => seat.Connection.Member == member);
}
