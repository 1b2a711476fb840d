using Grains.Gatherings;
using Modules.Elections;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Elections;

public abstract partial class ElectionSuite
{
    private IGatheringGrain _meeting = null!;
    private string _vote = "";

    private ElectionService Elections => Get<ElectionService>();

    private Actor[] Scrutineers => _members[^2..];

    [Fact]
    public async Task Of_50_with_38_30_26_26_the_tied_stand_again_20_to_17_and_the_terms_change_in_one_instant()
    {
        await HoldAsync(members: 50, present: 40);
        Assert.Null(
            await Get<OfficeService>()
                .Appoint(
                    _people.Above,
                    Branch,
                    new Appoint(Request, _members[9].Member, Role.Discipline, 3, "上级派驻")
                )
        );
        var first = await BallotAsync(40, [38, 30, 26, 26]);
        Assert.Equal(Ids(0, 1), first.Result!.Elected);
        Assert.Equal(Ids(2, 3), first.Result.Tied);
        Assert.Equal(ElectionRefusals.Reduce, await OpenAsync(ElectionVotes.Reduce));
        Assert.Equal(
            RightRefusals.SuperiorOnly,
            await Elections.Cancel(Secretary, _id, new GiveReason(Request, "不满意"))
        );

        await MarkAsync(_meeting, [_members[20]], false);
        Assert.Equal(VoteRefusals.NoQuorum.Rule, (await OpenAsync(ElectionVotes.Ballot))?.Rule);
        await MarkAsync(_meeting, [_members[20]], true);
        Assert.Equal(Ids(2), (await BallotAsync(40, [20, 17])).Result!.Elected);
        Assert.Equal(ElectionRefusals.Stage, await ConfirmAsync(_people.Above));

        var leader = await BallotAsync(3, [2]);
        Assert.Equal((3, 2), (leader.Base, leader.Needed));
        Assert.Equal(
            ElectionRefusals.Portfolios,
            await Elections.Share(Secretary, _id, new SharePortfolios(Request, Posts(Role.Organisation, 3)))
        );
        Assert.Equal(
            ElectionRefusals.Portfolios,
            await Elections.Share(Secretary, _id, new SharePortfolios(Request, Posts(Role.Deputy, 1)))
        );
        Assert.Null(await Elections.Share(Secretary, _id, new SharePortfolios(Request, Posts(Role.Organisation, 1))));
        Assert.Equal(RightRefusals.SuperiorOnly, await ConfirmAsync(Secretary));
        Assert.DoesNotContain(await PostsAsync(), static post => post.Elected);
        Assert.Equal([WorkItemKind.Elected], await WaitingAsync<ElectionQueries>(_people.Above));

        Assert.Single(await Task.WhenAll(ConfirmAsync(_people.Above), ConfirmAsync(_people.Above)), static refusal =>
            refusal is null
        );
        Assert.Equal(
            [
                (0, Role.Secretary, true),
                (1, Role.Organisation, true),
                (9, Role.Discipline, false),
                (2, Role.CommitteeMember, true),
            ],
            await PostsAsync()
        );
        Assert.Single(
            await hub.Database.Query<long>(
                $"""
                select since from office where election = {_id} union select until from office where node = {Branch} and ended_why = 'succeeded'
                """
            )
        );
        Assert.Equal(ElectionNews.Confirmed, await NewsAsync(_members[0]));
    }

    [Fact]
    public async Task Of_50_with_38_30_25_20_one_seat_stays_open_and_a_committee_of_three_cannot_drop_it()
    {
        await HoldAsync(members: 50, present: 40);
        Assert.Equal(ElectionRefusals.Reduce, await OpenAsync(ElectionVotes.Reduce));

        Assert.Equal(Ids(0, 1), (await BallotAsync(40, [38, 30, 25, 20])).Result!.Elected);
        var further = await BallotAsync(40, [25, 15]);
        Assert.Equal(Ids(2, 3), further.Candidates.Select(static it => it.Member));
        Assert.Equal((1, 0), (further.Seats, further.Result!.Elected.Length));

        Assert.Equal(ElectionRefusals.Reduce, await OpenAsync(ElectionVotes.Reduce));
    }

