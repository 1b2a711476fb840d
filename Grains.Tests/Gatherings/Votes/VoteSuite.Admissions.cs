using Grains.Gatherings;
using Grains.Tests.Cases;
using Grains.Tests.Support;
using Modules.Cases;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Gatherings;

public abstract partial class VoteSuite
{
    [Fact]
    public async Task Of_60_voters_31_present_with_26_ayes_and_5_written_ones_admit()
    {
        var meeting = await VotingMeeting.Found(hub, 60, _committee);
        var person = await Candidate(meeting);
        await meeting.Summon(ahead: TimeSpan.FromHours(1));
        Assert.Null(
            await AllowPhones(meeting, Today.AddDays(1)) ?? await meeting.Do(new AnnounceVote(person, On: true))
        );
        // Voter 30 writes too, and then comes in time.
        foreach (var voter in meeting.Voters[30..36])
        {
            Assert.Null(await meeting.Do(new SendOpinion(person, Choice.Aye), voter));
        }

        Assert.Equal(RightRefusals.GuestHere, await meeting.Do(new SendOpinion(person, Choice.Aye), _committee.Chair));
        await meeting.Restart(after: TimeSpan.FromHours(1));
        Assert.Equal(
            VoteRefusals.OpinionLate,
            await meeting.Do(new SendOpinion(person, Choice.Aye), meeting.Voters[59])
        );
        await meeting.Enter(..30);
        Assert.Equal("vote.gate", (await meeting.Open(VoteMethod.Phone, BranchVotes.Admission, person))?.Rule);
        await meeting.Enter(30..31);
        Assert.Equal(VoteRefusals.Secret, await meeting.Open(VoteMethod.Open, BranchVotes.Admission, person));
        Assert.Null(await meeting.Open(VoteMethod.Phone, BranchVotes.Admission, person));
        await meeting.Cast(..26, Choice.Aye);
        await meeting.Cast(26..31, Choice.No);
        await meeting.Restart();
        await meeting.Enter(31..32);
        Assert.Equal(VoteRefusals.Written, await meeting.Do(meeting.Ballot(meeting.Voters[31], Choice.No)));

        var vote = await meeting.Close();
        Assert.True(vote is { Needed: 31, Result: { Ayes: 31, Noes: 5, Written: 5, Passed: true } });
        Assert.Contains("表现良好。应到有表决权的党员 60 人，实到 31 人", vote.Resolution, StringComparison.Ordinal);
        Assert.DoesNotContain("王芳", vote.HallTitle, StringComparison.Ordinal);
        Assert.Empty(await Seals(meeting));
    }

    [Theory]
    [InlineData(4, 0, true)]
    [InlineData(1, 0, false)]
    [InlineData(2, 1, true)]
    public async Task A_lone_written_opinion_is_added_to_a_paper_count_only_where_it_could_decide(
        int ayes,
        int added,
        bool passed
    )
    {
        var meeting = await VotingMeeting.Found(hub, 5, _committee);
        var person = await Candidate(meeting);
        await meeting.Summon(ahead: TimeSpan.FromHours(1));
        Assert.Null(
            await meeting.Do(new AnnounceVote(person, On: true))
                ?? await meeting.Do(new SendOpinion(person, Choice.Aye), meeting.Voters[4])
        );
        await meeting.Restart(after: TimeSpan.FromHours(1));
        await meeting.OnSite(..4);
        var result = (await meeting.OnPaper(BranchVotes.Admission, person, ayes, 4 - ayes)).Result!;
        Assert.Equal(
            (ayes + added, added, 1 - added, passed),
            (result.Ayes, result.Written, result.Unopened, result.Passed)
        );
    }

