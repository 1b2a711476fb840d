using Grains.Gatherings;
using Modules.Elections;
using Modules.Study;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Elections;

public abstract partial class ElectionSuite
{
    private PostElections PostElections => Get<PostElections>();

    [Fact]
    public async Task After_a_tie_for_a_post_the_tied_stand_again_for_24_hours_and_the_term_begins_when_the_winner_accepts()
    {
        await OpenPostVoteAsync(members: 5, 2, 0, 1);
        await VoteAsync(1, 0, 0, 2, 2, 1);
        Assert.Equal(new PostRound(1, 5, 5, null), Assert.Single((await PostAsync()).Rounds));
        await PassAsync<PostClock>(TimeSpan.FromDays(2));
        var runoff = await PostAsync();
        Assert.Equal([2, 1, 2, 0], runoff.Rounds[0].Counts!);
        Assert.Equal(24, (runoff.Election.EndsAt!.Value - Now).TotalHours, precision: 1);
        Assert.Equal(BoxRefusals.Closed, await PostElections.Vote(Secretary, _id, new VoteForPost(Request, 1, 0)));

        await VoteAsync(2, 1, 1, 0);
        await PassAsync<PostClock>(TimeSpan.FromHours(24));
        Assert.Equal(ElectionNews.PostWon, await NewsAsync(_members[2]));
        Assert.Equal(new PostRound(2, 5, 3, null), (await PostAsync()).Rounds[1]);
        Assert.Equal(
            ElectionRefusals.Stage,
            await PostElections.Cancel(Secretary, _id, new GiveReason(Request, "不满意"))
        );
        Assert.Equal(
            ElectionRefusals.Winner,
            await PostElections.Accept(_members[0], _id, new WinnersAnswer(Request, true))
        );
        Assert.DoesNotContain(await PostsAsync(), static post => post.Elected);
        await PassAsync<PostClock>(HubCalendar.Usual.LastMoment(Now, 14).AddMinutes(-1) - Now);
        Assert.Null(await PostElections.Accept(_members[2], _id, new WinnersAnswer(Request, true)));

        var holder = await _people.ActorAsync(_members[2].Member);
        Assert.Null(StudyRules.AuthorizePublish(holder, Branch));
        Assert.Equal(RightRefusals.PersonnelOnly, Rights.AuthorizePersonnel(holder, _people.Branch.Path));
    }

    [Fact]
    public async Task A_ballot_for_a_post_counts_once_and_a_day_after_the_close_nothing_says_who_voted()
    {
        await OpenPostVoteAsync(members: 20, 0);
        var (box, ballot) = ($"{_id}-1", new VoteForPost(Request, 1, 1));
        Assert.Null(await PostElections.Vote(Secretary, _id, ballot));
        Assert.Null(await PostElections.Vote(Secretary, _id, ballot));
        Assert.Equal(BoxRefusals.Voted, await PostElections.Vote(Secretary, _id, new VoteForPost(Request, 1, 0)));
        Assert.Equal(
            BoxRefusals.NoVote,
            await PostElections.Vote(await _people.PersonAsync(), _id, new VoteForPost(Request, 1, 0))
        );
        await VoteAsync(1, new int[19]);
        var logged = await hub.Database.First<string>($"select counts from ballot_count where gathering = {box}");

        await PassAsync<PostClock>(TimeSpan.FromDays(2));
        Assert.Null(await PostElections.Vote(Secretary, _id, ballot));
        var closed = await PostAsync();
        Assert.Equal([19, 1, 0], closed.Rounds[0].Counts!);
        Assert.Null(await PollSeals.From(hub.Database).Open(box, SecretBoxGrain.Seal, logged!));
        await PassAsync<SecretBoxes>(TimeSpan.FromHours(24));
        var voter = _members[5].Member;
        Assert.Empty(
            await hub.Database.Query<string>(
                $"""
                select member from secret_box_voter where box = {box} union select actor from command where actor = {voter} union select actor from audit where actor = {voter}
                """
            )
        );
    }

