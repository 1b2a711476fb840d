using System.Collections.Concurrent;
using Grains.Gatherings;
using Microsoft.AspNetCore.Http;

namespace Web.Live;

/// <summary>
/// Takes a seat away when its right has gone. The device enters its room again, so the rule that keeps a seat is the very
/// rule that gave it.
/// </summary>
public sealed class SeatReview(GatheringRelay relay, CommandBatcher batcher, ILiveGrains grains)
{
    private readonly ConcurrentQueue<RelaySeat> _unanswered = new();
    private string? _recorder;
    private Task _moving = Task.CompletedTask;

    private string Id => relay.Room.Gathering;

    /// <summary>Asks again if the person's rights are not those by which the seat was given.</summary>
    /// <param name="always">Something of theirs has changed that the standing may not show.</param>
    public void Follow(RelaySeat seat, bool always = false)
    {
        if (always || !seat.Connection.Actor.HasRightsOf(seat.GivenTo))
        {
            Review(seat).Ignore();
        }
    }

    /// <summary>Asks again for everybody if the room's organisation has been moved to this path.</summary>
    public void FollowTree(string path)
    {
        if (path != relay.Room.Info!.NodePath)
        {
            relay.Room.Move(path);
            _moving = grains.Room(Id).Moved(path);
            ReviewAll();
        }
    }

    /// <summary>A 记录人 may have had no other right to be here.</summary>
    public void FollowRecorder()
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

    /// <summary>A new activation knows of no device: it is told of all that sit here.</summary>
    public void ReviewAll()
    {
        foreach (var seat in relay.Fan.Snapshot())
        {
            Review(seat).Ignore();
        }
    }

    /// <summary>A command may reach a new activation before <see cref="ReviewAll"/> has.</summary>
    public Task Remind(RelaySeat seat) => Review(seat);

    /// <summary>Asks again where the room could not be reached.</summary>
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
        var hasOtherRights = !device.Actor.HasRightsOf(seat.GivenTo);
        seat.IsOutdated |= isOfficer != seat.Officer;
        (seat.Officer, seat.GivenTo) = (isOfficer, device.Actor);
        // A room that does not hear of a move is fenced out by it, and its successor has everybody asked for again.
        await _moving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var refusal = await device.Move(() => Enter(seat));
        if (refusal?.Status == StatusCodes.Status503ServiceUnavailable)
        {
            _unanswered.Enqueue(seat);
        }
        else if (hasOtherRights && refusal?.Rule == GatheringRefusals.NotOpen.Rule)
        {
            // A room that has just closed judges no seat any more. Its log is read by HTTP, which does.
            Dismiss(seat);
        }
        else if (seat is { IsOutdated: true, Left: false })
        {
            seat.IsOutdated = false;
            device.Push(Events.Notice(new Notice(NoticeKinds.Seat, Id)));
        }
    }

    private async Task<Refusal?> Enter(RelaySeat seat)
    {
        var device = seat.Connection;
        if (seat.Left || device.Gone || device.CutAt != 0)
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
            // Somebody who has only lost the console stays present for a while, and can take an ordinary seat.
            await batcher.Submit(new Exit(device.Actor, device.Id, Lost: !isShutOut));
        }

        return refusal;
    }

    // The device then asks for a seat again, and is told why it gets none.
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
        relay.Fan.Snapshot().Where(seat => seat.Connection.Member == member);
}