    [Fact]
    public async Task Seats_stay_open_until_nearly_all_are_filled_and_half_of_those_present_drop_the_rest()
    {
        await BranchOfAsync(50);
        await StartedAsync(Elections.Call(Secretary, Branch, new CallElection(Request, 5, 0, 3)));
        Assert.Null(await ProposeAsync(0, 1, 2, 3, 4, 5));
        Assert.Null(await Elections.Consent(_people.Above, _id, new ConsentToCandidates(Request, 1, true)));
        await AdoptAsync([.. _members[..38], .. Scrutineers]);

        Assert.Equal(3, (await BallotAsync(40, [38, 38, 38, 10, 10, 10])).Result!.Elected.Length);
        Assert.Equal(ElectionRefusals.Reduce, await OpenAsync(ElectionVotes.Reduce));
        Assert.Single((await BallotAsync(40, [35, 10, 10])).Result!.Elected);

        await ShowHandsAsync(ElectionVotes.Reduce, 19);
        Assert.Equal(Role.CommitteeMember, (await ElectionAsync()).Next!.Role);
        await ShowHandsAsync(ElectionVotes.Reduce, 20);
        Assert.True((await ElectionAsync()).Next is { Role: Role.Secretary, Voters: 4, MayReduce: false });
    }

    [Fact]
    public async Task Somebody_written_in_can_win_and_new_candidates_for_secretary_need_consent_from_above()
    {
        await HoldAsync(members: 7, present: 7);
        Assert.Equal(
            Ids(1, 2, 4),
            (await BallotAsync(7, [2, 7, 6, 1], new WriteIn(_members[4].Member, 5))).Result!.Elected
        );
        Assert.Equal(ElectionRefusals.NotReady, await OpenAsync(ElectionVotes.Ballot));
        Assert.Equal(
            ElectionRefusals.Leaders,
            await Elections.Propose(Secretary, _id, new ProposeCandidates(Request, Posts(Role.Secretary, 0)))
        );
        Assert.Null(
            await Elections.Propose(Secretary, _id, new ProposeCandidates(Request, Posts(Role.Secretary, 2, 4)))
        );
        Assert.Equal(ElectionRefusals.NotReady, await OpenAsync(ElectionVotes.Ballot));
        Assert.Empty((await ElectionAsync(_members[3])).Election.Races[1].Candidates);

        Assert.Null(
            await Elections.Consent(
                _people.Above,
                _id,
                new ConsentToCandidates(Request, (await ElectionAsync()).Election.Version, true, null, Ids(4, 2))
            )
        );
        Assert.Equal(Ids(4), (await BallotAsync(3, [2, 1])).Result!.Elected);
    }

    [Fact]
    public async Task A_scrutineer_cannot_confirm_a_count_that_elects_them()
    {
        await HoldAsync(members: 7, present: 7);
        Assert.Null(await OpenAsync(ElectionVotes.Ballot));
        WriteIn[] writeIns = [new(Scrutineers[0].Member, 4), new(Scrutineers[1].Member, 3)];
        var count = new PaperCount(new PaperSums(7, 7, 7, 0), [.. Enumerable.Repeat(new Marks(3, 4, 0), 4)], writeIns);
        Assert.Null((await _meeting.RunVoteStep(Scrutineers[0], new EnterCount(_vote, count))).Refusal);
        var confirm = new ConfirmCount(_vote, (await _meeting.GetVotes(Scrutineers[0]))!.Entered!.Version);
        Assert.Null((await _meeting.RunVoteStep(Scrutineers[1], confirm)).Refusal);
        Assert.Equal(VoteRefusals.ScrutineerElected, (await _meeting.RunVoteStep(Scrutineers[0], confirm)).Refusal);
        Assert.Empty((await ElectionAsync()).Election.Races[0].Elected);
    }

    [Fact]
    public async Task Six_full_members_elect_their_secretary_and_deputy_directly_in_the_approved_order()
    {
        await BranchOfAsync(6);
        Assert.Equal(
            ElectionRefusals.Direct,
            (await Elections.Call(Secretary, Branch, new CallElection(Request, 3, 1, 3))).Refusal
        );
        await StartedAsync(Elections.Call(Secretary, Branch, new CallElection(Request, 0, 1, 3)));
        Assert.Null(
            await Elections.Propose(
                Secretary,
                _id,
                new ProposeCandidates(Request, [.. Posts(Role.Secretary, 0, 1), .. Posts(Role.Deputy, 2)])
            )
        );
        Assert.Null(
            await Elections.Consent(_people.Above, _id, new ConsentToCandidates(Request, 1, true, null, Ids(1, 0)))
        );
        await AdoptAsync(_members);
        await BallotAsync(6, [4, 2]);
        await BallotAsync(6, [4]);
        Assert.Null(await ConfirmAsync(_people.Above, keep: Posts(Role.Organisation, 4)));
        Assert.Equal(
            [(1, Role.Secretary, true), (2, Role.Deputy, true), (4, Role.Organisation, false)],
            await PostsAsync()
        );
    }

