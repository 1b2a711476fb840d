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

    void Write(UnitOfWork work, Entry entry);
}

/// <summary>
/// Decides the moderation commands of a conversation. A member flags (reports) a message; an officer dismisses the
/// flags or hides the message; its author may appeal, and a different officer restores it or denies the appeal. An
/// overdue appeal is escalated to the organisation above. Messages are identified by seq, their log sequence number.
/// Writes go into the unit of work, which the grain commits.
/// </summary>
public sealed class Moderation(IModeratedThread thread)
{
    public FlagsState Flags { get; } = new();

    /// <summary>Hidden messages with their latest text, loaded before a turn that may restore them.</summary>
    public Dictionary<long, Entry> HiddenMessages { get; } = [];

    public RoomAnswer Flag(Flag flag, UnitOfWork work)
    {
        if (Flags.HasFlagged(flag.Seq, flag.Actor.Member))
        {
            return Done with { At = work.At };
        }

        var reason = PlainText.Clean(flag.Reason);
        var author = thread.Posting.AuthorOf(flag.Seq);
        var refusal = flag switch
        {
            _ when PlainText.CodePoints(reason) is 0 or > RoomLimits.ReasonCodePoints => ModerationRefusals.FlagReason,
            _ when author is null || thread.Posting.IsHidden(flag.Seq) || author == flag.Actor.Member =>
                ModerationRefusals.FlagTarget,
            _ when Flags.FlagsBy(flag.Actor.Member) >= RoomLimits.MaxFlags => ModerationRefusals.FlagTooMany,
            _ => null,
        };
        if (refusal is not null)
        {
            return new RoomAnswer(refusal);
        }

        var write = new FlagWrite(flag.Seq, flag.Actor.Member, reason, work.At);
        // Not audited: the author may be able to read the audit and must not learn who flagged.
        work.Add(write);
        work.Add(new FlagRaised(flag.Seq, work.At, thread.ThreadNode));
        Flags.Apply(write);
        return Done with { At = work.At };
    }

    public RoomAnswer Dismiss(DismissFlags dismiss, UnitOfWork work)
    {
        if (thread.Posting.AuthorOf(dismiss.Seq) == dismiss.Actor.Member)
        {
            return new RoomAnswer(ModerationRefusals.FlagTarget);
        }

        if (Flags.IsOpen(dismiss.Seq))
        {
            Settle(
                work,
                dismiss.Seq,
                IsRemovedUnderReport(dismiss.Seq) ? FlagsSettled.TakenBack : FlagsSettled.Dismissed
            );
            // Without the seq: an officer who reads the audit must not learn that their own message was flagged.
            work.Audit(dismiss.Actor.Member, MessageActions.DismissFlags, thread.Id);
        }

        return Done with
        {
            At = work.At,
        };
    }

    public RoomAnswer Hide(Hide hide, UnitOfWork work)
    {
        var reason = PlainText.Clean(hide.Reason);
        // If the author has already removed a flagged message, there is nothing to hide, and the command only upholds the report.
        var upholdsReport = IsRemovedUnderReport(hide.Seq) && thread.Posting.AuthorOf(hide.Seq) != hide.Actor.Member;
        var refusal = hide switch
        {
            _ when reason.Length == 0 || PlainText.CodePoints(reason) > RoomLimits.ReasonCodePoints =>
                ModerationRefusals.HideReason,
            _ when thread.Posting.AuthorOf(hide.Seq) is null || (thread.Posting.IsHidden(hide.Seq) && !upholdsReport) =>
                ModerationRefusals.HideTarget,
            _ when thread.Posting.IsRestored(hide.Seq) => ModerationRefusals.HideRestored,
            _ => null,
        };
        if (refusal is not null)
        {
            return new RoomAnswer(refusal);
        }

        if (upholdsReport)
        {
            Settle(work, hide.Seq, FlagsSettled.TakenBack);
            work.Audit(hide.Actor.Member, MessageActions.UpholdFlags, thread.Id);
            return Done with { At = work.At };
        }

        work.ModeratedMembers.Add(thread.Posting.AuthorOf(hide.Seq)!);
        return WriteAudited(
            work,
            SettleAndCreateHiddenEntry(work, hide.Seq, hide.Actor.Member, reason, FlagsSettled.Hidden),
            MessageActions.Hide
        );
    }

    /// <summary>The author removes a message. Only those who decide an open report can still see it.</summary>
    public RoomAnswer TakeBack(TakeBack back, UnitOfWork work)
    {
        if (thread.Posting.AuthorOf(back.Seq) != back.Actor.Member)
        {
            return new RoomAnswer(PostRefusals.EditOther);
        }

        if (!thread.Posting.IsHidden(back.Seq))
        {
            thread.Write(
                work,
                SettleAndCreateHiddenEntry(work, back.Seq, back.Actor.Member, "", FlagsSettled.TakenBack)
            );
        }

        return thread.Posting.HiddenBy(back.Seq) == back.Actor.Member
            ? Done with
            {
                At = work.At,
            }
            : new RoomAnswer(ModerationRefusals.HideTarget);
    }