    [Fact]
    public async Task Written_opinions_on_a_vote_that_was_never_held_are_destroyed()
    {
        var meeting = await VotingMeeting.Found(hub, 3, _committee);
        var person = await Candidate(meeting);
        await meeting.Summon(ahead: TimeSpan.FromHours(1));
        Assert.Null(
            await meeting.Do(new AnnounceVote(person, On: true)) ?? await meeting.Do(new SendOpinion(person, Choice.No))
        );
        await meeting.Restart(after: TimeSpan.FromHours(1));
        await Get<VoteStore>().Run(hub.Grains, hub.Clock.GetUtcNow(), default);
        Assert.Single(await Seals(meeting));
        Assert.Null(await meeting.Do(new Close(meeting.Chair)));
        await Get<VoteStore>().Run(hub.Grains, hub.Clock.GetUtcNow(), default);
        Assert.Empty(await Seals(meeting));
    }

    [Fact]
    public async Task Only_the_vote_of_the_nearest_party_committee_admits_and_probation_runs_from_the_branch_meeting()
    {
        var general = await VotingMeeting.Found(hub, 3, _committee, NodeKind.GeneralBranch);
        var branch = await Seated(await VotingMeeting.Found(hub, 3, general));
        Assert.Equal(
            DevelopmentRefusals.AdmissionReview,
            await branch.Open(
                VoteMethod.Paper,
                BranchVotes.Admission,
                (await Person(branch, Category.Candidate)).Member
            )
        );
        var (person, day) = (await Candidate(branch), Today);
        await branch.OnPaper(BranchVotes.Admission, person, 3, 0);
        Assert.Equal(Category.Candidate, (await FileOf(person)).Stage);
        Assert.Equal(
            DevelopmentRefusals.AdmissionDecided,
            await branch.Open(VoteMethod.Paper, BranchVotes.Admission, person)
        );

        hub.Clock.Advance(TimeSpan.FromDays(50));
        Assert.Single(
            await ((IWorklistSource)Get<Admissions>()).GetWorkItems(_committee.Chair, hub.Clock.GetUtcNow(), default)
        );
        Assert.Equal(
            VoteRefusals.Topic,
            await (await Seated(general)).Open(VoteMethod.Paper, ApprovalVotes.Topic, person)
        );
        await (await Seated(_committee)).OnPaper(ApprovalVotes.Topic, person, 4, 3);
        var file = await FileOf(person);
        Assert.Equal((Category.Probationary, day, day.AddYears(1)), (file.Stage, file.Since, file.Due));
    }

    [Fact]
    public async Task A_resolution_lapses_after_6_months_and_a_rejected_one_changes_nothing()
    {
        var branch = await Seated(await VotingMeeting.Found(hub, 3, _committee));
        var (person, due) = (await Candidate(branch), Today.AddMonths(6));
        await branch.OnPaper(BranchVotes.Admission, person, 3, 0);
        Assert.Single(await Get<Admissions>().Waiting(branch.Node.Path, due));
        hub.Clock.Advance(TimeSpan.FromDays(due.DayNumber - Today.DayNumber + 1));
        Assert.Equal(
            DevelopmentRefusals.AdmissionLapsed,
            await (await Seated(_committee)).Open(VoteMethod.Paper, ApprovalVotes.Topic, person)
        );
        await (await Seated(branch)).OnPaper(BranchVotes.Admission, person, 3, 0);
        await _committee.OnPaper(ApprovalVotes.Topic, person, 3, 4);
        Assert.Equal(
            [AdmissionState.Lapsed, AdmissionState.Rejected],
            (await Get<Admissions>().GetAll(person, Today)).Select(static one => one.State)
        );
        Assert.Equal(DevelopmentRefusals.AdmissionDecided, await FromPaper(person, Today));
        Assert.Equal(Category.Candidate, (await FileOf(person)).Stage);
    }

    [Fact]
    public async Task A_conversion_waits_for_the_end_of_probation_from_which_membership_age_counts()
    {
        var branch = await Seated(await VotingMeeting.Found(hub, 3, _committee));
        Assert.Equal(
            DevelopmentRefusals.Probation,
            await branch.Open(VoteMethod.Paper, BranchVotes.Conversion, await Probationer(branch, days: 364))
        );
        var person = await Probationer(branch, days: 400);
        await branch.OnPaper(BranchVotes.Conversion, person, 2, 1);
        var before = await FileOf(person);
        await (await Seated(_committee)).OnPaper(ApprovalVotes.Topic, person, 7, 0);
        var after = await FileOf(person);
        Assert.Equal((Category.Probationary, Category.Full, before.Due), (before.Stage, after.Stage, after.FullSince));
    }

