using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// Decides who may share a screen or open a camera in a gathering; each is called a feed. The gathering's log records
/// whose screen is shared. For cameras it records only that some are open, so that pages know when to request frames.
/// </summary>
public sealed class Feeds(Room room)
{
    /// <summary>Since when the log has named a shared screen whose page has not come back after a restart.</summary>
    private DateTimeOffset? _awaitedSince;
    private bool _wasRecording;

    public FeedsState Book
    {
        get => field ??= new FeedsState(room.Log.Fence);
        private set;
    }

    private IMicrophoneHost Voice => room.Stage;

    /// <summary>Keeps the feeds open when the room's state is reloaded from the database.</summary>
    public void TakeOver(Feeds discarded) => (Book, _wasRecording) = (discarded.Book, discarded._wasRecording);

    public RoomAnswer DecideOpen(OpenFeed open, Draft draft)
    {
        var own = Book.Find(open.Actor.Member, open.Kind);
        if (own?.Tap == open.Tap)
        {
            return Done with { Seq = own.Shown.Number, At = draft.At };
        }

        // A page that has only lost its network opens its feed as if it were new.
        open = Book.HasLapsed(open) ? open with { Resume = false } : open;
        var refusal = AuthorizeSeen(open.Actor, open.Kind)
            ?? (
                !RequestId.IsValid(open.Tap) ? PostRefusals.ClientId
                : open.Resume && !Book.MayResume(open) ? FeedRefusals.Closed
                : open.Kind == FeedKind.Screen ? OpenScreen(open, draft)
                : OpenCamera(open, own, draft)
            );
        return refusal is null
            ? Done with
            {
                Seq = Book.Find(open.Actor.Member, open.Kind)!.Shown.Number,
                At = draft.At,
            }
            : Refuse(refusal);
    }

    public RoomAnswer DecideClose(CloseFeed close, Draft draft)
    {
        if (!room.Knows(close.Actor))
        {
            return Refuse(CommonRefusals.NotFound);
        }

        var screen = room.Proceedings.Screen?.Feed == close.Number ? room.Proceedings.Screen : null;
        var owner = screen?.By ?? Book.Find(close.Number)?.Owner.Member ?? close.Actor.Member;
        var keepsOrder = room.IsOfficer(close.Actor) || (screen is not null && room.Stage.Leads(close.Actor));
        if (owner != close.Actor.Member && !keepsOrder)
        {
            return Refuse(RightRefusals.OfficerOnly);
        }

        Book.Close(Book.Find(close.Number));
        Book.ForgetLapses(it =>
            it.Shown.Number == close.Number && (keepsOrder || it.Owner.Member == close.Actor.Member)
        );
        if (screen is not null)
        {
            EndScreen(draft);
        }

        return Done with
        {
            At = draft.At,
        };
    }

    /// <summary>
    /// Whether the actor may watch. An officer who follows from the console has no seat, but may watch too.
    /// </summary>
    public RoomAnswer DecideSee(SeeFeeds see)
    {
        var who = room.Attendance.Find(see.Actor.Member);
        var isHere =
            (who is { Inside: true } && (who.Connected || Guests.IsGuest(who.Member)))
            || (who is { SitsIn: true } && room.IsOfficer(see.Actor));
        return !room.Knows(see.Actor) ? Refuse(CommonRefusals.NotFound)
            : isHere ? Done
            : Refuse(GatheringRefusals.NotInside);
    }

    public void EndScreen(Draft draft)
    {
        Book.ForgetLapses(static it => it.Shown.Kind == FeedKind.Screen);
        Book.Close(Book.Screen);
        if (room.Proceedings.Screen is not null)
        {
            room.Proceed(draft, room.Proceedings with { Screen = null });
        }
    }

    public void EndAll(Draft draft)
    {
        Array.ForEach(Book.All, Book.Close);
        Book.ForgetLapses(static _ => true);
        EndScreen(draft);
        PublishCameras(draft);
    }