    [Fact]
    public async Task A_ballot_for_a_post_changes_no_voters_row_and_leaves_no_earlier_tally_readable()
    {
        await OpenPostVoteAsync(members: 5, 0);
        var box = $"{_id}-1";
        var before = await Rows();
        Assert.Null(await PostElections.Vote(Secretary, _id, new VoteForPost(Request, 1, 1)));
        var logged = await hub.Database.First<string>($"select counts from ballot_count where gathering = {box}");
        Assert.Equal(OwnBallot.Cast, await Get<SecretBoxes>().Own(box, Secretary.Member));

        Assert.Null(await PostElections.Vote(_members[0], _id, new VoteForPost(Request, 1, 0)));
        Assert.Null(await PollSeals.From(hub.Database).Open(box, SecretBoxGrain.Seal, logged!));
        Assert.Equal(before, await Rows());

        await PassAsync<PostClock>(TimeSpan.FromDays(2));
        Assert.True(await Get<SecretBoxes>().Find(box) is { Ballots: 2, Counts: [[1, 1, 0]] });
        Assert.Equal(before, await Rows());

        async Task<string[]> Rows() =>
            [
                .. (
                    await hub.Database.Query<dynamic>(
                        $"select * from secret_box_voter where box = {box} and member like 'm-%' order by member"
                    )
                ).Select(static row => (string)row.ToString()),
            ];
    }

    [Fact]
    public async Task A_vote_on_a_post_whose_ballots_cannot_be_read_is_held_again()
    {
        await OpenPostVoteAsync(members: 5, 0);
        await VoteAsync(1, 0);
        var (box, unreadable) = ($"{_id}-1", Convert.ToBase64String(new byte[40]));
        Assert.Null(
            await Get<CommandRunner>()
                .Run(new Changes().Must($"update ballot_count set counts = {unreadable} where gathering = {box}"))
        );
        Assert.Equal(BoxRefusals.Lost, await PostElections.Vote(Secretary, _id, new VoteForPost(Request, 1, 0)));
        await PassAsync<PostClock>(TimeSpan.FromDays(2));
        Assert.True((await PostAsync()).Election is { Stage: PostStage.Voting, Round: 2 });
    }

    [Fact]
    public async Task A_vote_on_a_post_needs_5_members_and_staff_stand_only_by_policy_and_never_for_finance()
    {
        await BranchOfAsync(4);
        var staff = await _people.PersonAsync(Category.Guest);
        Assert.Equal(ElectionRefusals.FewMembers, (await CallPostAsync(Role.Operations)).Refusal);
        await _people.PersonAsync(Category.Probationary);
        Assert.Equal(
            ElectionRefusals.NominationDays,
            (await CallPostAsync(Role.Operations, nominationDays: 2)).Refusal
        );
        Assert.Equal(OfficeRefusals.Role, (await CallPostAsync(Role.Secretary)).Refusal);
        Assert.Equal(ElectionRefusals.Staff, await StandAsync(Role.Operations));
        Assert.Equal(ElectionRefusals.Running, (await CallPostAsync(Role.Operations)).Refusal);

        var root = _people.Above with { Offices = [new Office(Role.Secretary, _people.Root.Id, _people.Root.Path)] };
        Assert.Null(
            await Get<MeetingPolicies>()
                .Set(
                    root,
                    new SetMeetingPolicy(
                        Request,
                        0,
                        new() { StaffMayStand = true },
                        "试点",
                        "党委会",
                        Get<HubCalendar>().DateOf(Now)
                    )
                )
        );
        Assert.Null(await StandAsync(Role.Publicist));
        Assert.Equal(OfficeRefusals.Finance, await StandAsync(Role.Finance));
        await PassAsync<PostClock>(TimeSpan.FromDays(3));
        Assert.Equal(PostStage.Unfilled, (await PostAsync()).Election.Stage);

        async Task<Refusal?> StandAsync(Role role)
        {
            await StartedAsync(CallPostAsync(role));
            return await PostElections.Stand(staff, _id, new NominateSelf(Request, true));
        }
    }

    private Task<CommandOutcome> CallPostAsync(Role role, int nominationDays = 3) =>
        PostElections.Call(Secretary, Branch, new CallPostElection(Request, role, nominationDays, 2, 1));

    private async Task OpenPostVoteAsync(int members, params int[] candidates)
    {
        await BranchOfAsync(members);
        await StartedAsync(CallPostAsync(Role.Publicist));
        Assert.All(
            await Task.WhenAll(
                candidates.Select(n => PostElections.Stand(_members[n], _id, new NominateSelf(Request, true)))
            ),
            Assert.Null
        );
        await PassAsync<PostClock>(TimeSpan.FromDays(3));
    }

    private async Task VoteAsync(int round, params int[] choices) =>
        Assert.All(
            await Task.WhenAll(
                choices.Select(
                    (choice, n) => PostElections.Vote(_members[n], _id, new VoteForPost(Request, round, choice))
                )
            ),
            Assert.Null
        );

    private async Task<PostElectionView> PostAsync() => (await Get<PostQueries>().Read(Secretary, _id))!;
}