    [Fact]
    public async Task A_failed_conversion_leads_to_extension_then_cancellation_and_if_nothing_passes_nothing_changes()
    {
        var branch = await Seated(await VotingMeeting.Found(hub, 3, _committee));
        var person = await Probationer(branch, days: 400);
        var before = await FileOf(person);
        Assert.Equal(
            DevelopmentRefusals.AdmissionOrder,
            await branch.Open(VoteMethod.Paper, BranchVotes.Cancellation, person)
        );
        foreach (var topic in new[] { BranchVotes.Conversion, BranchVotes.Extension, BranchVotes.Cancellation })
        {
            Assert.Equal([topic], await Offered(branch));
            await branch.OnPaper(topic, person, 1, 2);
        }

        Assert.Empty(await Offered(branch));
        Assert.Empty(await Offered(await Seated(_committee)));
        Assert.Equal(before, await FileOf(person));
    }

    [Fact]
    public async Task A_meeting_entered_later_cannot_be_dated_before_a_vote_on_the_same_person()
    {
        var branch = await Seated(await VotingMeeting.Found(hub, 3, _committee));
        var person = await Probationer(branch, days: 400);
        await branch.OnPaper(BranchVotes.Conversion, person, 0, 3);
        branch.Id = (await EnterLate(branch, came: 3, daysAgo: 5)).Result;
        Assert.Equal(
            DevelopmentRefusals.AdmissionDecided,
            await branch.Open(VoteMethod.Paper, BranchVotes.Conversion, person)
        );
        Assert.Empty(await Offered(branch));
    }

    [Fact]
    public async Task Probation_is_extended_once_and_can_then_be_cancelled()
    {
        var branch = await Seated(await VotingMeeting.Found(hub, 3, _committee));
        var person = await Probationer(branch, days: 600);
        var due = (await FileOf(person)).Due!.Value;
        await branch.OnPaper(BranchVotes.Conversion, person, 1, 2);
        await branch.OnPaper(BranchVotes.Extension, person, 3, 0);
        await (await Seated(_committee)).OnPaper(ApprovalVotes.Topic, person, 7, 0);
        Assert.Equal(due.AddMonths(6), (await FileOf(person)).Due);

        await (await Seated(branch)).OnPaper(BranchVotes.Conversion, person, 1, 2);
        Assert.Equal([BranchVotes.Cancellation], await Offered(branch));
        await branch.OnPaper(BranchVotes.Cancellation, person, 3, 0);
        await _committee.OnPaper(ApprovalVotes.Topic, person, 7, 0);
        Assert.Equal(Category.Guest, (await FileOf(person)).Stage);
    }

    [Fact]
    public async Task An_annulled_vote_against_a_conversion_leads_to_no_extension_and_no_voter_reviews_it()
    {
        var branch = await Seated(await VotingMeeting.Found(hub, 3, _committee));
        var person = await Probationer(branch, days: 400);
        await new Scene(hub.Database).WriteAsync(
            RosterPlan.Empty with
            {
                Offices = [new RosterOffice(branch.Voters[1].Member, Role.Discipline, _committee.Node.Id)],
            }
        );
        await branch.OnPaper(BranchVotes.Conversion, person, 1, 2);
        var lost = Assert.Single((await Get<AppealService>().Choices(await ActorOf(person))).Decisions);
        Assert.DoesNotContain(lost.Readership!.Officers, static it => it.Role == Role.Discipline);

        Assert.Equal([DecisionKind.Vote], await AnnulAll(person));
        Assert.Equal([BranchVotes.Conversion], await Offered(await Seated(branch)));
    }

