using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// Decides who may share a screen or open a camera in a gathering; each is called a feed. A feed lapses when its page
/// stops sending, and may then be opened again for a while without a new tap on the button. The gathering's log (its
/// proceedings) records whose screen is shared. For cameras it records only that some are open, so that pages know when
/// to request frames.
/// </summary>
public sealed class Feeds(Room room)
{
    /// <summary>Since when the log has named a shared screen whose page has not come back after a restart.</summary>
    private DateTimeOffset? _awaitedSince;
    private bool _wasRecording;

    public FeedsState State
    {
        get => field ??= new FeedsState(room.Log.Fence);
        private set;
    }

    private IMicrophoneHost Voice => room.Stage;

    /// <summary>Keeps the feeds open when the room's state is reloaded from the database.</summary>
    public void TakeOver(Feeds discarded) => (State, _wasRecording) = (discarded.State, discarded._wasRecording);

    public RoomAnswer DecideOpen(OpenFeed open, UnitOfWork work)
    {
        var own = State.Find(open.Actor.Member, open.Kind);
        // The same tap on the button again is a retry.
        if (own?.Tap == open.Tap)
        {
            return Done with { Seq = own.Shown.Number, At = work.At };
        }

        // Resume is meant for a restart of the hub. A lapsed feed is closed here, so its page gets a new one.
        open = State.HasLapsed(open) ? open with { Resume = false } : open;
        var refusal = AuthorizeFeed(open.Actor, open.Kind) ?? ValidateOpen(open);
        refusal ??= open.Kind == FeedKind.Screen ? OpenScreen(open, work) : OpenCamera(open, own, work);
        return refusal is null
            ? Done with
            {
                Seq = State.Find(open.Actor.Member, open.Kind)!.Shown.Number,
                At = work.At,
            }
            : Refuse(refusal);
    }

    public RoomAnswer DecideClose(CloseFeed close, UnitOfWork work)
    {
        if (!room.IsVisibleTo(close.Actor))
        {
            return Refuse(CommonRefusals.NotFound);
        }

        var screen = room.Proceedings.Screen?.Feed == close.Number ? room.Proceedings.Screen : null;
        var owner = screen?.By ?? State.Find(close.Number)?.Owner.Member ?? close.Actor.Member;
        var mayCloseOthers = room.IsOfficer(close.Actor) || (screen is not null && room.Stage.Leads(close.Actor));
        if (owner != close.Actor.Member && !mayCloseOthers)
        {
            return Refuse(RightRefusals.OfficerOnly);
        }

        State.Close(State.Find(close.Number));
        State.ForgetLapses(it =>
            it.Shown.Number == close.Number && (mayCloseOthers || it.Owner.Member == close.Actor.Member)
        );
        if (screen is not null)
        {
            EndScreen(work);
        }

        return Done with
        {
            At = work.At,
        };
    }

    /// <summary>
    /// Whether the actor may watch. An officer who follows from the console has no seat, but sits in as an observer and
    /// may watch too.
    /// </summary>
    public RoomAnswer DecideSee(SeeFeeds see)
    {
        var who = room.Attendance.Find(see.Actor.Member);
        var isHere =
            (who is { Inside: true } && (who.Connected || Guests.IsGuest(who.Member)))
            || (who is { SitsIn: true } && room.IsOfficer(see.Actor));
        return !room.IsVisibleTo(see.Actor) ? Refuse(CommonRefusals.NotFound)
            : isHere ? Done
            : Refuse(GatheringRefusals.NotInside);
    }

    public void EndScreen(UnitOfWork work)
    {
        State.ForgetLapses(static it => it.Shown.Kind == FeedKind.Screen);
        State.Close(State.Screen);
        if (room.Proceedings.Screen is not null)
        {
            room.SetProceedings(work, room.Proceedings with { Screen = null });
        }
    }

    public void EndAll(UnitOfWork work)
    {
        Array.ForEach(State.All, State.Close);
        State.ForgetLapses(static _ => true);
        EndScreen(work);
        PublishCameras(work);
    }

    /// <summary>
    /// Closes the feeds of members who have lost the right to one, or whose page has gone. It runs after every turn, so
    /// that no command has to remember it. It also requests a key frame when a recording starts, and gives a shared
    /// screen's sound its microphone.
    /// </summary>
    public void CloseInvalid(UnitOfWork work)
    {
        foreach (var feed in State.All)
        {
            if (AuthorizeFeed(feed.Owner, feed.Shown.Kind) is not null)
            {
                Close(feed, work);
            }
            else if (work.At - feed.LastCallAt >= FeedLimits.MaxSilence)
            {
                Close(feed, work);
                State.NoteLapse(feed);
            }
        }

        ForgetOldLapses(work.At);

        if (State.Screen is { } screen && screen.Shown.Number != room.Proceedings.Screen?.Feed)
        {
            // The turn that opened it failed.
            State.Close(screen);
        }

        if (room.IsOpen)
        {
            AwaitScreen(work);
            PublishCameras(work);
        }

        if (room.Recording.IsRecording && !_wasRecording)
        {
            State.Screen?.RequestKeyFrame();
        }

        _wasRecording = room.Recording.IsRecording;
        var screenWithSound =
            State.Screen is { WithSound: true } && room.Proceedings.Voice is not null ? State.Screen : null;
        room.Stage.Microphones.State.FollowScreen(screenWithSound?.Owner);
    }

