namespace Grains.Gatherings;

/// <summary>
/// An officer's command that moves or renames a planned meeting. Its length and any null fields stay unchanged.
/// <paramref name="Was"/> holds what the editor started from, to detect a concurrent edit. <paramref name="ForYear"/>
/// is the year that a yearly meeting counts for.
/// </summary>
[GenerateSerializer, Immutable, Alias("reschedule")]
public sealed record Reschedule(
    Actor Actor,
    [property: Id(0)] DateTimeOffset OpensAt,
    [property: Id(1)] string? Place = null,
    [property: Id(2)] FieldValues? Was = null,
    [property: Id(3)] string? Topic = null,
    [property: Id(4)] int? ForYear = null
) : RoomCommand(Actor), IOfficerCommand
{
    // This and CancelMeeting pass in every phase, so that Planning can say exactly why it is too late.
    internal override Phase AllowedPhases => Phase.Planned | Phase.Open | Phase.Over;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Planning.DecideReschedule(this, work);
}

/// <summary>Cancels a planned meeting. If <paramref name="Quiet"/>, the invited members are not notified.</summary>
[GenerateSerializer, Immutable, Alias("cancel-meeting")]
public sealed record CancelMeeting(Actor Actor, [property: Id(0)] string Reason, [property: Id(1)] bool Quiet = false)
    : RoomCommand(Actor),
        IOfficerCommand
{
    internal override Phase AllowedPhases => Phase.Planned | Phase.Open | Phase.Over;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Planning.DecideCancel(this, work);
}

/// <summary>A member replies that they will attend. This withdraws any earlier excuse.</summary>
[GenerateSerializer, Immutable, Alias("accept-invitation")]
public sealed record AcceptInvitation(Actor Actor) : RoomCommand(Actor)
{
    internal override Phase AllowedPhases => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work)
    {
        // May: the insert can change no row. Withdrawing one's own excuse, below, is never refused.
        work.Add(
            SqlWrite.May(
                $"insert into meeting_reply (gathering, member) values ({room.Id}, {Actor.Member}) on conflict do nothing"
            )
        );
        return room.Excusing.DecideWithdraw(new WithdrawExcuse(Actor, Actor.Member), work, AttendanceActions.Accept);
    }
}

/// <summary>Puts a member's proposal on the agenda, in the same commit that marks it as accepted.</summary>
[GenerateSerializer, Immutable, Alias("accept-proposal")]
public sealed record AcceptProposal(Actor Actor, [property: Id(0)] string Proposal, [property: Id(1)] string Title)
    : RoomCommand(Actor),
        IOfficerCommand
{
    internal override Phase AllowedPhases => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work)
    {
        // Was tells SetAgenda that this edit starts from the current agenda.
        var items = room.Proceedings.Agenda;
        var answer = room.Decide(
            new SetAgenda(Actor, [.. items, new AgendaItem(Title)], Edits.Was(new { items })),
            work
        );
        if (answer.Refusal is null)
        {
            work.Add(SqlWrite.Must(ProposalRows.Close(Proposal, ProposalState.Accepted, answer: "", work.At)));
            work.Audit(Actor.Member, PlanActions.DecideProposal, room.Id);
        }

        return answer;
    }
}
