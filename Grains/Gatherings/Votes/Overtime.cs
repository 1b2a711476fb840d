namespace Grains.Gatherings;

/// <summary>
/// Decides whether a meeting stays open past its planned end because another vote is expected: during an election,
/// after a vote to leave absent members out of the quorum (which precedes the real business), or after a failed vote on
/// full membership (Conversion) or on extending the probation (Extension). It follows the vote entries of the
/// gathering's log.
/// </summary>
public sealed class Overtime(Room room)
{
    private (VoteRecord? Vote, DateTimeOffset OpenedAt, DateTimeOffset ChangedAt) _lastVote;

    /// <summary>The election that this meeting has begun, until the grain finds it finished or cancelled.</summary>
    public string? RunningElection { get; set; }

    /// <summary>When an open vote's last hour begins: the later of the planned end and its opening.</summary>
    public DateTimeOffset OvertimeBegins => _lastVote.OpenedAt > room.EndsAt ? _lastVote.OpenedAt : room.EndsAt;

    public bool AwaitsNextVote(DateTimeOffset now)
    {
        if (RunningElection is not null)
        {
            return now < room.Terms.OpenedAt + RoomLimits.WholeDay;
        }

        var leadsToAnother =
            _lastVote.Vote
            is { State: VoteState.Closed }
                and (
                    { Topic: Exclusions.Topic }
                    or { Topic: VoteTopics.Conversion or VoteTopics.Extension, Passed: false }
                );
        return leadsToAnother && now < _lastVote.ChangedAt + RoomLimits.NextVoteWithin;
    }

    public void Apply(Entry entry)
    {
        if (entry is not { Kind: EntryKind.Vote, Vote: { } vote, At: var at })
        {
            return;
        }

        var openedAt = vote.Id == _lastVote.Vote?.Id ? _lastVote.OpenedAt : at;
        _lastVote = (vote, openedAt, ChangedAt: at);
        if (vote.Topic is VoteTopics.ElectionMethod or VoteTopics.ElectionBallot or VoteTopics.ElectionReduce)
        {
            RunningElection = vote.Subject;
        }
    }
}