    /// <summary>
    /// Closes the feeds of members who have lost the right to one, or whose page has gone. It runs after every turn, so
    /// that no command has to remember it.
    /// </summary>
    public void Check(Draft draft)
    {
        foreach (var held in Book.All)
        {
            if (AuthorizeSeen(held.Owner, held.Shown.Kind) is not null)
            {
                Close(held, draft);
            }
            else if (draft.At - held.HeardAt >= FeedLimits.MaxSilence)
            {
                Close(held, draft);
                Book.NoteLapse(held);
            }
        }

        ForgetOldLapses(draft.At);

        if (Book.Screen is { } screen && screen.Shown.Number != room.Proceedings.Screen?.Feed)
        {
            // The turn that opened it failed.
            Book.Close(screen);
        }

        if (room.IsOpen)
        {
            AwaitScreen(draft);
            PublishCameras(draft);
        }

        if (room.Recording.IsRecording && !_wasRecording)
        {
            Book.Screen?.WantKey();
        }

        _wasRecording = room.Recording.IsRecording;
        var sounding = Book.Screen is { WithSound: true } && room.Proceedings.Voice is not null ? Book.Screen : null;
        room.Stage.Microphones.Book.FollowScreen(sounding?.Owner);
    }

    private void Close(HeldFeed held, Draft draft)
    {
        Book.Close(held);
        if (held.Shown.Kind == FeedKind.Screen && room.IsOpen)
        {
            EndScreen(draft);
        }
    }

    /// <summary>
    /// A member who lost their seat along with the network may still resume. After any other loss of the right to a
    /// feed they must tap again.
    /// </summary>
    private void ForgetOldLapses(DateTimeOffset now) =>
        Book.ForgetLapses(it =>
            now - it.HeardAt >= FeedLimits.MaxSilence + FeedLimits.MaxLapse
            || (room.IsInside(it.Owner.Member) && AuthorizeSeen(it.Owner, it.Shown.Kind) is not null)
        );

    private void AwaitScreen(Draft draft)
    {
        _awaitedSince = room.Proceedings.Screen is not null && Book.Screen is null ? _awaitedSince ?? draft.At : null;
        if (draft.At - _awaitedSince >= FeedLimits.MaxSilence)
        {
            EndScreen(draft);
        }
    }

    private void PublishCameras(Draft draft)
    {
        bool? any = Book.Cameras.Count > 0 ? true : null;
        if (any != room.Proceedings.Cameras)
        {
            room.Proceed(draft, room.Proceedings with { Cameras = any });
        }
    }

    private Refusal? AuthorizeSeen(Actor actor, FeedKind kind) =>
        !room.Knows(actor) ? CommonRefusals.NotFound
        : !room.IsOpen ? GatheringRefusals.NotOpen
        : !room.IsInside(actor.Member) ? GatheringRefusals.NotInside
        : room.Proceedings.Split is not null ? GroupRefusals.Out
        : kind == FeedKind.Camera ? Voice.AuthorizeHeard(actor)
        : room.Stage.AuthorizePresent(actor);

    private Refusal? OpenScreen(OpenFeed open, Draft draft)
    {
        var current = room.Proceedings.Screen;
        if (open.Resume)
        {
            if (current?.By != open.Actor.Member || Book.Screen is not null)
            {
                return FeedRefusals.Closed;
            }

            Book.Open(open, current.Feed, draft.At);
            return null;
        }

        if (room.Stage.AuthorizeDisplace(open.Actor) is { } taken)
        {
            return taken;
        }

        var number = Book.NextNumber(current?.Feed);
        Book.Close(Book.Screen);
        Book.Open(open, number, draft.At);
        var screen = new SharedScreen(number, open.Actor.Member, open.Actor.Name, draft.At.ToUnixTimeMilliseconds());
        room.Proceed(draft, room.Proceedings with { Screen = screen, Film = room.FilmShow.Music });
        draft.Audit(open.Actor.Member, StageActions.Screen, room.Id);
        return null;
    }

    private Refusal? OpenCamera(OpenFeed open, HeldFeed? own, Draft draft)
    {
        if (!open.Resume && Voice.AuthorizeNew(open.Actor) is { } refusal)
        {
            return refusal;
        }

        Book.Close(own);
        if (Book.Cameras is { Count: >= FeedLimits.MaxCameras } cameras)
        {
            var last = cameras.MinBy(it => Voice.PrecedenceOf(it.Owner))!;
            if (
                Voice.PrecedenceOf(open.Actor) != Precedence.Stage
                || Voice.PrecedenceOf(last.Owner) == Precedence.Stage
            )
            {
                return FeedRefusals.AllCamerasInUse;
            }

            Book.Close(last);
        }

        Book.Open(open, Book.NextNumber(room.Proceedings.Screen?.Feed), draft.At);
        return null;
    }
}
