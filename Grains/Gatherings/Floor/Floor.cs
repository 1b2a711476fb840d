using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// The part of a meeting's room that decides the commands about the floor, the right to speak: members raise their
/// hands to queue, and officers give, pause and end a turn. Each change is a log entry, from which
/// <see cref="FloorState"/> (<c>room.Log.Fold.Floor</c>) derives the queue and the speaker.
/// </summary>
public sealed class Floor(Room room)
{
    private readonly FloorTimes _speakingTimes = new();

    public RoomAnswer DecideRaise(RaiseHand raise, Draft draft)
    {
        var member = raise.Actor.Member;
        var refusal =
            room.Attendance.Find(member) is not { Inside: true } ? GatheringRefusals.NotInside
            : room.Log.Fold.IsMuted(member) ? PostRefusals.Muted
            : room.Log.Fold.Floor.Speaker?.Member == member ? FloorRefusals.HandSpeaking
            : null;
        if (refusal is not null)
        {
            return Refuse(refusal);
        }

        var hand = room.Log.Fold.Floor.HandOf(member);
        if (hand?.Order == raise.Order)
        {
            return Done with { Seq = hand.Seq, At = draft.At };
        }

        if (hand is null && room.Log.Fold.Floor.Hands.Length >= RoomLimits.MaxHands)
        {
            return Refuse(FloorRefusals.HandsFull);
        }

        var kind = raise.Order ? EntryKind.OrderRaised : EntryKind.HandRaised;
        var entry = new Entry(
            draft.NextSeq,
            kind,
            draft.At,
            member,
            raise.Actor.Name,
            Value: _speakingTimes.SpokenBy(member)
        );
        room.Log.Write(draft, entry);
        return Done with { Seq = entry.Seq, At = entry.At };
    }

    public RoomAnswer DecideLower(LowerHand lower, Draft draft)
    {
        var own = lower.Member.Length == 0 || lower.Member == lower.Actor.Member;
        if (own ? !room.Knows(lower.Actor) : !room.IsOfficer(lower.Actor))
        {
            return room.RefuseNonOfficer(lower.Actor);
        }

        var member = own ? lower.Actor.Member : lower.Member;
        if (room.Log.Fold.Floor.HandOf(member) is null)
        {
            return Done with { At = draft.At };
        }

        var entry = new Entry(draft.NextSeq, EntryKind.HandLowered, draft.At, lower.Actor.Member, Subject: member);
        if (!own)
        {
            return room.Log.WriteAudited(draft, entry, FloorActions.Skip);
        }

        room.Log.Write(draft, entry);
        return Done with { Seq = entry.Seq, At = entry.At };
    }

    public RoomAnswer DecideGive(GiveFloor give, Draft draft)
    {
        if (give.IsInvitation)
        {
            return Invite(give, draft);
        }

        var hand =
            give.Member.Length > 0
                ? room.Log.Fold.Floor.HandOf(give.Member)
                : room
                    .Log.Fold.Floor.Queue.Where(h => room.Attendance.Find(h.Member) is { Inside: true })
                    .MinBy(h => room.Attendance.Find(h.Member)!.IsInGrace);
        return hand is null ? Refuse(FloorRefusals.Nobody) : Give(give, hand.Member, hand.Name, draft);
    }

    private RoomAnswer Invite(GiveFloor give, Draft draft)
    {
        if (room.Attendance.Find(give.Member) is not { Inside: true } invited || room.Log.Fold.IsMuted(give.Member))
        {
            return Refuse(FloorRefusals.CannotInvite);
        }

        return room.Log.Fold.Floor.Speaker?.Member == give.Member
            ? Done with
            {
                At = draft.At,
            }
            : Give(give, invited.Member, invited.Name, draft);
    }

