using Platform.Notifications;
using Platform.Organisation;
using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// The part of a <see cref="Room"/> that opens, extends and closes the meeting, and stores its signed minutes. Each
/// method changes the room in memory, and adds what must be stored to the turn's <see cref="Draft"/>.
/// </summary>
public sealed class Lifecycle(Room room)
{
    private bool _warned;

    public MinutesVersion? Minutes { get; set; }

    /// <summary>
    /// Opens the meeting for its planned length, writes the first log entry, and notifies the roster, which the caller
    /// has already frozen.
    /// </summary>
    public void Open(Draft draft)
    {
        var (end, length) = (room.Terms.ClosesAt, room.Terms.ClosesAt - room.Info.OpensAt);
        room.SetTerms(
            draft,
            room.Terms with
            {
                State = GatheringState.Open,
                OpenedAt = draft.At,
                ClosesAt = draft.At + length,
            }
        );
        room.Log.Write(draft, new Entry(draft.NextSeq, EntryKind.Opened, draft.At));
        room.Conversation.Rules.LogCurrentRules(draft);
        room.Agenda.ShowMaterial(draft);
        // Notify nobody if the planned end has already passed.
        if (draft.At < end)
        {
            draft.Add(new Call(draft.At));
        }

        if (room.Info.Trial)
        {
            SuppressWebhooks(draft);
        }

        if (room.Info.Emergency is { } why)
        {
            draft.Audit(room.Info.Summoner, RoomActions.Emergency, room.Info.Id, why.ToString());
        }

        if (room.Attendance.People.Count(static w => w.Line is { Granted: true }) is > 0 and var granted)
        {
            draft.Audit("", VotePolicyActions.Applied, room.Info.Id, $"{granted}");
        }

        draft.News.Add(("opened", null));
    }

    /// <summary>
    /// Runs once a second. It records who has not reconnected in time, publishes counters, warns that the end is near,
    /// and closes the meeting when its time is over.
    /// </summary>
    /// <param name="clockSet">How far the system clock is now ahead of the room's own clock.</param>
    public void OnTick(Draft draft, TimeSpan clockSet)
    {
        if ((clockSet - room.Terms.ClockSet).Duration() >= RoomLimits.ClockSlack)
        {
            // The system clock was set. The meeting keeps its length, so announce its end by the new system time.
            var until = room.EndsAt + clockSet;
            room.SetTerms(draft, room.Terms with { ClockSet = clockSet });
            room.Log.Write(
                draft,
                new Entry(draft.NextSeq, EntryKind.Extended, draft.At, Value: until.ToUnixTimeMilliseconds())
            );
        }

        foreach (var mark in room.Attendance.EndLingering(draft.At))
        {
            draft.Add(mark);
            room.Floor.LowerHandOf(mark, draft);
        }

        room.Conversation.PublishReactions(draft);
        room.Polling.PublishPolls(draft);
        room.Rounds.OnTick(draft);
        room.Splitting.EndGroupsInTime(draft);
        new Voting(room, draft).OnTick(room.Overtime.OvertimeBegins);
        var ended = room.Outage.TakeEndInOutage();
        if (room.Outage.LostTheMeeting || room.Planning.LacksChair(draft.At))
        {
            room.Planning.EndAsNotHeld(draft);
        }
        else if (
            draft.At >= room.EndsAt
            && room.Votes.Open is null
            && room.Rounds.Running is null
            && !room.Overtime.AwaitsNextVote(draft.At)
        )
        {
            CloseRoom(draft, actor: null, ended);
        }
        else if (
            !_warned
            && draft.At >= room.EndsAt - RoomLimits.WarnBefore
            && room.EndsAt - room.Terms.OpenedAt > RoomLimits.WarnBefore
        )
        {
            room.Log.Write(draft, new Entry(draft.NextSeq, EntryKind.Closing, draft.At));
        }
    }

    public RoomAnswer DecideExtend(Extend extend, Draft draft)
    {
        // If the meeting is already past its end, the extension counts from now.
        var from = draft.At > room.EndsAt ? draft.At + room.Terms.ClockSet : room.Terms.ClosesAt;
        var longest = room.Overtime.RunningElection is null ? room.Info.Type.MaxLength() : RoomLimits.WholeDay;
        var until = from + TimeSpan.FromMinutes(Math.Clamp(extend.Minutes, 0, 60));
        if (extend.Minutes is < 1 or > 60 || until - room.Terms.ClockSet > room.Terms.OpenedAt + longest)
        {
            return Refuse(GatheringRefusals.ExtendTooLong);
        }

        return room.Log.WriteAudited(
            draft,
            new Entry(
                draft.NextSeq,
                EntryKind.Extended,
                draft.At,
                extend.Actor.Member,
                Value: until.ToUnixTimeMilliseconds()
            ),
            RoomActions.Extend
        );
    }

