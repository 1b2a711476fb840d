using Grains.VirtualBranches;
using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// The part of a meeting's room that decides officers' commands: muting a member, setting posting rules, judging an
/// appeal, recording a decision, and reminding absent members to come. Writes go into the unit of work, which the grain
/// commits.
/// </summary>
public sealed class Leading(Room room)
{
    private DateTimeOffset _lastSummonedAgainAt = DateTimeOffset.MinValue;

    public void Apply(Entry entry)
    {
        if (entry.Kind == EntryKind.SummonedAgain)
        {
            _lastSummonedAgainAt = entry.At;
            // This only notes when they were reminded. Null stands for everybody who is absent.
            room.Attendance.Remind(member: null, entry.At);
        }
    }

    public RoomAnswer DecideMute(Mute mute, UnitOfWork work)
    {
        // Only somebody with a line on the roster can be muted.
        if (room.Attendance.Find(mute.Member) is not { Line: not null } who)
        {
            return Refuse(CommonRefusals.NotFound);
        }

        if (who.Member == room.Info.Summoner || who.Member == room.Chairing.Chair.Member)
        {
            return Refuse(ModerationRefusals.MuteOfficer);
        }

        return room.Conversation.Mute(mute, who.Name, work, on =>
        {
            if (on)
            {
                // Everybody sees the queue but few may know of the muting, so a separate log entry lowers the hand.
                room.Floor.LowerHandOf(mute.Member, work);
            }

            room.Splitting.MuteInGroup(mute.Member, on, work);
        });
    }

    /// <summary>Posting rules outlast this gathering, so being its summoner is not enough to set them.</summary>
    public RoomAnswer DecideRules(SetPostingRules set, UnitOfWork work) =>
        Rights.AuthorizeOfficer(set.Actor, room.Info.NodePath) is { } refusal
            ? Refuse(OutsideTree.IsOutside(room.Info.NodePath) ? VirtualRefusals.LeaderOnly : refusal)
            : room.Conversation.Rules.Publish(set, room.Info.Node, work);

    public RoomAnswer JudgeAppeal(DecideAppeal decide, UnitOfWork work)
    {
        var moderation = room.Conversation.Moderation;
        var awaitsLevelAbove = moderation.Flags.AppealOf(decide.Seq) is { Escalated: true, Restored: null };
        var isFromAbove = Rights.AuthorizeSuperior(decide.Actor, room.Info.NodePath) is null;
        return awaitsLevelAbove && !isFromAbove
            ? Refuse(ModerationRefusals.AppealAbove)
            : moderation.JudgeAppeal(decide, work);
    }

    public RoomAnswer DecideDecision(Decide decide, UnitOfWork work)
    {
        if (!RequestId.IsValid(decide.ClientId))
        {
            return Refuse(PostRefusals.ClientId);
        }

        var text = PlainText.Clean(decide.Text, lines: true);
        var said = new Utterance(EntryKind.Decision, text);
        if (room.Conversation.Posting.UsedIds.AnswerIfRepeat(decide.Actor, decide.ClientId, said, work) is { } repeated)
        {
            return repeated;
        }

        if (text.Length == 0 || PlainText.CodePoints(text) > RoomLimits.DecisionCodePoints)
        {
            return Refuse(PostRefusals.DecisionEmpty);
        }

        long? item = room.Proceedings.Current > 0 ? room.Proceedings.Current : null;
        return room.Log.WriteAudited(
            work,
            new Entry(
                work.NextSeq,
                EntryKind.Decision,
                work.At,
                decide.Actor.Member,
                decide.Actor.Name,
                decide.ClientId,
                Text: text,
                Value: item
            ),
            RoomActions.Decide
        );
    }

    public RoomAnswer DecideSummonAgain(SummonAgain again, UnitOfWork work)
    {
        // Skip members who were reminded individually a moment ago.
        var absent = room
            .Attendance.People.Where(static who => who is { Expected: true, Presence: Presence.Absent })
            .ToList();
        string[] toRemind = [.. absent.Where(who => !IsReminded(who, work.At)).Select(static who => who.Member)];
        var wereAllJustReminded = absent.Count > 0 && toRemind.Length == 0;
        if (work.At - _lastSummonedAgainAt < RoomLimits.SummonAgainEvery || wereAllJustReminded)
        {
            return Refuse(GatheringRefusals.AgainTooSoon);
        }

        // Call writes the inbox notifications, and the news reaches the members' open pages.
        work.Add(new Call(work.At));
        work.News.Add(("again", toRemind));
        return room.Log.WriteAudited(
            work,
            new Entry(work.NextSeq, EntryKind.SummonedAgain, work.At, again.Actor.Member),
            RoomActions.SummonAgain
        );
    }

    public RoomAnswer DecideRemind(Remind remind, UnitOfWork work)
    {
        if (room.Attendance.Find(remind.Member) is not { Expected: true } who)
        {
            return Refuse(CommonRefusals.NotFound);
        }

        // A member who has come or been excused in the meantime is not reminded.
        if (who.Presence != Presence.Absent)
        {
            return Done with { At = work.At };
        }

        if (work.At - _lastSummonedAgainAt < RoomLimits.SummonAgainEvery || IsReminded(who, work.At))
        {
            return Refuse(GatheringRefusals.AgainTooSoon);
        }

        room.Attendance.Remind(who.Member, work.At);
        room.Attendance.MarkChanged(who.Member);
        work.Add(new Call(work.At, who.Member));
        // An individual reminder has no log entry, so its time is stored on the roster.
        work.Add(new Reminder(who.Member, work.At));
        work.News.Add(("again", [who.Member]));
        work.Audit(remind.Actor.Member, RoomActions.Remind, room.Info.Id, who.Member);
        return Done with { At = work.At };
    }

    private static bool IsReminded(Attendee who, DateTimeOffset now) =>
        now - who.RemindedAt < RoomLimits.SummonAgainEvery;
}