    private RoomAnswer Give(GiveFloor give, string member, string name, Draft draft)
    {
        long? until =
            room.Log.Fold.Floor.Seconds > 0
                ? (draft.At + room.Terms.ClockSet).AddSeconds(room.Log.Fold.Floor.Seconds).ToUnixTimeMilliseconds()
                : null;
        return room.Log.WriteAudited(
            draft,
            new Entry(
                draft.NextSeq,
                EntryKind.FloorGiven,
                draft.At,
                give.Actor.Member,
                Subject: member,
                Text: name,
                Value: until
            ),
            FloorActions.Give
        );
    }

    public RoomAnswer DecideLowerAllHands(LowerAllHands clear, Draft draft)
    {
        foreach (var hand in room.Log.Fold.Floor.Hands)
        {
            room.Log.WriteAudited(
                draft,
                new Entry(draft.NextSeq, EntryKind.HandLowered, draft.At, clear.Actor.Member, Subject: hand.Member),
                FloorActions.Skip
            );
        }

        return Done with
        {
            At = draft.At,
        };
    }

    public RoomAnswer DecideEndFloor(EndFloor end, Draft draft)
    {
        if (room.Log.Fold.Floor.Speaker is not { } speaker)
        {
            return room.IsOfficer(end.Actor) ? Done with { At = draft.At } : room.RefuseNonOfficer(end.Actor);
        }

        var entry = new Entry(draft.NextSeq, EntryKind.FloorEnded, draft.At, end.Actor.Member, Subject: speaker.Member);
        if (speaker.Member != end.Actor.Member)
        {
            return room.IsOfficer(end.Actor)
                ? room.Log.WriteAudited(draft, entry, FloorActions.End)
                : room.RefuseNonOfficer(end.Actor);
        }

        room.Log.Write(draft, entry);
        return Done with { Seq = entry.Seq, At = entry.At };
    }

    public RoomAnswer DecidePause(PauseFloor pause, Draft draft)
    {
        if (room.Log.Fold.Floor.Speaker is not { } speaker)
        {
            return Refuse(FloorRefusals.Nobody);
        }

        if (speaker.Paused == pause.On)
        {
            return Done with { At = draft.At };
        }

        var now = (draft.At + room.Terms.ClockSet).ToUnixTimeMilliseconds();
        var entry = pause.On
            ? new Entry(draft.NextSeq, EntryKind.FloorPaused, draft.At, pause.Actor.Member, Value: speaker.EndsAt - now)
            : new Entry(draft.NextSeq, EntryKind.FloorResumed, draft.At, pause.Actor.Member, Value: speaker.Left + now);
        return room.Log.WriteAudited(draft, entry, pause.On ? FloorActions.Pause : FloorActions.Resume);
    }

    public RoomAnswer DecideFloorRules(SetFloorRules rules, Draft draft)
    {
        if (rules.Seconds is < 0 or > RoomLimits.MaxFloorSeconds)
        {
            return Refuse(FloorRefusals.Seconds);
        }

        if (rules.Seconds == room.Log.Fold.Floor.Seconds && rules.Fair == room.Log.Fold.Floor.Fair)
        {
            return Done with { At = draft.At };
        }

        return room.Log.WriteAudited(
            draft,
            new Entry(
                draft.NextSeq,
                EntryKind.FloorRules,
                draft.At,
                rules.Actor.Member,
                Text: rules.Fair ? FloorState.FairMode : null,
                Value: rules.Seconds
            ),
            FloorActions.Rules
        );
    }

    /// <summary>Takes a member who has just left out of the queue.</summary>
    public void LowerHandOf(AttendanceMark mark, Draft draft)
    {
        if (!mark.Inside)
        {
            LowerHandOf(mark.Member, draft);
        }
    }

    public void LowerHandOf(string member, Draft draft)
    {
        if (room.Log.Fold.Floor.HandOf(member) is not null)
        {
            room.Log.Write(draft, new Entry(draft.NextSeq, EntryKind.HandLowered, draft.At, Subject: member));
        }
    }

    public void Apply(Entry entry) => _speakingTimes.Apply(entry);
}