    private Refusal? ValidateOpen(OpenFeed open) =>
        !RequestId.IsValid(open.Tap) ? PostRefusals.ClientId
        : open.Resume && !State.MayResume(open) ? FeedRefusals.Closed
        : null;

    private void Close(PacedFeed feed, UnitOfWork work)
    {
        State.Close(feed);
        if (feed.Shown.Kind == FeedKind.Screen && room.IsOpen)
        {
            EndScreen(work);
        }
    }

    /// <summary>
    /// A member who lost their seat along with the network may still resume. After any other loss of the right to a
    /// feed they must tap again.
    /// </summary>
    private void ForgetOldLapses(DateTimeOffset now) =>
        State.ForgetLapses(it =>
            now - it.LastCallAt >= FeedLimits.MaxSilence + FeedLimits.MaxLapse
            || (room.IsInside(it.Owner.Member) && AuthorizeFeed(it.Owner, it.Shown.Kind) is not null)
        );

    /// <summary>Ends a screen that the log still names, if its page does not come back after a restart.</summary>
    private void AwaitScreen(UnitOfWork work)
    {
        _awaitedSince = room.Proceedings.Screen is not null && State.Screen is null ? _awaitedSince ?? work.At : null;
        if (work.At - _awaitedSince >= FeedLimits.MaxSilence)
        {
            EndScreen(work);
        }
    }

    private void PublishCameras(UnitOfWork work)
    {
        bool? any = State.Cameras.Count > 0 ? true : null;
        if (any != room.Proceedings.Cameras)
        {
            room.SetProceedings(work, room.Proceedings with { Cameras = any });
        }
    }

    /// <summary>Nobody may have a feed while the gathering is split into breakout groups.</summary>
    private Refusal? AuthorizeFeed(Actor actor, FeedKind kind) =>
        !room.IsVisibleTo(actor) ? CommonRefusals.NotFound
        : !room.IsOpen ? GatheringRefusals.NotOpen
        : !room.IsInside(actor.Member) ? GatheringRefusals.NotInside
        : room.Proceedings.Split is not null ? GroupRefusals.Out
        : kind == FeedKind.Camera ? Voice.AuthorizeSpeaking(actor)
        : room.Stage.AuthorizePresent(actor);

    private Refusal? OpenScreen(OpenFeed open, UnitOfWork work)
    {
        var current = room.Proceedings.Screen;
        if (open.Resume)
        {
            if (current?.By != open.Actor.Member || State.Screen is not null)
            {
                return FeedRefusals.Closed;
            }

            State.Open(open, current.Feed, work.At);
            return null;
        }

        if (room.Stage.AuthorizeDisplace(open.Actor) is { } taken)
        {
            return taken;
        }

        var number = State.NextNumber(current?.Feed);
        State.Close(State.Screen);
        State.Open(open, number, work.At);
        var screen = new SharedScreen(number, open.Actor.Member, open.Actor.Name, work.At.ToUnixTimeMilliseconds());
        // The screen replaces a video on stage. Music, a film that is sound only, plays on.
        room.SetProceedings(work, room.Proceedings with { Screen = screen, Film = room.FilmShow.Music });
        work.Audit(open.Actor.Member, StageActions.Screen, room.Id);
        return null;
    }

    private Refusal? OpenCamera(OpenFeed open, PacedFeed? own, UnitOfWork work)
    {
        if (!open.Resume && Voice.AuthorizeNew(open.Actor) is { } refusal)
        {
            return refusal;
        }

        State.Close(own);
        if (State.Cameras is { Count: >= FeedLimits.MaxCameras } cameras)
        {
            var last = cameras.MinBy(it => Voice.PrecedenceOf(it.Owner))!;
            if (
                Voice.PrecedenceOf(open.Actor) != Precedence.Stage
                || Voice.PrecedenceOf(last.Owner) == Precedence.Stage
            )
            {
                return FeedRefusals.AllCamerasInUse;
            }

            State.Close(last);
        }

        State.Open(open, State.NextNumber(room.Proceedings.Screen?.Feed), work.At);
        return null;
    }
}