    [Fact]
    public async Task A_direct_election_goes_back_to_nomination_when_its_only_candidate_for_deputy_becomes_secretary()
    {
        await BranchOfAsync(6);
        await StartedAsync(Elections.Call(Secretary, Branch, new CallElection(Request, 0, 1, 3)));
        Assert.Null(
            await Elections.Propose(
                Secretary,
                _id,
                new ProposeCandidates(Request, [.. Posts(Role.Secretary, 0), .. Posts(Role.Deputy, 1)])
            )
        );
        Assert.Null(await Elections.Consent(_people.Above, _id, new ConsentToCandidates(Request, 1, true)));
        await AdoptAsync(_members);
        Assert.Equal(Ids(1), (await BallotAsync(6, [2], new WriteIn(_members[1].Member, 4))).Result!.Elected);

        Assert.Equal(ElectionStage.Nominating, (await ElectionAsync()).Election.Stage);
        Assert.Equal(
            ElectionRefusals.Leaders,
            await Elections.Propose(Secretary, _id, new ProposeCandidates(Request, Posts(Role.Deputy, 1)))
        );
        Assert.Null(await Elections.Propose(Secretary, _id, new ProposeCandidates(Request, Posts(Role.Deputy, 0))));
        Assert.Equal(ElectionRefusals.NotReady, await OpenAsync(ElectionVotes.Ballot));
        Assert.Null(
            await Elections.Consent(
                _people.Above,
                _id,
                new ConsentToCandidates(Request, (await ElectionAsync()).Election.Version, true)
            )
        );
        await BallotAsync(6, [4]);
        Assert.Null(await ConfirmAsync(_people.Above));
        Assert.Equal([(1, Role.Secretary, true), (0, Role.Deputy, true)], await PostsAsync());
    }

    [Fact]
    public async Task No_ballot_opens_without_consent_from_above_and_an_adopted_method()
    {
        await BranchOfAsync(7);
        Assert.Equal(
            ElectionRefusals.Seats,
            (await Elections.Call(Secretary, Branch, new CallElection(Request, 0, 0, 3))).Refusal
        );
        await StartedAsync(Elections.Call(Secretary, Branch, new CallElection(Request, 3, 0, 3)));
        Assert.Equal(ElectionRefusals.FewCandidates, await ProposeAsync(0, 1, 2));
        Assert.Equal(ElectionRefusals.Eligible, await ProposeAsync(0, 1, 2, 2));
        Assert.Equal(ElectionRefusals.Leaders, await ProposeAsync(1, 2, 3, 4));
        Assert.Null(await ProposeAsync(0, 1, 2, 3));
        Assert.Empty((await ElectionAsync(_members[4])).Election.Races[0].Candidates);
        _meeting = await MeetAsync(GatheringType.BranchMeeting, _members);
        Assert.Equal(ElectionRefusals.NotReady, await OpenAsync(ElectionVotes.Ballot));

        Assert.Equal([WorkItemKind.Candidates], await WaitingAsync<ElectionQueries>(_people.Above));
        Assert.Null(await Elections.Consent(_people.Above, _id, new ConsentToCandidates(Request, 1, false, "再酝酿")));
        Assert.Equal(ElectionNews.Returned, await NewsAsync(Secretary));
        Assert.Null(await ProposeAsync(0, 1, 2, 4));
        Assert.Equal(
            ElectionRefusals.Version,
            await Elections.Consent(_people.Above, _id, new ConsentToCandidates(Request, 1, true))
        );
        Assert.Null(await Elections.Consent(_people.Above, _id, new ConsentToCandidates(Request, 3, true)));

        Assert.Equal(
            ElectionRefusals.Scrutineers,
            await Elections.SetMethod(Secretary, _id, new ProposeMethod(Request, false, Ids(4, 5)))
        );
        Assert.Equal(
            ElectionRefusals.Scrutineers,
            await Elections.SetMethod(Secretary, _id, new ProposeMethod(Request, false, Ids(5)))
        );
        Assert.Equal(
            VoteRefusals.Phones,
            await Elections.SetMethod(Secretary, _id, new ProposeMethod(Request, true, Ids(3, 5)))
        );
        Assert.Null(await Elections.SetMethod(Secretary, _id, new ProposeMethod(Request, false, Ids(3, 5))));
        await ShowHandsAsync(ElectionVotes.Method, 3);
        Assert.Equal(ElectionRefusals.Method, await OpenAsync(ElectionVotes.Ballot));
    }

