using Dapper;
using Grains.Organisation;
using Storage;
using Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// Keeps a member from speaking, who reads the <paramref name="Reason"/>; without one the member may speak again.
/// </summary>
[GenerateSerializer, Immutable, Alias("mute")]
public sealed record Mute(Actor By, [property: Id(0)] string Member, [property: Id(2)] string? Reason)
    : RoomCommand(By),
        IOrder
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideMute(this, draft);
}

/// <summary>At most one message per member and <paramref name="Seconds"/> (0–60; 0 ends slow mode).</summary>
[GenerateSerializer, Immutable, Alias("set-slow-mode")]
public sealed record SetSlowMode(Actor By, [property: Id(0)] int Seconds) : RoomCommand(By), IOrder
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideSlow(this, draft);
}

/// <summary>
/// Moves the end by <paramref name="Minutes"/> (1–60); only an election takes it past the longest length of its kind.
/// </summary>
[GenerateSerializer, Immutable, Alias("extend")]
public sealed record Extend(Actor By, [property: Id(0)] int Minutes) : RoomCommand(By), IOrder
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideExtend(this, draft);
}

/// <summary>Puts a decision on record (≤500 characters).</summary>
[GenerateSerializer, Immutable, Alias("decide")]
public sealed record Decide(Actor By, [property: Id(0)] string ClientId, [property: Id(1)] string Text)
    : RoomCommand(By),
        IOrder
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideDecision(this, draft);
}

/// <summary>Calls the absent once more; at most once a minute.</summary>
[GenerateSerializer, Immutable, Alias("summon-again")]
public sealed record SummonAgain(Actor By) : RoomCommand(By), IOrder
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideAgain(this, draft);
}

/// <summary>
/// Calls one absent member once more; at most once a minute. Only that member and the audit learn of it.
/// </summary>
[GenerateSerializer, Immutable, Alias("remind")]
public sealed record Remind(Actor By, [property: Id(0)] string Member) : RoomCommand(By), IOrder
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideRemind(this, draft);
}

[GenerateSerializer, Immutable, Alias("close")]
public sealed record Close(Actor By) : RoomCommand(By), IOrder
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideClose(this, draft);
}

/// <summary>What officers do to lead a gathering. Each order is an entry of the log and a line of the audit.</summary>
internal sealed partial class Room
{
    private DateTimeOffset _lastAgain = DateTimeOffset.MinValue;

    internal RoomAnswer DecideMute(Mute mute, Draft draft)
    {
        if (Attendance.Find(mute.Member) is not { Line: not null } who)
        {
            return Refuse(Rulebook.NotFound);
        }

        if (mute.Member == mute.By.Member || who.Member == Charter.Summoner || who.Member == Chair.Member)
        {
            return Refuse(ModerationRefusals.MuteOfficer);
        }

        var on = mute.Reason is not null;
        var why = PlainText.Clean(mute.Reason);
        if (on && (why.Length == 0 || PlainText.CodePoints(why) > RoomLimits.ReasonCodePoints))
        {
            return Refuse(ModerationRefusals.MuteReason);
        }

        if (_fold.IsMuted(mute.Member) == on)
        {
            return Done with { At = draft.At };
        }

        if (on)
        {
            // Everybody sees the queue, and few may know of the muting: the hand goes down by an entry of its own.
            LowerHandOf(mute.Member, draft);
        }

        MuteInGroup(mute.Member, on, draft);

        var entry = new Entry(
            draft.NextSeq,
            on ? EntryKind.Muted : EntryKind.Unmuted,
            draft.At,
            mute.By.Member,
            Subject: mute.Member,
            Text: who.Name,
            Why: on ? why : null
        );
        return Order(draft, entry, on ? MemberActions.Mute : MemberActions.Unmute);
    }

    internal RoomAnswer DecideSlow(SetSlowMode slow, Draft draft)
    {
        if (slow.Seconds is < 0 or > RoomLimits.SlowSecondsMost)
        {
            return Refuse(GatheringRefusals.SlowOutOfRange);
        }

        if (slow.Seconds == _fold.SlowSeconds)
        {
            return Done with { At = draft.At };
        }

        Change(draft, Terms with { SlowSeconds = slow.Seconds });
        return Order(
            draft,
            new Entry(draft.NextSeq, EntryKind.SlowMode, draft.At, slow.By.Member, Value: slow.Seconds),
            RoomActions.SlowMode
        );
    }

    internal RoomAnswer DecideExtend(Extend extend, Draft draft)
    {
        // In overtime the minutes count from now.
        var from = draft.At > EndsAt ? draft.At + Terms.ClockSet : Terms.ClosesAt;
        var longest = RunningElection is null ? Charter.Type.LongestLength() : RoomLimits.WholeDay;
        var until = from + TimeSpan.FromMinutes(Math.Clamp(extend.Minutes, 0, 60));
        if (extend.Minutes is < 1 or > 60 || until - Terms.ClockSet > Terms.OpenedAt + longest)
        {
            return Refuse(GatheringRefusals.ExtendTooLong);
        }

        Change(draft, Terms with { ClosesAt = until });
        return Order(
            draft,
            new Entry(
                draft.NextSeq,
                EntryKind.Extended,
                draft.At,
                extend.By.Member,
                Value: until.ToUnixTimeMilliseconds()
            ),
            RoomActions.Extend
        );
    }

