namespace Grains.Gatherings;

/// <summary>What each person may know of the room's votes. <see cref="Voting"/> runs them.</summary>
internal sealed partial class Room
{
    private const int MostElectableListed = 300;

    public VoteBook Votes => field ??= new VoteBook(Attendance);
    public bool TakesVotes => Charter.Type.Votes() && (IsOpen || (Votes.Late && Terms.State == GatheringState.Closed));
    public DateTimeOffset HeldAt => Terms.OpenedAt ?? Charter.OpensAt;

    public bool RunsVotes(Actor by) =>
        Charter.Type.Votes()
        && (Terms.State == GatheringState.Planned ? RosterScope.MayChair(Charter, by) : AskChair(by) is null);

    public Refusal? AskVoter(Actor by)
    {
        if (Terms.State != GatheringState.Planned)
        {
            return Votes.AskVoter(by.Member);
        }

        var belongs =
            RosterScope.Covers(Charter, by) is not null
            && (Charter.Type.IsCommittee() || by.Path.StartsWith(Charter.NodePath, StringComparison.Ordinal));
        return belongs ? Rights.Ask(by.Category, by.Relation, Right.Vote) : RightRefusals.GuestHere;
    }

    public MeetingVotes VotesFor(Actor by)
    {
        var (box, whyNot, chair) = (Votes.Open, AskVoter(by), RunsVotes(by));
        var scrutineer = box?.IsScrutineer(by.Member) == true;
        var electable = box?.Rolls.Electable switch
        {
            null or [] => null,
            { Length: <= MostElectableListed } few when whyNot is null || chair || scrutineer => few,
            _ => [],
        };
        var counts = Votes.Count();
        VoteRule[] rules =
        [
            VoteRule.Resolution,
            Charter.Type.IsCommittee() ? VoteRule.Personnel : VoteRule.Admission,
            VoteRule.Election,
        ];
        var gates = Array.ConvertAll(rules, rule => new VoteGate(
            rule,
            Gates.Present(rule, counts.Base, Votes.Policy.HalfIsEnough)
        ));
        return new MeetingVotes(
            Votes.All,
            counts,
            TakesVotes,
            Votes.Late,
            gates,
            chair,
            whyNot,
            box?.HasVoted(by.Member) == true,
            electable,
            scrutineer ? box!.Rolls.Entered : null,
            [.. Votes.Announced.Select(one => new AnnouncedVote(one.Vote.Subject, one.Vote.Title, one.Has(by.Member)))],
            box is not null && whyNot is null
                ? [.. box.Rolls.Excludes.Select(member => Attendance.Find(member)!.Name)]
                : []
        );
    }

    /// <summary>
    /// Only for voters who are inside, and only after the close: earlier it would be a partial result.
    /// </summary>
    public VoteNames? NamesFor(Actor by, string vote)
    {
        if (
            Votes.Find(vote) is not { Vote: { Method: VoteMethod.Open, State: VoteState.Closed } } box
            || !box.IsVoter(by.Member)
            || Attendance.Find(by.Member) is not { Inside: true }
        )
        {
            return null;
        }

        var names = box
            .Named.OrderBy(static ballot => ballot.Member, StringComparer.Ordinal)
            .ToLookup(static ballot => (Choice)ballot.Choices![0], ballot => Attendance.Find(ballot.Member)!.Name);
        return new VoteNames([.. names[Choice.Aye]], [.. names[Choice.No]], [.. names[Choice.Abstain]]);
    }
}