    [Fact]
    public async Task Only_the_committee_sees_suggested_names_and_a_hidden_member_is_not_offered()
    {
        await BranchOfAsync(7);
        await StartedAsync(Elections.Call(Secretary, Branch, new CallElection(Request, 3, 0, 3)));
        var probationer = await _people.PersonAsync(Category.Probationary);
        Assert.Equal(
            ElectionRefusals.Eligible,
            await Elections.Suggest(_members[0], _id, new SuggestNames(Request, [probationer.Member]))
        );
        Assert.Null(await Elections.Suggest(_members[0], _id, new SuggestNames(Request, Ids(1, 2))));
        Assert.Null(await Elections.Suggest(probationer, _id, new SuggestNames(Request, Ids(2))));
        Assert.Equal([(1, 1), (2, 2)], (await ElectionAsync()).Suggested.Select(it => (IndexOf(it.Member), it.Times)));
        Assert.Empty((await ElectionAsync(_members[1])).Suggested);

        Assert.Null(
            await Get<PrivacyService>().Set(_members[2].Member, new SetPrivacy(Request, Audience.Officers, []))
        );
        Assert.Equal(
            Ids(0, 1, 3, 4),
            (await Get<ElectionQueries>().People(_members[0], _id, "明", false))!.Select(static it => it.Member)
        );
    }

    /// <summary>Four candidates for three seats, up to the first ballot.</summary>
    private async Task HoldAsync(int members, int present)
    {
        await BranchOfAsync(members);
        await StartedAsync(Elections.Call(Secretary, Branch, new CallElection(Request, 3, 0, 3)));
        Assert.Null(await ProposeAsync(3, 1, 0, 2));
        Assert.Null(await Elections.Consent(_people.Above, _id, new ConsentToCandidates(Request, 1, true)));
        await AdoptAsync([.. _members[..(present - 2)], .. Scrutineers]);
    }

    private async Task AdoptAsync(Actor[] present)
    {
        _meeting = await MeetAsync(GatheringType.BranchMeeting, present);
        Assert.Null(
            await Elections.SetMethod(
                Secretary,
                _id,
                new ProposeMethod(Request, false, [.. Scrutineers.Select(static it => it.Member)])
            )
        );
        await ShowHandsAsync(ElectionVotes.Method, present.Length);
    }

    private Task<Refusal?> ProposeAsync(params int[] committee) =>
        Elections.Propose(
            Secretary,
            _id,
            new ProposeCandidates(Request, [.. Posts(Role.CommitteeMember, committee), .. Posts(Role.Secretary, 0)])
        );

    private async Task<Refusal?> OpenAsync(string topic) =>
        (
            await _meeting.RunVoteStep(
                Secretary,
                new OpenVote(
                    new VoteRequest(
                        _vote = Request,
                        topic,
                        topic == ElectionVotes.Ballot ? VoteMethod.Paper : VoteMethod.Open,
                        _id
                    )
                )
            )
        ).Refusal;

    private async Task ShowHandsAsync(string topic, int ayes)
    {
        Assert.Null(await OpenAsync(topic));
        Assert.Null((await _meeting.RunVoteStep(Secretary, new CloseVote(_vote, new Marks(ayes, 0, 0)))).Refusal);
    }

    private async Task<VoteRecord> BallotAsync(int papers, int[] ayes, params WriteIn[] writeIns)
    {
        Assert.Null(await OpenAsync(ElectionVotes.Ballot));
        var count = new PaperCount(
            new PaperSums(papers, papers, papers, 0),
            [.. ayes.Select(it => new Marks(it, papers - it, 0))],
            writeIns
        );
        Assert.Null((await _meeting.RunVoteStep(Secretary, new EnterCount(_vote, count))).Refusal);
        foreach (var scrutineer in Scrutineers)
        {
            Assert.Null(
                (
                    await _meeting.RunVoteStep(
                        scrutineer,
                        new ConfirmCount(_vote, (await _meeting.GetVotes(scrutineer))!.Entered!.Version)
                    )
                ).Refusal
            );
        }

        return (await ElectionAsync()).Votes[^1];
    }

    private async Task<Refusal?> ConfirmAsync(Actor actor, HeldPost[]? keep = null) =>
        await Elections.Confirm(
            actor,
            _id,
            new ConfirmElection(Request, (await ElectionAsync()).Election.Version, null, keep)
        );

    private async Task<ElectionDeskView> ElectionAsync(Actor? actor = null) =>
        (await Get<ElectionQueries>().Read(actor ?? Secretary, _id))!;

    private HeldPost[] Posts(Role role, params int[] members) =>
        Array.ConvertAll(Ids(members), id => new HeldPost(id, role));
}
