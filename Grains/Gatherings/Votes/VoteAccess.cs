namespace Grains.Gatherings;

/// <summary>
/// Decides who may vote or run votes in a gathering, and builds each person's view of its votes. <see cref="Voting"/>
/// runs them.
/// </summary>
public sealed class VoteAccess(Room room)
{
    private const int MaxElectableListed = 300;

    public bool RunsVotes(Actor actor) =>
        room.Info.Type.HoldsVotes()
        && (
            room.Terms.State == GatheringState.Planned
                ? RosterScope.MayChair(room.Info, actor)
                : room.Chairing.AuthorizeChair(actor) is null
        );

    /// <summary>
    /// Why the actor may not vote, or null. A planned meeting has no roster yet, so membership decides. CheckOwner
    /// refuses an account that was reset, until its owner is confirmed.
    /// </summary>
    public Refusal? AuthorizeVoter(Actor actor)
    {
        if (room.Terms.State != GatheringState.Planned)
        {
            return room.Votes.ValidateVoter(actor.Member) ?? actor.CheckOwner();
        }

        var belongs =
            RosterScope.Covers(room.Info, actor) is not null
            && (room.Info.Type.IsCommittee() || actor.Path.StartsWith(room.Info.NodePath, StringComparison.Ordinal));
        return belongs
            ? Rights.Authorize(actor.Category, actor.Relation, Right.Vote) ?? actor.CheckOwner()
            : RightRefusals.GuestHere;
    }

    public MeetingVotes VotesFor(Actor actor)
    {
        // "box" is the vote that is running now, if any.
        var (box, whyNot, chair) = (room.Votes.Open, AuthorizeVoter(actor), RunsVotes(actor));
        var scrutineer = box?.IsScrutineer(actor.Member) == true;
        // The names for a write-in go only to those who need them, and only if the list is short. Null means that the
        // vote has no write-ins, and empty that it has but the names are not sent.
        var electable = box?.Rolls.Electable switch
        {
            null or [] => null,
            { Length: <= MaxElectableListed } few when whyNot is null || chair || scrutineer => few,
            _ => [],
        };
        var counts = room.Votes.Count();
        VoteRule[] rules =
        [
            VoteRule.Resolution,
            room.Info.Type.IsCommittee() ? VoteRule.Personnel : VoteRule.Admission,
            VoteRule.Election,
        ];
        var quorums = Array.ConvertAll(rules, rule => new VoteQuorum(
            rule,
            VoteThresholds.Quorum(rule, counts.Base, room.Votes.Policy.HalfIsEnough)
        ));
        return new MeetingVotes(
            room.Votes.All,
            counts,
            room.TakesVotes,
            Late: room.Votes.IsEnteredLate, // Held on paper and entered later.
            quorums,
            chair,
            whyNot,
            Voted: box?.HasVoted(actor.Member) == true,
            electable,
            Entered: scrutineer ? box!.Rolls.Entered : null, // The paper count to confirm.
            [
                .. room.Votes.Announced.Select(one => new AnnouncedVote(
                    one.Vote.Subject,
                    one.Vote.Title,
                    Sent: one.Has(actor.Member)
                )),
            ],
            Excluding: box is not null && whyNot is null
                ? [.. box.Rolls.Excludes.Select(member => room.Attendance.Find(member)!.Name)]
                : []
        )
        {
            TakesPart = chair || room.Attendance.Find(actor.Member)?.Line is not null,
        };
    }

    /// <summary>
    /// Who voted how in a vote that is not secret. Only voters who are in the room get it, and only after the close,
    /// because earlier it would be a partial result.
    /// </summary>
    public VoteNames? NamesFor(Actor actor, string vote)
    {
        if (
            room.Votes.Find(vote) is not { Vote: { Method: VoteMethod.Open, State: VoteState.Closed } } box
            || !box.IsVoter(actor.Member)
            || room.Attendance.Find(actor.Member) is not { Inside: true }
        )
        {
            return null;
        }

        var names = box
            .Named.OrderBy(static ballot => ballot.Member, StringComparer.Ordinal)
            .ToLookup(static ballot => (Choice)ballot.Choices![0], ballot => room.Attendance.Find(ballot.Member)!.Name);
        return new VoteNames([.. names[Choice.Aye]], [.. names[Choice.No]], [.. names[Choice.Abstain]]);
    }
}