    internal RoomAnswer DecideDecision(Decide decide, Draft draft)
    {
        if (!RequestId.IsValid(decide.ClientId))
        {
            return Refuse(PostRefusals.ClientId);
        }

        if (Posting.TryGetTaken(decide.By.Member, decide.ClientId, out var taken))
        {
            return Done with { Seq = taken, At = draft.At, ClientId = decide.ClientId };
        }

        var text = PlainText.Clean(decide.Text, lines: true);
        if (text.Length == 0 || PlainText.CodePoints(text) > RoomLimits.DecisionCodePoints)
        {
            return Refuse(PostRefusals.DecisionEmpty);
        }

        long? item = Proceedings.Current > 0 ? Proceedings.Current : null;
        return Order(
            draft,
            new Entry(
                draft.NextSeq,
                EntryKind.Decision,
                draft.At,
                decide.By.Member,
                decide.By.Name,
                decide.ClientId,
                Text: text,
                Value: item
            ),
            RoomActions.Decide
        );
    }

    internal RoomAnswer DecideAgain(SummonAgain again, Draft draft)
    {
        // Who was reminded alone a moment ago is not called twice.
        var absent = Attendance
            .People.Where(static who => who is { Expected: true, Presence: Presence.Absent })
            .ToLookup(who => IsReminded(who, draft.At), static who => who.Member);
        if (draft.At - _lastAgain < RoomLimits.SummonAgainEvery || (absent[true].Any() && !absent[false].Any()))
        {
            return Refuse(GatheringRefusals.AgainTooSoon);
        }

        draft.Add(new Call(draft.At));
        draft.News.Add(("again", [.. absent[false]]));
        return Order(
            draft,
            new Entry(draft.NextSeq, EntryKind.SummonedAgain, draft.At, again.By.Member),
            RoomActions.SummonAgain
        );
    }

    internal RoomAnswer DecideRemind(Remind remind, Draft draft)
    {
        if (Attendance.Find(remind.Member) is not { Expected: true } who)
        {
            return Refuse(Rulebook.NotFound);
        }

        // Who has come or excused themselves meanwhile is left in peace.
        if (who.Presence != Presence.Absent)
        {
            return Done with { At = draft.At };
        }

        if (draft.At - _lastAgain < RoomLimits.SummonAgainEvery || IsReminded(who, draft.At))
        {
            return Refuse(GatheringRefusals.AgainTooSoon);
        }

        Attendance.Remind(who.Member, draft.At);
        Attendance.Touch(who.Member);
        draft.Add(new Call(draft.At, who.Member));
        draft.Add(new Reminder(who.Member, draft.At));
        draft.News.Add(("again", [who.Member]));
        draft.Audit(remind.By.Member, RoomActions.Remind, Charter.Id, who.Member);
        return Done with { At = draft.At };
    }

    private static bool IsReminded(Attendee who, DateTimeOffset now) =>
        now - who.RemindedAt < RoomLimits.SummonAgainEvery;

    internal RoomAnswer DecideClose(Close close, Draft draft)
    {
        // Closing rules out every vote still to come, so an observer can't do it over the chair's head.
        if (Charter.Type.Votes() && !MayChair(close.By) && !ChairIsGone(draft.At))
        {
            return Refuse(AgendaRefusals.ChairOnly);
        }

        if (Votes.Open is not null)
        {
            return Refuse(VoteRefusals.Running);
        }

        var seq = draft.NextSeq;
        draft.Audit(close.By.Member, RoomActions.Close, Charter.Id);
        CloseRoom(draft, close.By);
        return Done with { Seq = seq, At = draft.At };
    }
}

/// <summary>Somebody was reminded alone.</summary>
[method: ExplicitConstructor]
public sealed record Reminder(string Member, DateTimeOffset At) : IRoomFact
{
    RowWrite IRoomFact.Row(string gathering) =>
        Sql.May($"update roster_line set reminded_at = {At} where gathering = {gathering} and member = {Member}");
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class RoomActions
{
    public const string Agenda = "room.agenda";
    public const string Centre = "room.centre";
    public const string Chair = "room.chair";
    public const string Close = "room.close";
    public const string Decide = "room.decide";
    public const string Emergency = "room.emergency";
    public const string Extend = "room.extend";
    public const string PostingRules = "room.posting-rules";
    public const string Recorder = "room.recorder";
    public const string Remind = "room.remind";
    public const string Reschedule = "room.reschedule";
    public const string SlowMode = "room.slow-mode";
    public const string StandIn = "room.stand-in";
    public const string SummonAgain = "room.summon-again";
}