    [Fact]
    public async Task Annulling_lets_a_refused_resolution_wait_again_and_takes_back_an_extension_and_a_cancellation()
    {
        var committee = await Seated(_committee = await VotingMeeting.Found(hub, 3, _committee, NodeKind.Committee));
        var branch = await Seated(await VotingMeeting.Found(hub, 3, committee));
        var (refused, extended, ended) = (
            await Candidate(branch),
            await Probationer(branch, days: 400),
            await Probationer(branch, days: 400)
        );
        await branch.OnPaper(BranchVotes.Admission, refused, 3, 0);
        await committee.OnPaper(ApprovalVotes.Topic, refused, 1, 2);
        Assert.Equal([DecisionKind.Approval], await AnnulAll(refused));
        Assert.Equal([ApprovalVotes.Topic], await Offered(committee));

        foreach (
            var (person, topics) in new (string, string[])[]
            {
                (extended, [BranchVotes.Extension]),
                (ended, [BranchVotes.Extension, BranchVotes.Cancellation]),
            }
        )
        {
            var before = await FileOf(person);
            foreach (var topic in topics.Prepend(BranchVotes.Conversion))
            {
                await branch.OnPaper(topic, person, topic == topics[^1] ? 3 : 0, topic == topics[^1] ? 0 : 3);
            }

            await committee.OnPaper(ApprovalVotes.Topic, person, 3, 0);
            Assert.Equal([DecisionKind.Vote, DecisionKind.Development], await AnnulAll(person));
            Assert.Equal(before with { Version = before.Version + 2 }, await FileOf(person));
        }
    }

    [Fact]
    public async Task No_click_admits_and_history_from_paper_needs_the_approving_committee_and_passing_counts()
    {
        var nearer = await VotingMeeting.Found(hub, 3, _committee, NodeKind.Committee);
        var person = (await Person(await VotingMeeting.Found(hub, 3, nearer), Category.Candidate)).Member;
        Assert.Equal(DevelopmentRefusals.AdmissionApprover, await FromPaper(person, Today));

        var policy = new SetMeetingPolicy(
            People.Request(),
            0,
            new MeetingPolicy { NotApproving = [nearer.Node.Id] },
            "未获授权",
            "县委文件",
            Today
        );
        Assert.Equal(RightRefusals.PolicyOnly, await Get<MeetingPolicies>().Set(nearer.Chair, policy));
        Assert.Null(await Get<MeetingPolicies>().Set(_committee.Chair, policy));
        var click = new TakeStep(People.Request(), DevelopmentStep.Admitted, Today, "记录");
        Assert.Equal(
            DevelopmentRefusals.AdmissionByVote,
            await Get<DevelopmentService>().Take(_committee.Chair, person, click)
        );
        Assert.Equal(DevelopmentRefusals.AdmissionHistory, await FromPaper(person, Today.AddDays(-1), ayes: 30));
        Assert.Null(await FromPaper(person, Today.AddDays(-1)));
    }

    [Fact]
    public async Task An_imported_probationer_is_put_to_the_vote_a_year_after_the_joining_date()
    {
        var meeting = await VotingMeeting.Found(hub, 3, _committee);
        var (due, early) = (
            (await Person(meeting, Category.Probationary)).Member,
            (await Person(meeting, Category.Probationary)).Member
        );
        await hub.Database.Execute($"update member set joined_on = {Today.AddMonths(-11)} where id = {early}");
        Assert.Equal(
            new DateOnly(2002, 7, 1),
            (await Get<DevelopmentService>().Board(meeting.Node.Path, default))[0].Due
        );
        await meeting.Summon();
        await meeting.OnSite(..);
        Assert.Equal(
            DevelopmentRefusals.Probation,
            await meeting.Open(VoteMethod.Paper, BranchVotes.Conversion, early)
        );
        Assert.True((await meeting.OnPaper(BranchVotes.Conversion, due, 3, 0)).Result!.Passed);
    }

