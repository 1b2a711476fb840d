using Platform.Organisation;
using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>What <see cref="Moderation"/> needs from a meeting, a chat, or a study item's comment thread.</summary>
public interface IModeratedThread
{
    string Id { get; }
    PostingState Posting { get; }

    /// <summary>For a study item's thread, the organisation that handles its flags.</summary>
    string ThreadNode => "";

    /// <summary>The points rule and source under which a message earned points, or null if it earned none.</summary>
    (string Rule, string Source)? EarnedBy(long seq);

    void Write(Draft draft, Entry entry);
}

/// <summary>
/// Decides the moderation commands of a conversation. A member flags (reports) a message; an officer dismisses the
/// flags or hides the message; its author may appeal, and a different officer restores it or denies the appeal.
/// Messages are identified by seq, their log sequence number. Writes go into the draft, which the grain commits.
/// </summary>
public sealed class Moderation(IModeratedThread thread)
{
    public FlagsState Flags { get; } = new();

    /// <summary>Hidden messages with their latest text, loaded before a turn that may restore them.</summary>
    public Dictionary<long, Entry> HiddenMessages { get; } = [];

    public RoomAnswer Flag(Flag flag, Draft draft)
    {
        if (Flags.HasFlagged(flag.Seq, flag.Actor.Member))
        {
            return Done with { At = draft.At };
        }

        var reason = PlainText.Clean(flag.Reason);
        var refusal =
            PlainText.CodePoints(reason) is 0 or > RoomLimits.ReasonCodePoints ? ModerationRefusals.FlagReason
            : thread.Posting.AuthorOf(flag.Seq) is not { } author
            || thread.Posting.IsHidden(flag.Seq)
            || author == flag.Actor.Member
                ? ModerationRefusals.FlagTarget
            : Flags.FlagsBy(flag.Actor.Member) >= RoomLimits.MaxFlags ? ModerationRefusals.FlagTooMany
            : null;
        if (refusal is not null)
        {
            return new RoomAnswer(refusal);
        }

        var write = new FlagWrite(flag.Seq, flag.Actor.Member, reason, draft.At);
        // Not audited: the author may be able to read the audit and must not learn who flagged.
        draft.Add(write);
        draft.Add(new FlagRaised(flag.Seq, draft.At, thread.ThreadNode));
        Flags.Apply(write);
        return Done with { At = draft.At };
    }

    public RoomAnswer Dismiss(DismissFlags dismiss, Draft draft)
    {
        if (thread.Posting.AuthorOf(dismiss.Seq) == dismiss.Actor.Member)
        {
            return new RoomAnswer(ModerationRefusals.FlagTarget);
        }

        if (Flags.IsOpen(dismiss.Seq))
        {
            Settle(
                draft,
                dismiss.Seq,
                IsRemovedUnderReport(dismiss.Seq) ? FlagsSettled.TakenBack : FlagsSettled.Dismissed
            );
            // Without the seq: an officer who reads the audit must not learn that their own message was flagged.
            draft.Audit(dismiss.Actor.Member, MessageActions.DismissFlags, thread.Id);
        }

        return Done with
        {
            At = draft.At,
        };
    }

    public RoomAnswer Hide(Hide hide, Draft draft)
    {
        var reason = PlainText.Clean(hide.Reason);
        var upholds = IsRemovedUnderReport(hide.Seq) && thread.Posting.AuthorOf(hide.Seq) != hide.Actor.Member;
        var refusal =
            reason.Length == 0 || PlainText.CodePoints(reason) > RoomLimits.ReasonCodePoints
                ? ModerationRefusals.HideReason
            : thread.Posting.AuthorOf(hide.Seq) is null || (thread.Posting.IsHidden(hide.Seq) && !upholds)
                ? ModerationRefusals.HideTarget
            : thread.Posting.IsRestored(hide.Seq) ? ModerationRefusals.HideRestored
            : null;
        if (refusal is not null)
        {
            return new RoomAnswer(refusal);
        }

        if (upholds)
        {
            Settle(draft, hide.Seq, FlagsSettled.TakenBack);
            draft.Audit(hide.Actor.Member, MessageActions.UpholdFlags, thread.Id);
            return Done with { At = draft.At };
        }

        draft.MembersToNotify.Add(thread.Posting.AuthorOf(hide.Seq)!);
        return WriteAudited(
            draft,
            CreateHiddenEntry(draft, hide.Seq, hide.Actor.Member, reason, FlagsSettled.Hidden),
            MessageActions.Hide
        );
    }