    public RoomAnswer Appeal(Appeal appeal, UnitOfWork work)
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
                    At = work.At,
                }
                : new RoomAnswer(ModerationRefusals.AppealDecided);
        }

        var appealWindowStart = HubCalendar.Usual.FirstMoment(work.At, daysAgo: RoomLimits.AppealDays);
        if (thread.Posting.HiddenAt(appeal.Seq) < appealWindowStart)
        {
            return new RoomAnswer(ModerationRefusals.AppealLate);
        }

        if (PlainText.CodePoints(text) is 0 or > RoomLimits.AppealCodePoints)
        {
            return new RoomAnswer(ModerationRefusals.AppealText);
        }

        SaveAppeal(
            work,
            new AppealWrite(
                appeal.Seq,
                appeal.Actor.Member,
                text,
                work.At,
                Escalated: Flags.AppealOf(appeal.Seq) is { Escalated: true }
            )
        );
        work.Audit(appeal.Actor.Member, MessageActions.Appeal, thread.Id, $"{appeal.Seq}");
        return Done with { At = work.At };
    }

    public RoomAnswer Escalate(EscalateAppeal escalate, UnitOfWork work)
    {
        if (Flags.AppealOf(escalate.Seq) is { Restored: null, Escalated: false } appeal)
        {
            SaveAppeal(work, appeal with { Escalated = true });
            work.Audit(escalate.Actor.Member, MessageActions.Escalate, thread.Id, $"{appeal.Seq}");
        }

        return Done with
        {
            At = work.At,
        };
    }

    public RoomAnswer JudgeAppeal(DecideAppeal decide, UnitOfWork work)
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
                    At = work.At,
                }
                : new RoomAnswer(ModerationRefusals.AppealDecided);
        }

        // Neither the officer who hid the message nor its author may decide the appeal. The exception is an officer of
        // the top organisation who has nobody else to decide it: they may restore it, or note why the level above
        // upholds the hiding.
        var isBarred =
            Approval.Bars(decide.Actor, thread.Posting.HiddenBy(decide.Seq), appeal.Member)
            && !Flow.MessageAppeal.IsAlone(decide.Actor, besides: appeal.Member);
        var refusal = decide switch
        {
            _ when isBarred => ModerationRefusals.AppealSameOfficer,
            _ when PlainText.CodePoints(note) > RoomLimits.ReasonCodePoints => ModerationRefusals.AppealNote,
            { Restore: false } when note.Length == 0 => ModerationRefusals.AppealNote,
            { Restore: true } when !HiddenMessages.ContainsKey(decide.Seq) => CommonRefusals.Busy,
            _ => null,
        };
        if (refusal is not null)
        {
            return new RoomAnswer(refusal);
        }

        SaveAppeal(
            work,
            appeal with
            {
                Restored = decide.Restore,
                DecidedBy = decide.Actor.Member,
                DecidedAt = work.At,
            }
        );
        work.ModeratedMembers.Add(appeal.Member);
        if (decide.Restore && thread.EarnedBy(decide.Seq) is { } earned)
        {
            // A source pays only once, so the points are granted again with the decision as their source. They count
            // for the day of the message, on which the hiding freed up the daily allowance.
            work.Add(
                new Award(appeal.Member, earned.Rule, $"{thread.Id}/{work.NextSeq}", HiddenMessages[decide.Seq].At)
            );
        }

        // The entry repeats the message's content, because clients discarded it when it was hidden.
        var entry = decide.Restore
            ? HiddenMessages[decide.Seq] with
            {
                Seq = work.NextSeq,
                Kind = EntryKind.Restored,
                At = work.At,
                Author = decide.Actor.Member,
                AuthorName = null,
                ClientId = null,
                Target = decide.Seq,
                Quote = null,
            }
            : new Entry(
                work.NextSeq,
                EntryKind.AppealDenied,
                work.At,
                decide.Actor.Member,
                Target: decide.Seq,
                Text: note
            );
        return WriteAudited(work, entry, decide.Restore ? MessageActions.Restore : MessageActions.DenyAppeal);
    }

    // Builds the entry that hides a message, settles its flags, and reverses any points that it earned.
    public Entry SettleAndCreateHiddenEntry(UnitOfWork work, long seq, string actorId, string reason, string outcome)
    {
        // Hiding settles an open report. Removal by the author leaves it open, and only deletes flags already decided.
        var isByAuthor = outcome == FlagsSettled.TakenBack;
        var hasOpenReport = Flags.IsOpen(seq);
        var settlesFlags = isByAuthor ? !hasOpenReport : hasOpenReport;
        if (settlesFlags)
        {
            Settle(work, seq, outcome);
        }

        if (thread.EarnedBy(seq) is { } earned)
        {
            work.Add(new Award(thread.Posting.AuthorOf(seq)!, earned.Rule, earned.Source, work.At, Reverses: true));
        }

        return new Entry(work.NextSeq, EntryKind.Hidden, work.At, actorId, Target: seq, Text: reason);
    }

    /// <summary>Whether the author removed the message while a flag on it was still open.</summary>
    private bool IsRemovedUnderReport(long seq) => Flags.IsOpen(seq) && thread.Posting.IsHidden(seq);

    private RoomAnswer WriteAudited(UnitOfWork work, Entry entry, string action)
    {
        thread.Write(work, entry);
        return work.AuditAndAnswer(entry, action);
    }

    /// <summary>
    /// Stores the outcome on the flags (FlagsSettled) and its time for statistics (FlagsDecided). TakenBack is the
    /// outcome for any message that its author removed, whoever decides: it deletes the flags and their evidence.
    /// </summary>
    private void Settle(UnitOfWork work, long seq, string outcome)
    {
        if (outcome == FlagsSettled.TakenBack && Flags.IsOpen(seq))
        {
            work.Add(SqlWrite.May(FlagEvidence.RemoveUploads(thread.Id, seq)));
        }

        var settled = new FlagsSettled(seq, outcome);
        work.Add(settled);
        work.Add(new FlagsDecided(seq, work.At));
        Flags.Apply(settled);
    }

    private void SaveAppeal(UnitOfWork work, AppealWrite appeal)
    {
        work.Add(appeal);
        Flags.Apply(appeal);
    }
}