    [Fact]
    public async Task History_from_paper_ends_before_the_hub_knew_the_person_and_shortens_no_probation()
    {
        var branch = await VotingMeeting.Found(hub, 3, _committee);
        var (candidate, probationer) = (
            (await Person(branch, Category.Candidate)).Member,
            (await Person(branch, Category.Probationary)).Member
        );
        var (yesterday, joined) = (Today.AddDays(-1), Today.AddMonths(-7));
        Assert.Equal(DevelopmentRefusals.AdmissionNotHistory, await FromPaper(candidate, Today));
        Assert.Equal(
            DevelopmentRefusals.AdmissionNotHistory,
            await Take(candidate, DevelopmentStep.Admitted, yesterday, new(new(3, 3, 3), new(7, 7, 7), Today))
        );
        Assert.Equal(
            DevelopmentRefusals.AdmissionHistory,
            await Take(candidate, DevelopmentStep.Admitted, yesterday, new(new(1, 1, 1), new(1, 1, 1), yesterday))
        );

        await hub.Database.Execute($"update member set joined_on = {joined} where id in ({candidate}, {probationer})");
        Assert.Equal(DevelopmentRefusals.Joined, await FromPaper(candidate, joined.AddDays(-1)));
        Assert.Equal(DevelopmentRefusals.Joined, await Take(probationer, DevelopmentStep.Recorded, joined.AddDays(-1)));
        Assert.Null(await Take(probationer, DevelopmentStep.Recorded, joined));

        Task<Refusal?> Take(string person, DevelopmentStep step, DateOnly day, PaperHistory? paper = null) =>
            Get<DevelopmentService>()
                .Take(_committee.Chair, person, new TakeStep(People.Request(), step, day, "入党志愿书", Paper: paper));
    }

    [Theory]
    [InlineData(Category.Candidate, "probationary")]
    [InlineData(Category.Probationary, "full")]
    public async Task A_correction_neither_admits_nor_converts(Category category, string wanted)
    {
        var (person, corrections) = (await Person(_committee, category), Get<CorrectionService>());
        var filed = await corrections.File(
            person.Member,
            new FileCorrection(People.Request(), CorrectionField.Category, wanted, "登记有误")
        );
        Assert.Equal(
            DevelopmentRefusals.AdmissionByVote,
            (await corrections.Decide(_committee.Chair, filed.Result, new(People.Request(), true, ""))).Refusal
        );
    }

    private static async Task<VotingMeeting> Seated(VotingMeeting organisation)
    {
        await organisation.Summon();
        await organisation.OnSite(..);
        return organisation;
    }

    private static async Task<IEnumerable<string>> Offered(VotingMeeting meeting) =>
        (await meeting.Grain.GetChairVoteView(meeting.Chair))!.Offers.Select(static one => one.Topic);

    private async Task<string> Candidate(VotingMeeting branch)
    {
        var (person, reviews) = (
            (await Person(branch, Category.Candidate, Relation.Unknown)).Member,
            Get<AdmissionReviews>()
        );
        Assert.Null(
            await reviews.Introduce(
                branch.Chair,
                person,
                new NameIntroducers(People.Request(), [branch.Voters[1].Member, branch.Voters[2].Member])
            )
        );
        Assert.Null(
            await reviews.Record(_committee.Chair, person, new RecordReview(People.Request(), Today, "预审意见"))
        );
        return person;
    }

    private async Task<string> Probationer(VotingMeeting branch, int days)
    {
        var person = (await Person(branch, Category.Candidate)).Member;
        Assert.Null(await FromPaper(person, Today.AddDays(-days)));
        return person;
    }

    private Task<Refusal?> FromPaper(string person, DateOnly day, int ayes = 31) =>
        Get<DevelopmentService>()
            .Take(
                _committee.Chair,
                person,
                new TakeStep(
                    People.Request(),
                    DevelopmentStep.Admitted,
                    day,
                    "入党志愿书",
                    Paper: new PaperHistory(new(60, 31, ayes), new(7, 5, 4), day)
                )
            );

    private async Task<Actor> ActorOf(string person) => (await Get<IOrganisationStore>().Actor(person, default))!;

    private async Task<DecisionKind[]> AnnulAll(string person) =>
        await Annulments.AnnulAllAsync(hub, await ActorOf(person));

    private async Task<DevelopmentFile> FileOf(string person) =>
        await Get<DevelopmentService>()
            .File(person, (await Get<IOrganisationStore>().Standing(person, default))!.Category);
}
