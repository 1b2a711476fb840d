using Grains.Gatherings;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Platform.Core;
using Platform.Notifications;
using Platform.Organisation;

namespace Grains.Tests.Gatherings;

public sealed class SqliteVoteTests(SqliteGrains hub) : VoteSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresVoteTests(PostgresGrains hub) : VoteSuite(hub), IClassFixture<PostgresGrains>;

public abstract partial class VoteSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private VotingMeeting _committee = null!;

    private DateOnly Today => new HubCalendar().DateOf(hub.Clock.GetUtcNow());

    public async Task InitializeAsync() => _committee = await VotingMeeting.Found(hub, 7, kind: NodeKind.Committee);

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Of_13_voters_6_cannot_vote_and_7_can_where_6_ayes_fail_and_7_pass()
    {
        var meeting = await Meeting(13, inside: 6);
        Assert.StartsWith("还差 1 人", (await meeting.Open())?.Zh, StringComparison.Ordinal);
        await meeting.Enter(6..7);
        Assert.Null(await meeting.Open());
        await meeting.Cast(..6, Choice.Aye);
        Assert.True(await meeting.Close() is { Base: 13, Present: 7, Needed: 7, Result: { Ayes: 6, Passed: false } });
        Assert.Null(await meeting.Open());
        await meeting.Cast(..7, Choice.Aye);
        Assert.True(await meeting.Close() is { Result: { Ayes: 7, Passed: true } });
    }

    [Fact]
    public async Task With_26_of_59_voters_present_the_refusal_says_that_4_are_missing()
    {
        var meeting = await Meeting(59, inside: 26);
        Assert.StartsWith("还差 4 人", (await meeting.Open())?.Zh, StringComparison.Ordinal);
        await meeting.Enter(26..30);
        Assert.Null(await meeting.Open());
    }

    [Fact]
    public async Task A_committee_of_7_votes_on_people_with_5_present_and_4_ayes()
    {
        await _committee.Summon();
        await _committee.Enter(..4);
        Assert.Equal("vote.gate", (await _committee.Open(topic: Motions.Personnel))?.Rule);
        await _committee.Enter(4..5);
        Assert.Null(await _committee.Open(topic: Motions.Personnel));
        await _committee.Cast(..4, Choice.Aye);
        Assert.True((await _committee.Close()).Passed);
    }

    [Fact]
    public async Task Only_the_chair_runs_a_vote_and_each_step_happens_once()
    {
        var meeting = await Meeting(3, inside: 3);
        var open = new OpenVote(new VoteRequest("v-1", Motions.Resolution, VoteMethod.Open, Title: "计划"));
        Assert.Equal(AgendaRefusals.ChairOnly, await meeting.Do(open, meeting.Voters[1]));
        Assert.Equal(AgendaRefusals.ChairOnly, await meeting.Do(open, _committee.Chair));
        Assert.All(await Task.WhenAll(meeting.Do(open), meeting.Do(open)), Assert.Null);
        Assert.Equal(VoteRefusals.Running, await meeting.Open());
        Assert.Equal(VoteRefusals.Running, await meeting.Do(new Close(meeting.Chair)));
        Assert.All(await Task.WhenAll(meeting.Do(new CloseVote("v-1")), meeting.Do(new CloseVote("v-1"))), Assert.Null);
        Assert.Equal(VoteRefusals.Over, await meeting.Do(new VoidVote("v-1", "不满意")));
        Assert.Equal([VoteActions.Open, VoteActions.Close], await Audited(meeting));
    }

    [Theory]
    [InlineData(VoteMethod.Open)]
    [InlineData(VoteMethod.Phone)]
    public async Task The_first_ballot_counts_once_across_a_restart_and_late_voters_may_vote(VoteMethod method)
    {
        var meeting = await Meeting(7, inside: 5);
        Assert.Null(await AllowPhones(meeting, Today.AddDays(1)) ?? await meeting.Open(method));
        await meeting.Cast(..3, Choice.Aye);
        await meeting.Restart();
        await meeting.Enter(..6);
        await meeting.Cast(..4, Choice.Aye);
        await meeting.Cast(5..6, Choice.No);
        Assert.Equal(VoteRefusals.Cast, await meeting.Do(meeting.Ballot(meeting.Chair, Choice.No, "second")));
        Assert.True(await meeting.SeenBy(0) is { Voted: true, Counts.Ballots: 5, Votes: [{ Result: null }] });
        Assert.Null(await meeting.Grain.GetVoteNames(meeting.Chair, meeting.Vote));
        Assert.True(await meeting.Close() is { Present: 6, Result: { Ayes: 4, Noes: 1 } });

        Assert.Equal(
            method == VoteMethod.Open ? ["党员5"] : null,
            (await meeting.Grain.GetVoteNames(meeting.Voters[4], meeting.Vote))?.Noes
        );
        Assert.Null(await meeting.Do(new Enter(_committee.Chair, "desk")));
        Assert.Null(await meeting.Grain.GetVoteNames(_committee.Chair, meeting.Vote));
        await meeting.Restart();
        await meeting.Cast(..1, Choice.Aye);
        Assert.Equal(VoteRefusals.Over, await meeting.Do(meeting.Ballot(meeting.Voters[4], Choice.Aye)));
    }

    [Fact]
    public async Task A_show_of_hands_is_limited_to_those_on_site_who_have_not_voted()
    {
        var meeting = await Meeting(7, inside: 3);
        await meeting.OnSite(2..5);
        Assert.Null(await meeting.Open());
        await meeting.Cast(1..3, Choice.Aye);
        Assert.Equal(VoteRefusals.Hands, await meeting.Do(new CloseVote(meeting.Vote, new Marks(2, 1, 0))));
        Assert.True(
            await meeting.Close(new Marks(2, 0, 0)) is { Present: 5, Result: { Ayes: 4, Hands: 2, Passed: true } }
        );
        Assert.Contains(VoteActions.Hands, await Audited(meeting));
    }

    [Fact]
    public async Task An_open_vote_keeps_the_meeting_running_and_is_void_60_minutes_after_its_end()
    {
        var meeting = await Meeting(3, inside: 3);
        Assert.Null(await meeting.Open());
        await meeting.Cast(..3, Choice.Aye);
        await meeting.Restart(after: TimeSpan.FromMinutes(30 + 59));
        Assert.True(await meeting.SeenBy(0) is { TakesVotes: true, Votes: [{ State: VoteState.Open }] });
        await meeting.Restart(after: TimeSpan.FromMinutes(1));
        Assert.True(
            await meeting.SeenBy(0)
                is { TakesVotes: false, Votes: [{ State: VoteState.Void, Result: null, VoidReason: not null }] }
        );
    }

    [Fact]
    public async Task Phones_need_5_voters_present_and_permission_from_above_for_at_most_a_year()
    {
        var meeting = await Meeting(6, inside: 4);
        Assert.Equal(VoteRefusals.Phones, await meeting.Open(VoteMethod.Phone));
        Assert.Equal(RightRefusals.SuperiorOnly, await AllowPhones(meeting, Today, meeting.Chair));
        Assert.Equal(VoteRefusals.PhonesUntil, await AllowPhones(meeting, Today.AddYears(1).AddDays(1)));
        Assert.Null(await AllowPhones(meeting, Today.AddYears(1)));
        Assert.Equal(VoteRefusals.FewPhones, await meeting.Open(VoteMethod.Phone));
        Assert.False(await Get<PhonePermissions>().Allows(meeting.Node.Id, Today.AddYears(1).AddDays(1)));
        Assert.Null(await AllowPhones(meeting, until: null));
        Assert.Equal(VoteRefusals.Phones, await meeting.Open(VoteMethod.Phone));
    }

    [Fact]
    public async Task A_secret_vote_with_4_ballots_has_no_result_and_can_only_go_on_or_be_voided()
    {
        var meeting = await Meeting(6, inside: 6);
        Assert.Null(await AllowPhones(meeting, Today.AddDays(1)) ?? await meeting.Open(VoteMethod.Phone));
        await meeting.Cast(..4, Choice.No);
        Assert.Equal(VoteRefusals.FewBallots, await meeting.Do(new CloseVote(meeting.Vote)));
        Assert.Null(await meeting.Do(new VoidVote(meeting.Vote, "票数不足")));
        Assert.True(await meeting.Stored() is { State: VoteState.Void, Result: null });
    }

    [Fact]
    public async Task A_secret_vote_stores_no_voter_choice_or_time_and_its_marks_go_after_24_hours()
    {
        var meeting = await Meeting(6, inside: 6);
        Assert.Null(await AllowPhones(meeting, Today.AddDays(1)) ?? await meeting.Open(VoteMethod.Phone));
        var head = (await meeting.Stored()).Version;
        var (key, logged) = (BallotBox.Prefix + meeting.Vote, new List<string>());
        for (var n = 0; n < 5; n++)
        {
            await meeting.Cast(n..(n + 1), (Choice)(n % 3));
            logged.Add(Assert.Single(await Seals(meeting)));
        }

        await meeting.Grain.Tick();
        Assert.True(await Readable() is [false, false, false, false, true]);
        Assert.Empty(await MarksAfter(TimeSpan.Zero));

        Assert.Equal(head + 1, (await meeting.Close()).Version);
        Assert.DoesNotContain(true, await Readable());
        Assert.Equal([VoteActions.Open, VoteActions.Close], await Audited(meeting));
        var marks = await MarksAfter(TimeSpan.FromHours(23.9));
        Assert.Equal(5, marks.Count);
        Assert.All(marks, static row => Assert.Matches("^[0-9a-f]{16}$", row));
        Assert.Empty(await MarksAfter(TimeSpan.FromHours(24.1)));

        Task<bool[]> Readable() =>
            Task.WhenAll(
                logged.Select(async seal => await PollSeals.From(hub.Database).Open(meeting.Id, key, seal) is not null)
            );

        async Task<IReadOnlyList<string>> MarksAfter(TimeSpan time)
        {
            await Get<VoteStore>().Run(hub.Grains, hub.Clock.GetUtcNow() + time, default);
            return await hub.Database.Query<string>(
                $"select member || id || coalesce(choices, '') from ballot where gathering = {meeting.Id}"
            );
        }
    }

    // Of 9, the first asks and the next five answer. Two more are inside, one of whom leaves before the close. The last never comes.
    [Theory]
    [InlineData(5, new[] { 1 }, 5)]
    [InlineData(5, new[] { 0 }, 7)]
    [InlineData(5, new[] { 0, 1 }, 7)]
    [InlineData(4, new[] { 0 }, 4)]
    public async Task An_anonymous_polls_point_goes_to_those_who_answered_unless_that_would_tell_their_choice(
        int answers,
        int[] firstChoices,
        int earners
    )
    {
        var meeting = await VotingMeeting.Found(hub, 9, _committee);
        var info = Scene.BuildInfo(meeting.Node, opens: hub.Clock.GetUtcNow()) with { Summoner = meeting.Chair.Member };
        meeting.Id = info.Id;
        Assert.Null((await meeting.Grain.Summon(meeting.Chair, info, TimeSpan.FromMinutes(30))).Refusal);
        await meeting.Enter(..8);
        var form = new PollForm("p-1", "哪天", ["周三", "周五"], 2, Anonymous: true, Electorate.Everyone);
        Assert.Null(
            await meeting.Do(new PreparePoll(meeting.Chair, form))
                ?? await meeting.Do(new OpenPoll(meeting.Chair, form.Id))
        );
        for (var n = 1; n <= answers; n++)
        {
            Assert.Null(
                await meeting.Do(new Vote(meeting.Voters[n], form.Id, People.Request(), n == 1 ? firstChoices : [0]))
            );
        }

        Assert.Null(
            await meeting.Do(new Exit(meeting.Voters[7], "phone", Lost: false))
                ?? await meeting.Do(new ClosePoll(meeting.Chair, form.Id))
        );

        var source = $"{meeting.Id}/{Assert.Single(await Get<LogQueries>().Polls(meeting.Id)).Opened.Seq}";
        var earned = await hub.Database.Query<string>(
            $"select member from award_due where source = {source} union select member from ledger where source = {source}"
        );
        Assert.Equal(meeting.Voters[1..(earners + 1)].Select(static one => one.Member).Order(), earned.Order());
    }

    [Fact]
    public async Task An_anonymous_poll_leaves_no_name_in_its_ballots_or_in_the_points()
    {
        var meeting = await VotingMeeting.Found(hub, 7, _committee);
        var info = Scene.BuildInfo(meeting.Node, opens: hub.Clock.GetUtcNow()) with { Summoner = meeting.Chair.Member };
        meeting.Id = info.Id;
        Assert.Null((await meeting.Grain.Summon(meeting.Chair, info, TimeSpan.FromMinutes(30))).Refusal);
        await meeting.Enter(..);
        var form = new PollForm("p-1", "满意吗", ["满意", "不满意"], 1, Anonymous: true, Electorate.Everyone);
        Assert.Null(
            await meeting.Do(new PreparePoll(meeting.Chair, form))
                ?? await meeting.Do(new OpenPoll(meeting.Chair, form.Id))
        );
        Vote[] answers = [.. meeting.Voters[1..6].Select(one => new Vote(one, form.Id, People.Request(), [1]))];
        await meeting.Grain.Submit("n-1", [.. answers]);
        Assert.Empty(await Rows());
        await meeting.Restart();
        await meeting.Enter(..);
        Assert.Equal(PollRefusals.Voted, await meeting.Do(answers[0] with { ClientId = "second" }));

        Assert.Null(await meeting.Do(new ClosePoll(meeting.Chair, form.Id)));
        await meeting.Restart();
        await meeting.Enter(..);
        Assert.Null(await meeting.Do(answers[0]));
        var poll = Assert.Single(await Get<LogQueries>().Polls(meeting.Id));
        Assert.Equal([0, 5], poll.Counts!);
        Assert.Empty((await Rows()).Intersect(meeting.Voters.Select(static one => one.Member)));
        var source = $"{meeting.Id}/{poll.Opened.Seq}";
        Assert.Equal(
            6,
            (
                await hub.Database.Query<string>(
                    $"select member from award_due where source = {source} union select member from ledger where source = {source}"
                )
            ).Count
        );

        Task<IReadOnlyList<string>> Rows() =>
            hub.Database.Query<string>($"select member from ballot where gathering = {meeting.Id}");
    }

    [Fact]
    public async Task A_secret_vote_with_a_result_is_not_repeated_so_no_ballot_can_be_subtracted()
    {
        var meeting = await Meeting(6, inside: 5);
        Assert.Null(await AllowPhones(meeting, Today.AddDays(1)) ?? await meeting.Open(VoteMethod.Phone));
        Assert.Null(await meeting.Do(new VoidVote(meeting.Vote, "表述有误")) ?? await meeting.Open(VoteMethod.Phone));
        await meeting.Cast(..5, Choice.Aye);
        await meeting.Close();
        await meeting.Enter(5..);
        Assert.Equal(VoteRefusals.Repeated, await meeting.Open(VoteMethod.Phone));
    }

    [Fact]
    public async Task A_secret_vote_whose_counts_are_lost_is_void()
    {
        var meeting = await Meeting(5, inside: 5);
        Assert.Null(await AllowPhones(meeting, Today.AddDays(1)) ?? await meeting.Open(VoteMethod.Phone));
        await meeting.Cast(..3, Choice.Aye);
        await hub.Database.Execute(
            $"update ballot_count set counts = {Convert.ToBase64String(new byte[99])} where gathering = {meeting.Id}"
        );
        await meeting.Restart();
        Assert.Equal(VoteState.Void, (await meeting.Stored()).State);
    }

    [Fact]
    public async Task A_paper_count_stays_hidden_until_two_scrutineers_confirm_the_same_numbers()
    {
        var meeting = await Meeting(5, inside: 5);
        Assert.Equal("vote.gate", (await meeting.Open(VoteMethod.Paper))?.Rule);
        await meeting.OnSite(..4);
        Assert.Null(await meeting.Open(VoteMethod.Paper));
        Assert.Equal(VoteRefusals.OnPaper, await meeting.Do(meeting.Ballot(meeting.Chair, Choice.Aye)));
        Assert.Equal(VoteRefusals.PaperIssued, await meeting.Count(5, 0));
        Assert.Null(await meeting.Count(2, 2) ?? await meeting.Confirm(1) ?? await meeting.Confirm(1));
        Assert.Equal(VoteRefusals.ScrutineerOnly, await meeting.Confirm(0));
        Assert.Equal(VoteRefusals.OnPaper, await meeting.Do(new CloseVote(meeting.Vote)));

        var stale = new ConfirmCount(meeting.Vote, (await meeting.SeenBy(2)).Entered!.Version);
        Assert.Null(await meeting.Count(3, 1));
        await meeting.Restart();
        Assert.Equal(VoteRefusals.Recounted, await meeting.Do(stale, meeting.Voters[2]));
        Assert.Null(await meeting.Confirm(2));
        Assert.True(await meeting.SeenBy(3) is { Entered: null, Votes: [{ Result: null }] });
        Assert.Null(await meeting.Confirm(1));
        Assert.True(await meeting.Stored() is { Present: 4, Result: { Ayes: 3, Passed: true } });
    }

    [Fact]
    public async Task More_papers_returned_than_issued_void_the_vote()
    {
        var meeting = await Meeting(4);
        await meeting.OnSite(..);
        Assert.Null(await meeting.Open(VoteMethod.Paper));
        Assert.Null(
            await meeting.Do(
                new EnterCount(meeting.Vote, new PaperCount(new PaperSums(4, 5, 5, 0), [new Marks(5, 0, 0)], []))
            )
        );
        Assert.True(await meeting.Stored() is { State: VoteState.Void, Result: null });
    }

    [Fact]
    public async Task With_50_voters_and_5_excluded_the_base_is_45_and_an_election_needs_36()
    {
        var (meeting, exclusions) = (await Meeting(50, inside: 26), Get<Exclusions>());
        foreach (var away in meeting.Voters[45..])
        {
            Assert.Null(
                await exclusions.Request(
                    meeting.Chair,
                    meeting.Node.Id,
                    new RequestExclusion(People.Request(), away.Member, ExclusionGround.Abroad)
                )
            );
        }

        Assert.Equal(VoteRefusals.ExclusionConsent, await meeting.Open(topic: Exclusions.Topic));
        Assert.Single(
            await ((IWorklistSource)exclusions).GetWorkItems(_committee.Chair, hub.Clock.GetUtcNow(), default)
        );
        foreach (var requested in await exclusions.GetAll(meeting.Node.Id))
        {
            var consent = new DecideExclusion(People.Request(), ExclusionState.Consented);
            Assert.Equal(RightRefusals.SuperiorOnly, await exclusions.Decide(meeting.Chair, requested.Id, consent));
            Assert.Null(await exclusions.Decide(_committee.Chair, requested.Id, consent));
        }

        Assert.Null(await meeting.Open(topic: Exclusions.Topic));
        await meeting.Cast(..26, Choice.Aye);
        Assert.True(await meeting.Close() is { Base: 50, Passed: true });
        await meeting.Restart();
        var seen = await meeting.SeenBy(49);
        Assert.Equal((45, VoteRefusals.Excluded), (seen.Counts.Base, seen.WhyNot));
        Assert.Contains(new VoteQuorum(VoteRule.Election, 36), seen.Gates);
        Assert.Equal(VoteRefusals.ExclusionFirst, await meeting.Open(topic: Exclusions.Topic));
        Assert.All(await exclusions.GetAll(meeting.Node.Id), static one =>
            Assert.Equal(ExclusionState.Voted, one.State)
        );
    }

    [Fact]
    public async Task Members_who_lose_their_vote_leave_the_base_of_the_next_vote_and_nobody_is_added()
    {
        var meeting = await Meeting(7, inside: 7);
        Assert.Null(await meeting.Open());
        await Change(meeting.Voters[6], _committee.Node.Id, Category.Full);
        await Change(meeting.Voters[5], meeting.Node.Id, Category.Disciplined);
        await Change(_committee.Voters[6], meeting.Node.Id, Category.Full);
        await meeting.Grain.Tick();
        Assert.Equal((5, 7), ((await meeting.SeenBy(0)).Counts.Base, (await meeting.Close()).Base));
        Assert.Null(await meeting.Open());
        Assert.Equal(VoteRefusals.Lost, await meeting.Do(meeting.Ballot(meeting.Voters[6], Choice.Aye)));
        Assert.True(await meeting.Close() is { Base: 5, Present: 5, Needed: 3 });

        async Task Change(Actor who, string node, Category category) =>
            Assert.Null(
                await Get<CommandRunner>()
                    .Run(
                        new Changes().Write(
                            new StandingChange(
                                who.Member,
                                0,
                                node,
                                category,
                                Relation.Registered,
                                hub.Clock.GetUtcNow(),
                                "transfer",
                                "",
                                ""
                            )
                        )
                    )
            );
    }

    [Fact]
    public async Task Granted_votes_count_in_resolutions_only_and_the_result_says_how_many()
    {
        var meeting = await VotingMeeting.Found(hub, 5, _committee);
        var (guest, now) = (
            await Person(meeting, Category.Full, Relation.Pocket),
            hub.Clock.GetUtcNow().ToUnixTimeMilliseconds()
        );
        Assert.Null(
            await Get<VotePolicyService>()
                .Set(
                    _committee.Chair,
                    meeting.Node.Id,
                    new SetVotePolicy(People.Request(), 0, true, "试点", now - 1, now + 3_600_000)
                )
        );
        await meeting.Summon();
        await meeting.Enter(..);
        Assert.Null(
            await meeting.Do(new Enter(guest, "phone"))
                ?? await meeting.Open()
                ?? await meeting.Do(meeting.Ballot(guest, Choice.Aye))
        );
        Assert.True(await meeting.Close() is { Base: 5, Present: 5, Result: { Ayes: 1, Granted: 1 } });
        Assert.Null(
            await AllowPhones(meeting, Today.AddDays(1))
                ?? await meeting.Open(VoteMethod.Phone, "admission", await Candidate(meeting))
        );
        Assert.Equal(VoteRefusals.Granted, await meeting.Do(meeting.Ballot(guest, Choice.Aye)));
    }

    [Fact]
    public async Task A_meeting_entered_later_has_the_same_gate_sums_and_scrutineers_until_it_is_signed()
    {
        var meeting = await VotingMeeting.Found(hub, 13, _committee);
        Assert.Equal(VoteRefusals.LateTime, (await Enter(7, daysAgo: 0)).Refusal);
        meeting.Id = (await Enter(6, daysAgo: 4)).Result;
        Assert.Equal("vote.gate", (await meeting.Open(VoteMethod.Paper))?.Rule);
        meeting.Id = (await Enter(7)).Result;
        Assert.Equal(VoteRefusals.OnPaper, await meeting.Open());
        Assert.Null(await meeting.Open(VoteMethod.Paper));
        Assert.Equal(VoteRefusals.PaperIssued, await meeting.Count(8, 0));
        Assert.Single(await Get<VoteQueries>().ToConfirm(meeting.Voters[1].Member, default));
        Assert.Contains((await Get<OwnNotices>().Read(meeting.Voters[1], default)).Notices, it =>
            (it.Kind, it.Id) == (NoticeKind.Count, meeting.Id)
        );
        Assert.Equal(VoteRefusals.Running, (await meeting.Grain.SignMinutes(meeting.Chair, 1, "", null)).Refusal);
        Assert.Null(await meeting.Count(7, 0) ?? await meeting.Confirm(1) ?? await meeting.Confirm(2));
        Assert.True(await meeting.Stored() is { Base: 13, Present: 7, Passed: true });
        Assert.Null((await meeting.Grain.SignMinutes(meeting.Chair, 1, "", null)).Refusal);
        Assert.Equal(GatheringRefusals.NotOpen, await meeting.Open(VoteMethod.Paper));

        Task<CommandOutcome> Enter(int came, int daysAgo = 3) => EnterLate(meeting, came, daysAgo);
    }

    [Theory]
    [InlineData(NodeKind.Branch)]
    [InlineData(NodeKind.Committee)]
    public async Task A_meeting_entered_later_has_the_roster_of_its_day(NodeKind kind)
    {
        var meeting = await VotingMeeting.Found(hub, 5, _committee, kind);
        hub.Clock.Advance(TimeSpan.FromDays(4));
        var now = hub.Clock.GetUtcNow();
        var newcomer = await Person(meeting, Category.Full);
        Assert.Null(
            await Get<CommandRunner>()
                .Run(
                    new Changes()
                        .Write(
                            new StandingChange(
                                meeting.Voters[3].Member,
                                0,
                                _committee.Node.Id,
                                Category.Full,
                                Relation.Registered,
                                now,
                                "transfer",
                                "",
                                ""
                            )
                        )
                        .Write(
                            new StandingChange(
                                meeting.Voters[4].Member,
                                0,
                                meeting.Node.Id,
                                Category.Disciplined,
                                Relation.Registered,
                                now,
                                "discipline",
                                "",
                                ""
                            )
                        )
                        .May(
                            $"update office set until = {now}, ended_at = {now} where member = {meeting.Voters[3].Member}"
                        )
                        .Must(
                            $"insert into office (member, node, role, since) values ({newcomer.Member}, {meeting.Node.Id}, {Role.CommitteeMember}, {now})"
                        )
                )
        );

        var (refusal, id) = await EnterLate(meeting, came: 5, daysAgo: 3);
        Assert.Null(refusal);
        Assert.Equal(
            meeting.Voters.Select(static one => one.Member).Order(StringComparer.Ordinal),
            await hub.Database.Query<string>(
                $"select member from roster_line where gathering = {id} and eligible = 1 order by member"
            )
        );
    }

    private Task<CommandOutcome> EnterLate(VotingMeeting meeting, int came, int daysAgo) =>
        Get<LateEntries>()
            .Enter(
                meeting.Chair,
                meeting.Node.Id,
                new EnterLate(
                    People.Request(),
                    meeting.Node.Kind == NodeKind.Branch ? GatheringType.BranchMeeting : GatheringType.PartyCommittee,
                    "会议",
                    hub.Clock.GetUtcNow().AddDays(-daysAgo).ToUnixTimeMilliseconds(),
                    60,
                    [.. meeting.Voters[..came].Select(static one => one.Member)]
                )
            );

    private T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    private async Task<VotingMeeting> Meeting(int voters, int inside = 0)
    {
        var meeting = await VotingMeeting.Found(hub, voters, _committee);
        await meeting.Summon();
        await meeting.Enter(..inside);
        return meeting;
    }

    private async Task<Actor> Person(VotingMeeting branch, Category category, Relation relation = Relation.Registered)
    {
        var person = Scene.Person(branch.Node.Id, category: category, relation: relation);
        await new RosterWriter(hub.Database, hub.Clock).ImportAsync(RosterPlan.Empty with { Members = [person] });
        return (await Get<IOrganisationStore>().Actor(person.Id, default))!;
    }

    private Task<Refusal?> AllowPhones(VotingMeeting meeting, DateOnly? until, Actor? actor = null) =>
        Get<PhonePermissions>()
            .Set(
                actor ?? _committee.Chair,
                meeting.Node.Id,
                new AllowPhones(People.Request(), "党员分散在各地", until)
            );

    private Task<IReadOnlyList<string>> Seals(VotingMeeting meeting) =>
        hub.Database.Query<string>($"select counts from ballot_count where gathering = {meeting.Id}");

    private Task<IReadOnlyList<string>> Audited(VotingMeeting meeting) =>
        hub.Database.Query<string>(
            $"select action from audit where subject = {meeting.Id} and action like 'vote.%' order by id"
        );
}