    public RoomAnswer DecideClose(Close close, Draft draft)
    {
        // Closing prevents all further votes, so an officer who only observes must not overrule the chair.
        if (room.Info.Type.HoldsVotes() && !room.Chairing.MayChair(close.Actor) && !room.Chairing.ChairIsGone(draft.At))
        {
            return Refuse(AgendaRefusals.ChairOnly);
        }

        if (room.Votes.Open is not null)
        {
            return Refuse(VoteRefusals.Running);
        }

        var seq = draft.NextSeq;
        draft.Audit(close.Actor.Member, RoomActions.Close, room.Info.Id);
        CloseRoom(draft, close.Actor);
        return Done with { Seq = seq, At = draft.At };
    }

    /// <summary>Stores a signed version of the minutes. The first one sets the state to Signed.</summary>
    public void SignMinutes(Draft draft, MinutesVersion signed)
    {
        draft.Add(Minutes = signed);
        if (signed.Body.Record?.Served is { } served)
        {
            room.Info = room.Info with { Type = served.Kind, ForYear = served.ForYear };
            draft.Add(served);
        }

        draft.Add(new GatheringTouched());
        if (room.Terms.State == GatheringState.Closed)
        {
            room.SetTerms(draft, room.Terms with { State = GatheringState.Signed });
        }

        draft.Audit(
            signed.SignedBy!,
            signed.Reason is null ? MinutesActions.Sign : MinutesActions.Amend,
            room.Info.Id,
            $"version {signed.Version}"
        );
        draft.News.Add(("signed", null));
    }

    /// <summary>Stops all that runs in the room, writes the closing entry, and marks everybody as gone.</summary>
    public void EndLog(Draft draft, Actor? actor, DateTimeOffset? ended = null)
    {
        room.Splitting.CallGroupsBack(draft);
        room.Recording.StopRecording(draft, RecordingState.Off);
        room.Feeds.EndAll(draft);
        room.FilmShow.End(draft);
        room.Conference.ForgetConference(draft);
        room.Rounds.EndAll(draft);
        room.Conversation.PublishReactions(draft);
        foreach (var poll in room.Polling.Polls.Running.ToList())
        {
            room.Polling.EndPoll(draft, poll, actorId: null);
        }

        room.Log.Write(draft, new Entry(draft.NextSeq, EntryKind.Closed, draft.At, actor?.Member));
        foreach (var mark in room.Attendance.EndAll(ended ?? draft.At))
        {
            draft.Add(mark);
        }
    }

    public void Apply(Entry entry)
    {
        if (entry.Kind is EntryKind.Closing or EntryKind.Extended)
        {
            _warned = entry.Kind == EntryKind.Closing;
        }
    }

    private void CloseRoom(Draft draft, Actor? actor, DateTimeOffset? ended = null)
    {
        EndLog(draft, actor, ended);
        if (room.Info.Trial)
        {
            EndTrial(draft);
            return;
        }

        room.SetTerms(draft, room.Terms with { State = GatheringState.Closed, ClosedAt = ended ?? draft.At });
        draft.Add(Minutes = MinutesDraft.Write(room));
        draft.Add(new NotJoined());
        LapsedPlaces.Mark(room.Info, draft);
        draft.Add(new GatheringTouched());
        room.Earnings.RewardAttendance(draft);
        draft.News.Add(("closed", null));
    }

    // The database queues webhook calls when the gathering's state changes. So write the state first, and then cancel
    // those calls.
    private void SuppressWebhooks(Draft draft)
    {
        draft.Add(room.Terms);
        draft.Add(SqlWrite.May(Webhooks.Cancel(room.Id)));
    }

    // A trial (a practice run) ends as a meeting that was not held, and the same commit erases its records.
    private void EndTrial(Draft draft)
    {
        Array.ForEach(Trials.Forget(room.Id), write => draft.Add(write));
        room.SetTerms(draft, room.Terms with { Proceedings = Proceedings.None });
        room.Planning.CallOff(draft, GatheringState.NotHeld, reason: null);
    }
}
