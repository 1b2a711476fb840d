namespace Modules.Elections;

/// <summary>Moves elections to posts on when a stage ends. A step that fails is still due at the next turn.</summary>
[PartOf(OptionalPart.Elections)]
internal sealed class PostClock(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    PostQueries queries,
    Constituencies constituencies,
    SecretBoxes boxes
) : IFeature, IJob
{
    public JobInfo Info { get; } = new("post-elections", "推进岗位选举", "Advance elections to posts");

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var due = await database.Query<PostElection>(
            $"select * from post_election where ends_at <= {now} order by ends_at limit 50",
            cancellation
        );
        await JobTurn.Each(due, async election =>
        {
            var branch = await organisation.Node(election.Node, cancellation);
            await commands.Run(
                election.Stage switch
                {
                    _ when branch is null => End(election, PostStage.Cancelled)
                        .Then(SecretBoxes.Discard(election.Box, now)),
                    PostStage.Nominating => await OpenBallot(
                        election,
                        branch,
                        await queries.Candidates(election.Id),
                        TimeSpan.FromDays(election.VotingDays),
                        now
                    ),
                    PostStage.Voting => await grains
                        .GetGrain<ISecretBoxGrain>(election.Box)
                        .Close(minBallots: 0, minAnswers: 0)
                        ?? (await Count(election, branch, now)).Audit(PostActions.Close, election.Node, election.Id),
                    _ => End(election, PostStage.Declined),
                }
            );
        });
    }

    private async Task<Changes> OpenBallot(
        PostElection election,
        NodeRow branch,
        IReadOnlyList<PostCandidate> standing,
        TimeSpan length,
        DateTimeOffset now
    )
    {
        var people = await organisation.Actors([.. standing.Select(static it => it.Member)], default);
        var candidates = StrokeOrder.Sort(
            [
                .. standing.Where(it =>
                    PostRules.ValidateStand(new Constituency(branch, people[it.Member]), election) is null
                ),
            ],
            static it => it.Name
        );
        var voters = await constituencies.PartyMembers(branch);
        if (candidates.Length == 0 || voters.Count < SecretBoxes.MinVoters)
        {
            return End(election, PostStage.Unfilled);
        }

        var next = election with { Stage = PostStage.Voting, Round = election.Round + 1, EndsAt = now + length };
        var changes = PostElections
            .Save(next)
            .Then(SecretBoxes.Open(next.Box, questions: 1, PostRules.Options(candidates.Length), voters));
        foreach (var (place, candidate) in candidates.Index())
        {
            // Places are given once, because the counts of earlier rounds refer to them.
            changes.Must(
                $"""
                update post_candidate set round = {next.Round}, place = case when round = 0 then {place} else place end
                where election = {election.Id} and member = {candidate.Member}
                """
            );
        }

        return changes
            .Then(ElectionNotices.Send(ElectionNews.PostVote, election.Id, election.Node, voters, now))
            .Audit(PostActions.Open, election.Node, election.Id);
    }

    private async Task<Changes> Count(PostElection election, NodeRow branch, DateTimeOffset now)
    {
        var candidates = await queries.Candidates(election.Id, election.Round);
        if ((await boxes.Find(election.Box))!.Counts is not [var counts])
        {
            // The key was lost, and the ballots with it.
            return await OpenBallot(election, branch, candidates, TimeSpan.FromDays(election.VotingDays), now);
        }

        var acceptBy = HubCalendar.Usual.LastMoment(now, PostRules.DaysToAccept);
        var result = ElectionNotices.Send(
            ElectionNews.PostResult,
            election.Id,
            election.Node,
            await constituencies.PartyMembers(branch),
            now
        );
        return Array.ConvertAll(PostRules.Leaders(candidates.Count, counts, election.NeedsMajority), place =>
            candidates[place]
        ) switch
        {
            [] => End(election, PostStage.Unfilled).Then(result),
            [var winner] => PostElections
                .Save(election with { Stage = PostStage.Won, Winner = winner.Member, EndsAt = acceptBy })
                .Then(result)
                .Then(ElectionNotices.Send(ElectionNews.PostWon, election.Id, election.Node, [winner.Member], now)),
            var tied => await OpenBallot(election, branch, tied, PostRules.Runoff, now),
        };
    }

    private static Changes End(PostElection election, PostStage stage) =>
        PostElections.Save(election with { Stage = stage, EndsAt = null }).May(ElectionNotices.Withdraw(election.Id));
}