    /// <summary>The author removes a message. Only those who decide an open report can still see it.</summary>
    public RoomAnswer TakeBack(TakeBack back, Draft draft)
    {
        if (thread.Posting.AuthorOf(back.Seq) != back.Actor.Member)
        {
            return new RoomAnswer(PostRefusals.EditOther);
        }

        if (!thread.Posting.IsHidden(back.Seq))
        {
            thread.Write(draft, CreateHiddenEntry(draft, back.Seq, back.Actor.Member, "", FlagsSettled.TakenBack));
        }

        return thread.Posting.HiddenBy(back.Seq) == back.Actor.Member
            ? Done with
            {
                At = draft.At,
            }
            : new RoomAnswer(ModerationRefusals.HideTarget);
    }

    public RoomAnswer Appeal(Appeal appeal, Draft draft)
    {
        var text = PlainText.Clean(appeal.Text, lines: true);
        // There is no appeal for a message that the author removed themselves.
        if (
            thread.Posting.AuthorOf(appeal.Seq) != appeal.Actor.Member
            || !thread.Posting.IsHidden(appeal.Seq)
            || thread.Posting.HiddenBy(appeal.Seq) == appeal.Actor.Member
        )
        {
            return new RoomAnswer(ModerationRefusals.AppealTarget);
        }

        if (Flags.AppealOf(appeal.Seq) is { } standing && (standing.Restored is not null || standing.Text == text))
        {
            return standing.Text == text
                ? Done with
                {
                    At = draft.At,
                }
                : new RoomAnswer(ModerationRefusals.AppealDecided);
        }

        if (thread.Posting.HiddenAt(appeal.Seq) < HubCalendar.Usual.FirstMoment(draft.At, RoomLimits.AppealDays))
        {
            return new RoomAnswer(ModerationRefusals.AppealLate);
        }

        if (PlainText.CodePoints(text) is 0 or > RoomLimits.AppealCodePoints)
        {
            return new RoomAnswer(ModerationRefusals.AppealText);
        }

        Put(
            draft,
            new AppealWrite(
                appeal.Seq,
                appeal.Actor.Member,
                text,
                draft.At,
                Escalated: Flags.AppealOf(appeal.Seq) is { Escalated: true }
            )
        );
        draft.Audit(appeal.Actor.Member, MessageActions.Appeal, thread.Id, $"{appeal.Seq}");
        return Done with { At = draft.At };
    }

    public RoomAnswer Escalate(EscalateAppeal escalate, Draft draft)
    {
        if (Flags.AppealOf(escalate.Seq) is { Restored: null, Escalated: false } appeal)
        {
            Put(draft, appeal with { Escalated = true });
            draft.Audit(escalate.Actor.Member, MessageActions.Escalate, thread.Id, $"{appeal.Seq}");
        }

        return Done with
        {
            At = draft.At,
        };
    }

