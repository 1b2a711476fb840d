using Platform.Notifications;
using Platform.Organisation;
using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>A meeting opens, runs out of time or is extended, closes and is signed.</summary>
public sealed class Lifecycle(Room room)
{
    private bool _warned;

    public MinutesVersion? Minutes { get; set; }

    /// <summary>Opens: the roster is frozen, the first entry written.</summary>
    public void Open(Draft draft)
    {
        var (end, length) = (room.Terms.ClosesAt, room.Terms.ClosesAt - room.Info.OpensAt);
        room.Change(
            draft,
            room.Terms with
            {
                State = GatheringState.Open,
                OpenedAt = draft.At,
                ClosesAt = draft.At + length,
            }
        );
        room.Log.Write(draft, new Entry(draft.NextSeq, EntryKind.Opened, draft.At));
        room.Conversation.Rules.Notify(draft);
        room.Agenda.ShowMaterial(draft);
        // Nobody is called to a gathering whose time is over.
        if (draft.At < end)
        {
            draft.Add(new Call(draft.At));
        }

        if (room.Info.Trial)
        {
            KeepFromWebhooks(draft);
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

    /// <summary>What time alone brings: the end of lingering intervals, counters, the warning, the close.</summary>
    /// <param name="clockSet">By how much the clock on the wall is ahead of the room's own time now.</param>
    public void OnTick(Draft draft, TimeSpan clockSet)
    {
        if ((clockSet - room.Terms.ClockSet).Duration() >= RoomLimits.ClockSlack)
        {
            // The room lasts as long as before: who reads a clock is told when that is by it.
            var until = room.EndsAt + clockSet;
            room.Change(draft, room.Terms with { ClockSet = clockSet });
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
        // In overtime the minutes count from now.
        var from = draft.At > room.EndsAt ? draft.At + room.Terms.ClockSet : room.Terms.ClosesAt;
        var longest = room.Overtime.RunningElection is null ? room.Info.Type.LongestLength() : RoomLimits.WholeDay;
        var until = from + TimeSpan.FromMinutes(Math.Clamp(extend.Minutes, 0, 60));
        if (extend.Minutes is < 1 or > 60 || until - room.Terms.ClockSet > room.Terms.OpenedAt + longest)
        {
            return Refuse(GatheringRefusals.ExtendTooLong);
        }

        return room.Log.Order(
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
        // Closing rules out every vote still to come, so an observer can't do it over the chair's head.
        if (room.Info.Type.Votes() && !room.Chairing.MayChair(close.Actor) && !room.Chairing.ChairIsGone(draft.At))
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

    /// <summary>
    /// Puts a new version of the minutes on record; a first signature also ends the gathering's life.
    /// </summary>
    public void Sign(Draft draft, MinutesVersion signed)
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
            room.Change(draft, room.Terms with { State = GatheringState.Signed });
        }

        draft.Audit(
            signed.SignedBy!,
            signed.Reason is null ? MinutesActions.Sign : MinutesActions.Amend,
            room.Info.Id,
            $"version {signed.Version}"
        );
        draft.News.Add(("signed", null));
    }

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

        room.Change(draft, room.Terms with { State = GatheringState.Closed, ClosedAt = ended ?? draft.At });
        draft.Add(Minutes = MinutesDraft.Write(room));
        draft.Add(new NotJoined());
        LapsedPlaces.Mark(room.Info, draft);
        draft.Add(new GatheringTouched());
        room.Earnings.RewardAttendance(draft);
        draft.News.Add(("closed", null));
    }

    // The database itself queues the calls of webhooks when the state changes, so the state is written before they are taken back.
    private void KeepFromWebhooks(Draft draft)
    {
        draft.Add(room.Terms);
        draft.Add(SqlWrite.May(Webhooks.Cancel(room.Id)));
    }

    // It ends as a meeting that was not held, in the one commit that takes its records away.
    private void EndTrial(Draft draft)
    {
        Array.ForEach(Trials.Forget(room.Id), write => draft.Add(write));
        room.Change(draft, room.Terms with { Proceedings = Proceedings.None });
        room.Planning.CallOff(draft, GatheringState.NotHeld, reason: null);
    }
}
