using Grains.VirtualBranches;
using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// The part of a meeting's room that decides officers' commands: muting a member, setting posting rules, judging an
/// appeal, and recording a decision. Writes go into the unit of work, which the grain commits.
/// </summary>
public sealed class Leading(Room room)
{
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
}