    public RoomAnswer JudgeAppeal(DecideAppeal decide, Draft draft)
    {
        var note = PlainText.Clean(decide.Note);
        if (Flags.AppealOf(decide.Seq) is not { } appeal)
        {
            return new RoomAnswer(ModerationRefusals.AppealTarget);
        }

        if (appeal.Restored is { } decided)
        {
            return decided == decide.Restore
                ? Done with
                {
                    At = draft.At,
                }
                : new RoomAnswer(ModerationRefusals.AppealDecided);
        }

        // The officer who hid a message may not review that decision. The exception is the only officer in Hub, who may
        // restore it or note why the level above upholds the hiding.
        var refusal =
            Approval.Bars(decide.Actor, thread.Posting.HiddenBy(decide.Seq), appeal.Member)
            && !Flow.MessageAppeal.IsAlone(decide.Actor, besides: appeal.Member)
                ? ModerationRefusals.AppealSameOfficer
            : PlainText.CodePoints(note) > RoomLimits.ReasonCodePoints || (!decide.Restore && note.Length == 0)
                ? ModerationRefusals.AppealNote
            : decide.Restore && !HiddenMessages.ContainsKey(decide.Seq) ? CommonRefusals.Busy
            : null;
        if (refusal is not null)
        {
            return new RoomAnswer(refusal);
        }

        Put(draft, appeal with { Restored = decide.Restore, DecidedBy = decide.Actor.Member, DecidedAt = draft.At });
        draft.MembersToNotify.Add(appeal.Member);
        if (decide.Restore && thread.EarnedBy(decide.Seq) is { } earned)
        {
            // A source pays only once, so the points are granted again with the decision as their source. They count
            // for the day of the message, on which the hiding freed up the daily allowance.
            draft.Add(
                new Award(appeal.Member, earned.Rule, $"{thread.Id}/{draft.NextSeq}", HiddenMessages[decide.Seq].At)
            );
        }

        // The entry repeats the message's content, because clients discarded it when it was hidden.
        var entry = decide.Restore
            ? HiddenMessages[decide.Seq] with
            {
                Seq = draft.NextSeq,
                Kind = EntryKind.Restored,
                At = draft.At,
                Author = decide.Actor.Member,
                AuthorName = null,
                ClientId = null,
                Target = decide.Seq,
                Quote = null,
            }
            : new Entry(
                draft.NextSeq,
                EntryKind.AppealDenied,
                draft.At,
                decide.Actor.Member,
                Target: decide.Seq,
                Text: note
            );
        return WriteAudited(draft, entry, decide.Restore ? MessageActions.Restore : MessageActions.DenyAppeal);
    }

    // Builds the entry that hides a message, settles its flags, and reverses any points that it earned.
    public Entry CreateHiddenEntry(Draft draft, long seq, string actorId, string reason, string outcome)
    {
        // Hiding settles an open report. Removal by the author leaves it open, and only deletes flags already decided.
        if (outcome == FlagsSettled.TakenBack ? !Flags.IsOpen(seq) : Flags.IsOpen(seq))
        {
            Settle(draft, seq, outcome);
        }

        if (thread.EarnedBy(seq) is { } earned)
        {
            draft.Add(new Award(thread.Posting.AuthorOf(seq)!, earned.Rule, earned.Source, draft.At, Reverses: true));
        }

        return new Entry(draft.NextSeq, EntryKind.Hidden, draft.At, actorId, Target: seq, Text: reason);
    }

    private bool IsRemovedUnderReport(long seq) => Flags.IsOpen(seq) && thread.Posting.IsHidden(seq);

    private RoomAnswer WriteAudited(Draft draft, Entry entry, string action)
    {
        thread.Write(draft, entry);
        return draft.AuditAndAnswer(entry, action);
    }

    private void Settle(Draft draft, long seq, string outcome)
    {
        if (outcome == FlagsSettled.TakenBack && Flags.IsOpen(seq))
        {
            draft.Add(SqlWrite.May(FlagEvidence.RemoveUploads(thread.Id, seq)));
        }

        var settled = new FlagsSettled(seq, outcome);
        draft.Add(settled);
        draft.Add(new FlagsDecided(seq, draft.At));
        Flags.Apply(settled);
    }

    private void Put(Draft draft, AppealWrite appeal)
    {
        draft.Add(appeal);
        Flags.Apply(appeal);
    }
}
