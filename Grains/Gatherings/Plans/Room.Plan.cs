using Storage;
using Storage.Journal;

namespace Grains.Gatherings;

/// <summary>Moves a planned meeting. It keeps its length, and its place unless a new one is given.</summary>
[GenerateSerializer, Immutable, Alias("reschedule")]
public sealed record Reschedule(
    Actor By,
    [property: Id(0)] DateTimeOffset OpensAt,
    [property: Id(1)] string? Place = null
) : RoomCommand(By), IOrder
{
    internal override Phase During => Phase.Planned | Phase.Open | Phase.Over;

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideReschedule(this, draft);
}

[GenerateSerializer, Immutable, Alias("cancel-meeting")]
public sealed record CancelMeeting(Actor By, [property: Id(0)] string Reason) : RoomCommand(By), IOrder
{
    internal override Phase During => Phase.Planned | Phase.Open | Phase.Over;

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideCancel(this, draft);
}

/// <summary>参加. It takes back an earlier 请假.</summary>
[GenerateSerializer, Immutable, Alias("accept-invitation")]
public sealed record AcceptInvitation(Actor By) : RoomCommand(By)
{
    internal override Phase During => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, Draft draft)
    {
        draft.Add(
            PlanFact.May(
                $"insert into meeting_reply (gathering, member) values ({room.Id}, {By.Member}) on conflict do nothing"
            )
        );
        return room.DecideWithdraw(new WithdrawExcuse(By, By.Member), draft, AttendanceActions.Accept);
    }
}

/// <summary>Puts a member's proposal on the agenda, in the same commit that marks it as accepted.</summary>
[GenerateSerializer, Immutable, Alias("accept-proposal")]
public sealed record AcceptProposal(Actor By, [property: Id(0)] string Proposal, [property: Id(1)] string Title)
    : RoomCommand(By),
        IOrder
{
    internal override Phase During => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, Draft draft)
    {
        var answer = room.Decide(new SetAgenda(By, [.. room.Proceedings.Agenda, new AgendaItem(Title)]), draft);
        if (answer.Refusal is null)
        {
            draft.Add(PlanFact.Must(AgendaProposals.Close(Proposal, ProposalState.Accepted, "", draft.At)));
            draft.Audit(By.Member, PlanActions.DecideProposal, room.Id);
        }

        return answer;
    }
}

/// <summary>A change to a plan that the room does not keep in memory.</summary>
internal sealed record PlanFact(RowWrite Write) : IRoomFact
{
    public static PlanFact May(Sql statement) => new(Sql.May(statement));

    public static PlanFact Must(Sql statement) => new(Sql.Must(statement));

    RowWrite IRoomFact.Row(string gathering) => Write;
}

/// <summary>A planned meeting is moved, cancelled, or not held for lack of a chair.</summary>
internal sealed partial class Room
{
    internal RoomAnswer DecideReschedule(Reschedule to, Draft draft)
    {
        var (opensAt, place) = (to.OpensAt.WholeMilliseconds(), PlainText.Clean(to.Place ?? Charter.Place));
        if ((AskChange(to.By, draft.At) ?? AskNewTime(opensAt, draft.At)) is { } refusal)
        {
            return Refuse(refusal);
        }

        if (PlainText.CodePoints(place) > RoomLimits.PlaceCodePoints)
        {
            return Refuse(GatheringRefusals.MeetingPlace);
        }

        if (opensAt == Charter.OpensAt && place == Charter.Place)
        {
            return Done with { At = draft.At };
        }

        if (opensAt != Charter.OpensAt)
        {
            Change(draft, Terms with { ClosesAt = opensAt + (Terms.ClosesAt - Charter.OpensAt) });
            ForgetReplies(draft);
        }

        Charter = Charter with { OpensAt = opensAt, Place = place };
        draft.Add(
            PlanFact.May(
                $"update gathering set opens_at = {opensAt}, place = {place}, revision = revision + 1 where id = {Id}"
            )
        );
        TellInvited(draft, Urgency.Meeting, Id, to.By);
        draft.Audit(to.By.Member, RoomActions.Reschedule, Id, $"{opensAt.ToUnixTimeMilliseconds()}");
        draft.News.Add(("planned", null));
        return Done with { At = draft.At };
    }

    internal RoomAnswer DecideCancel(CancelMeeting cancel, Draft draft)
    {
        if (Terms.State == GatheringState.Cancelled)
        {
            return Done with { At = draft.At };
        }

        var reason = PlanRules.Line(cancel.Reason, RoomLimits.ReasonCodePoints);
        if ((AskChange(cancel.By, draft.At) ?? (reason is null ? PlanRefusals.Reason : null)) is { } refusal)
        {
            return Refuse(refusal);
        }

        CallOff(draft, GatheringState.Cancelled, reason);
        TellInvited(draft, Urgency.Soon, Word.Place, cancel.By);
        draft.Audit(cancel.By.Member, PlanActions.Cancel, Id);
        return Done with { At = draft.At };
    }

    /// <summary>A meeting shorter than the wait for its chair lapses at its planned end.</summary>
    private bool LacksChair(DateTimeOffset now) =>
        Charter.WasPlanned() && (now >= EndsAt || now >= Terms.OpenedAt + PlanRules.WaitForChair) && !WasChaired;

    private void EndAsNotHeld(Draft draft)
    {
        EndLog(draft, by: null);
        CallOff(draft, GatheringState.NotHeld, reason: null);
        draft.Audit("hub", PlanActions.NotHeld, Id);
    }

    // Without an opening time and a roster, no figure anywhere counts the meeting or its absent.
    private void CallOff(Draft draft, GatheringState state, string? reason)
    {
        Change(draft, Terms with { State = state, OpenedAt = null, ClosedAt = draft.At });
        ForgetReplies(draft);
        draft.Add(PlanFact.May($"delete from roster_line where gathering = {Id}"));
        draft.Add(
            PlanFact.May(
                $"update gathering set frozen = 0, cancel_reason = {reason}, revision = revision + 1 where id = {Id}"
            )
        );
        draft.News.Add(("closed", null));
    }

    private Refusal? AskChange(Actor by, DateTimeOffset now) =>
        Terms.State switch
        {
            _ when !PlanRules.MayArrange(Charter, by) => RightRefusals.OfficerOnly,
            _ when Charter.IsAhead(Terms, now) => null,
            var state when state.IsCalledOff() => PlanRefusals.Over,
            _ => GatheringRefusals.HasOpened,
        };

    private Refusal? AskNewTime(DateTimeOffset opensAt, DateTimeOffset now)
    {
        // The later meetings of a series are beyond the usual limit already.
        var limit = now + RoomLimits.PlanAhead;
        var latest = Charter.OpensAt > limit ? Charter.OpensAt.AddMonths(1) : limit;
        return opensAt <= now || opensAt > latest ? GatheringRefusals.OpensAtPast : null;
    }

    private void ForgetReplies(Draft draft)
    {
        draft.Add(PlanFact.May($"delete from meeting_reply where gathering = {Id}"));
        draft.Add(PlanFact.May($"delete from excuse where gathering = {Id}"));
        draft.Add(PlanFact.May(InboxLines.Remove($"place = {Id} and urgency = {Urgency.Meeting}")));
    }

    private void TellInvited(Draft draft, Urgency urgency, string place, Actor by)
    {
        var line = $"{place}/{draft.At.ToUnixTimeMilliseconds()}";
        Sql members = $"select distinct w.member from ({Rosters.Invited(Charter)}) w where w.member <> {by.Member}";
        draft.Add(PlanFact.May(InboxLines.Add(members, line, urgency, place, draft.At)));
    }
}
