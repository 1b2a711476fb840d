using Grains.Gatherings;

namespace Modules.Cases;

/// <summary>Decides commands: who may, what comes of it. Pure but for the thread it changes.</summary>
/// <param name="desk">The officers of the desk who read it now.</param>
internal sealed class ConsultationRules(
    ConsultationThread thread,
    IReadOnlyList<DeskOfficer> desk,
    bool moved,
    DateTimeOffset now
)
{
    /// <inheritdoc cref="ConsultationParties.IsReleased" />
    public bool IsReleased { get; init; }

    private string? Holder => IsReleased ? null : It.Officer;

    private Consultation It => thread.Row;

    private bool IsClosed => It.State == ConsultationState.Closed;

    /// <summary>Writes what the command does; the refusal, or the seq of the entry (0: none).</summary>
    public (Refusal? Refusal, long Seq) Decide(ConsultationCommand command)
    {
        var actor = command.Actor;
        var mine = actor.Member == It.Member;
        if (!mine && !desk.Any(officer => officer.Member == actor.Member))
        {
            return (CommonRefusals.NotFound, 0);
        }

        if (command is MarkRead read)
        {
            thread.Read(actor.Member, Math.Clamp(read.Seq, 0, thread.Head), now);
            return default;
        }

        return moved
            ? (ConsultationRefusals.Moved, 0)
            : command switch
            {
                Say say => DecideSay(say, mine),
                TakeInHand => mine ? (RightRefusals.OfficerOnly, 0) : DecideTake(actor),
                HandOver hand => mine ? (RightRefusals.OfficerOnly, 0) : DecideHandOver(hand),
                Settle when !mine && It.Officer != actor.Member => (ConsultationRefusals.Hand, 0),
                // Only a message stops the clock.
                Settle => !mine && It.WaitingSince is not null
                    ? (ConsultationRefusals.Unanswered, 0)
                    : DecideSettle(actor, ConsultationEntryKind.Closed),
                Reopen => mine ? DecideReopen(actor) : (ConsultationRefusals.MemberOnly, 0),
                Rate { Helped: { } helped } => mine ? DecideRate(actor, helped) : (ConsultationRefusals.MemberOnly, 0),
                ReferToServices => mine ? (RightRefusals.OfficerOnly, 0) : DecideRefer(actor),
                GoOnAsRequest => mine
                    ? DecideSettle(actor, ConsultationEntryKind.Converted)
                    : (ConsultationRefusals.MemberOnly, 0),
                ChooseAfterWait => mine ? default : (ConsultationRefusals.MemberOnly, 0),
                _ => (CommonRefusals.Invalid, 0),
            };
    }

    /// <summary>The first entries of a question that was just founded.</summary>
    public long Begin(OpenConsultation ask)
    {
        thread.Write(ConsultationEntryKind.Opened, now, ask.Actor);
        var said = Write(ask.Actor, ask.ClientId!, ask.Text, ask.Picture, ask.File);
        thread.Change(It with { State = ConsultationState.Waiting, WaitingSince = now });
        return said;
    }

    /// <summary>Null: may be said as far as its form goes.</summary>
    public static Refusal? ValidateText(string? clientId, string? text, PictureRef? picture, FileRef? file)
    {
        var clean = PlainText.Clean(text, lines: true);
        return !RequestId.IsValid(clientId) ? PostRefusals.ClientId
            : clean.Length == 0 && picture is null && file is null ? PostRefusals.Empty
            : PlainText.CodePoints(clean) > RoomLimits.TextCodePoints ? CommonRefusals.PostTooLong
            : null;
    }

    private (Refusal?, long) DecideSay(Say say, bool mine)
    {
        var actorId = say.Actor.Member;
        if (thread.Taken(say) is var (taken, _))
        {
            return (null, taken);
        }

        var refusal = ValidateText(say.ClientId, say.Text, say.Picture, say.File)
            ?? (
                IsClosed ? ConsultationRefusals.Closed
                : !mine && Holder is { } officer && officer != actorId ? ConsultationRefusals.Hand
                : thread.Head >= ConsultationLimits.MaxEntries ? ConsultationRefusals.Full
                : thread.Recent(actorId, now) >= ConsultationLimits.MessagesAMinute ? PostRefusals.TooFast
                : null
            );
        if (refusal is not null)
        {
            return (refusal, 0);
        }

        // Who answers first has it in hand.
        if (!mine && Holder is null)
        {
            DecideTake(say.Actor);
        }

        var seq = Write(say.Actor, say.ClientId!, say.Text, say.Picture, say.File);
        thread.Change(
            mine
                ? It with
                {
                    WaitingSince = It.WaitingSince ?? now,
                }
                : It with
                {
                    WaitingSince = null,
                    Stage = WaitStage.Begun,
                    FirstReplyAt = It.FirstReplyAt ?? now,
                }
        );
        return (null, seq);
    }

    // Sent again by who has it: done. Two at once: the first has it.
    private (Refusal?, long) DecideTake(Actor actor) =>
        IsClosed ? (ConsultationRefusals.Closed, 0)
        : Holder is not null ? (It.Officer == actor.Member ? null : ConsultationRefusals.Taken, 0)
        : Change(
            actor,
            ConsultationEntryKind.Taken,
            It with
            {
                State = ConsultationState.Taken,
                Officer = actor.Member,
                OfficerName = actor.Name,
                TakenAt = now,
            },
            ConsultationActions.Take
        );

    private (Refusal?, long) DecideHandOver(HandOver hand)
    {
        var actor = hand.Actor;
        var to = desk.FirstOrDefault(o => o.Member == hand.To && o.Member != It.Member);
        var refusal =
            IsClosed ? ConsultationRefusals.Closed
            : It.Officer != actor.Member && !Rights.LeadsDesk(actor, It.Node) ? ConsultationRefusals.Hand
            : to is null ? ConsultationRefusals.Officer
            : null;
        return refusal is not null || It.Officer == to!.Member
            ? (refusal, 0)
            : Change(
                actor,
                ConsultationEntryKind.HandedOver,
                It with
                {
                    State = ConsultationState.Taken,
                    Officer = to.Member,
                    OfficerName = to.Name,
                    TakenAt = now,
                },
                ConsultationActions.HandOver,
                to.Member,
                e => e with { Subject = to.Member, SubjectName = to.Name }
            );
    }

    private (Refusal?, long) DecideRefer(Actor actor) =>
        IsClosed ? (ConsultationRefusals.Closed, 0)
        : (Holder ?? actor.Member) != actor.Member ? (ConsultationRefusals.Hand, 0)
        : thread.EndsWith(ConsultationEntryKind.Referred) is > 0 and var seq ? (null, seq)
        : Change(actor, ConsultationEntryKind.Referred, It, null);

    private (Refusal?, long) DecideSettle(Actor actor, ConsultationEntryKind how) =>
        IsClosed
            ? default
            : Change(
                actor,
                how,
                It with
                {
                    State = ConsultationState.Closed,
                    WaitingSince = null,
                    Stage = WaitStage.Begun,
                    ClosedAt = now,
                    Helped = null,
                },
                ConsultationActions.Close
            );

    private (Refusal?, long) DecideReopen(Actor actor)
    {
        var still = desk.Any(o => o.Member == It.Officer);
        return !IsClosed
            ? default
            : Change(
                actor,
                ConsultationEntryKind.Reopened,
                It with
                {
                    State = still ? ConsultationState.Taken : ConsultationState.Waiting,
                    Officer = still ? It.Officer : null,
                    OfficerName = still ? It.OfficerName : null,
                    WaitingSince = now,
                    ClosedAt = null,
                    Helped = null,
                },
                ConsultationActions.Reopen
            );
    }

    private (Refusal?, long) DecideRate(Actor actor, bool helped) =>
        !IsClosed ? (ConsultationRefusals.Open, 0)
        : It.Helped == helped ? default
        : Change(actor, ConsultationEntryKind.Rated, It with { Helped = helped }, null, "", e =>
            e with
            {
                Value = helped ? 1 : 0,
            }
        );

    private (Refusal?, long) Change(
        Actor actor,
        ConsultationEntryKind kind,
        Consultation next,
        string? audit,
        string detail = "",
        Func<ConsultationEntry, ConsultationEntry>? with = null
    )
    {
        var entry = thread.Write(kind, now, actor, with);
        thread.Change(next);
        if (audit is not null)
        {
            thread.Audit(now, actor.Member, audit, detail);
        }

        return (null, entry.Seq);
    }

    private long Write(Actor actor, string clientId, string? text, PictureRef? picture, FileRef? file) =>
        thread
            .Write(ConsultationEntryKind.Message, now, actor, e =>
                e with
                {
                    ClientId = clientId,
                    Text = PlainText.Clean(text, lines: true),
                    Picture = picture,
                    File = file,
                }
            )
            .Seq;
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class ConsultationActions
{
    public const string Close = "consultation.close";
    public const string HandOver = "consultation.hand-over";
    public const string Reopen = "consultation.reopen";
    public const string Share = "consultation.share";
    public const string Take = "consultation.take";
}
