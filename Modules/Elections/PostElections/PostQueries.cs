using Platform.Storage.Queries;

namespace Modules.Elections;

/// <summary>Somebody who nominated themselves.</summary>
/// <param name="Round">The last ballot they are on.</param>
[method: ExplicitConstructor]
internal sealed record PostCandidate(string Member, string Name, string Statement, int Round);

/// <summary>One ballot. While it is open, only the turnout is known.</summary>
/// <param name="Counts">The votes for each candidate, then the noes if there is only one, then the abstentions. Never of fewer than 5 ballots.</param>
internal sealed record PostRound(int Round, int Voters, int Ballots, int[]? Counts);

/// <summary>An election as one person sees it.</summary>
/// <param name="CannotStand">Why the reader can't be a candidate.</param>
internal sealed record PostElectionView(
    PostElection Election,
    string NodeName,
    IReadOnlyList<PostCandidate> Candidates,
    IReadOnlyList<PostRound> Rounds,
    OwnBallot Ballot,
    bool Organises,
    Refusal? CannotStand
);

/// <summary>A branch's elections to posts, newest first.</summary>
internal sealed record PostElectionsView(bool MayCall, IReadOnlyList<PostElection> Elections);

internal sealed class PostQueries(HubDatabase database, Constituencies constituencies, SecretBoxes boxes) : IFeature
{
    public async Task<PostElectionsView?> List(Actor actor, string node) =>
        await constituencies.FindOnRecord(actor, node) is { Sees: true } branch
            ? new PostElectionsView(
                branch is { IsBranch: true, Organises: true, HasEnded: false },
                await database.Query<PostElection>(
                    $"select * from post_election where node = {branch.Node.Id} order by at desc, id limit {Paging.Default}"
                )
            )
            : null;

    public async Task<PostElectionView?> Read(Actor actor, string id)
    {
        if (await Open(actor, id, onRecord: true) is not var (election, branch))
        {
            return null;
        }

        var rounds = new List<PostRound>();
        for (var round = 1; round <= election.Round; round++)
        {
            var box = (await boxes.Find(election.BoxOf(round)))!;
            rounds.Add(
                new PostRound(
                    round,
                    box.Voters,
                    box.Ballots,
                    box.Ballots >= SecretBoxes.MinVoters ? box.Counts?[0] : null
                )
            );
        }

        return new PostElectionView(
            election,
            branch.Node.Name,
            await Candidates(id),
            rounds,
            await boxes.Own(election.Box, actor.Member),
            branch.Organises,
            PostRules.ValidateStand(branch, election)
        );
    }

    /// <summary>
    /// Null for a stranger. A voter who has left the branch is still a voter, because the electorate can't change.
    /// </summary>
    internal async Task<(PostElection Election, Constituency Branch)?> Open(
        Actor actor,
        string id,
        bool onRecord = false
    ) =>
        await database.First<PostElection>($"select * from post_election where id = {id}") is { } election
        && await (
            onRecord ? constituencies.FindOnRecord(actor, election.Node) : constituencies.Find(actor, election.Node)
        )
            is { } branch
        && (branch.Sees || await boxes.Own(election.Box, actor.Member) != OwnBallot.None)
            ? (election, branch)
            : null;

    internal Task<IReadOnlyList<PostCandidate>> Candidates(string id, int round = 0) =>
        database.Query<PostCandidate>(
            $"""
            select c.member, m.name, c.statement, c.round from post_candidate c join member m on m.id = c.member
            where c.election = {id} and c.round >= {round} order by c.place, m.name, m.id
            """
        );
}
