using Grains.Tests.Cases;
using Grains.Tests.Organisation;
using Modules.Registry;
using Modules.Services;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Services;

public abstract partial class ActivitySuite
{
    [Theory]
    [InlineData(8, 15, 4, 0)]
    [InlineData(7, 1, 6, 1)]
    public async Task A_move_into_the_office_on_15_August_owes_no_stint_and_one_on_1_July_owes_1(
        int month,
        int day,
        int months,
        int owed
    )
    {
        Assert.Null(await QuotaAsync(_b, 0, Today.Year, 2));
        GoTo(new DateOnly(Today.Year, month, day), hour: 23);
        await MoveAsync(_member, _b);
        var year = await YearAsync(_member);
        Assert.Equal((months, owed), (year.Months, year.Owed));
        Assert.Equal((2, 0), ((await YearAsync(_b)).Owed, (await YearAsync(_a)).Owed));
    }

    [Fact]
    public async Task Only_the_units_whose_quota_the_officer_can_set_are_offered()
    {
        var group = await _scene.NodeAsync(
            new RosterNode(_a.Node, _committee.Id, NodeKind.Branch, "A", _a.Path),
            "一组",
            NodeKind.Group
        );
        Assert.Empty((await Get<Quotas>().View(_a)).Units);
        Assert.Equal(
            CommonRefusals.NotFound,
            await Get<Quotas>().Set(_a, new SetQuota(NewId, group.Id, 0, Today.Year, 0, "自己"))
        );
        Assert.Equal(
            [_committee.Id, _a.Node, _b.Node, _c.Node],
            (await Get<Quotas>().View(_organiser)).Units.Select(static it => it.Id)
        );
        Assert.Equal(_b.Node, (await Get<Quotas>().View(_organiser, "B")).Units.Single().Id);
    }

    [Fact]
    public async Task A_quota_is_set_from_above_and_changes_from_the_next_year()
    {
        Assert.Equal(
            CommonRefusals.NotFound,
            await Get<Quotas>().Set(_a, new SetQuota(NewId, _a.Node, 0, Today.Year, 0, "自己"))
        );
        Assert.Null(await QuotaAsync(_a, 0, Today.Year, 2));
        Assert.Equal(
            (StintRefusals.QuotaYear, StintRefusals.QuotaChanged),
            (await QuotaAsync(_a, 1, Today.Year, 3), await QuotaAsync(_a, 0, Today.Year + 1, 3))
        );
        Assert.Null(await QuotaAsync(_a, 1, Today.Year + 1, 3));
        Assert.Equal(2, (await YearAsync(_member)).Owed);
        GoTo(Today.AddYears(1));
        Assert.Equal(3, (await YearAsync(_member)).Owed);
    }

    [Fact]
    public async Task A_stint_is_2_hours_confirmed_by_the_host_counts_once_a_day_and_moves_with_the_person()
    {
        StintFacts[] all =
        [
            new(Today, 120, true, "分拣"),
            new(Today, 180, true, "配送"),
            new(Today.AddDays(-1), 119, true, "分拣"),
            new(Today.AddDays(-2), 240, false, "写稿"),
        ];
        foreach (var facts in all)
        {
            Assert.Null(await Get<Stints>().Report(_member, new ReportStint(NewId, _c.Node, facts)));
        }

        Assert.Equal(StintRefusals.Twice, await Get<Stints>().Report(_member, new ReportStint(NewId, _c.Node, all[0])));
        string[] ids = [.. (await Get<StintQueries>().Hosted(_c)).Stints.Select(static it => it.Id)];
        Assert.Equal((0, 4), ((await YearAsync(_member)).Done, (await WaitingAsync<StintQueries>(_c)).Length));
        Assert.Null(await Get<StintQueries>().Certificate(_member, ids[0]));
        Assert.Equal(CommonRefusals.NotFound, await Get<Stints>().Decide(_a, ids[0], new DecideStint(NewId, true)));
        Assert.All(
            await AtOnceAsync(ids, id => Get<Stints>().Decide(_c, id, new DecideStint(NewId, true))),
            Assert.Null
        );

        await MoveAsync(_member, _b);
        Assert.True(await YearAsync(_member) is { Done: 1, Minutes: 659 });
        Assert.Equal("C", (await Get<StintQueries>().Certificate(_member, ids[0]))!.HostName);
        Assert.Null(await Get<StintQueries>().Certificate(_b, ids[0]));
    }

    [Fact]
    public async Task From_1_October_only_their_own_secretary_sees_who_lacks_a_stint()
    {
        var (id, facts) = (await SeekAsync(HostingMode.Own), new StintFacts(Today, 120, true, "值守"));
        Assert.Null(
            await QuotaAsync(_a, 0, Today.Year, 2) ?? await JoinAsync(_a, id) ?? await JoinAsync(_organiser, id)
        );
        Assert.Equal(
            (StintRefusals.Own, StintRefusals.People),
            (await EnterAsync(_organiser, facts), await EnterAsync(_member, facts))
        );
        Assert.Null(
            await EnterAsync(_a, facts)
                ?? await EnterAsync(_a, facts)
                ?? await EnterAsync(_a, facts with { Day = Today.AddDays(-1) })
        );

        GoTo(new DateOnly(Today.Year, 9, 30), hour: 23);
        Assert.Null(Assert.Single(await Get<StintQueries>().Short(_a)).People);
        GoTo(Today.AddDays(1), hour: 1);
        Assert.Equal(
            [new ShortPerson(_member.Name, 2, 0, false) { Member = _member.Member }],
            Assert.Single(await Get<StintQueries>().Short(_a)).People!
        );
        Assert.Empty(Assert.Single(await Get<StintQueries>().Short(_organiser)).People!);
        Assert.Empty(await Get<StintQueries>().Short((await PeopleAsync([_a.Node], Role.Deputy))[0]));

        Task<Refusal?> EnterAsync(Actor person, StintFacts done) =>
            Get<Stints>().Enter(_organiser, new EnterStints(NewId, id, [person.Member], done));
    }

    [Fact]
    public async Task The_number_of_stints_can_be_disputed_and_is_put_right_by_a_new_entry()
    {
        GoTo(new DateOnly(Today.Year, 10, 9));
        Assert.Null(await QuotaAsync(_a, 0, Today.Year, 2));
        var (refusal, id) = await Get<CorrectionService>()
            .File(_member.Member, new FileCorrection(NewId, CorrectionField.Stints, About: $"{Today.Year}/stints"));
        Assert.Null(refusal);
        Assert.Single((await Get<StintQueries>().Short(_a))[0].People!, static it => it.Disputed);
        Assert.Null(
            (await Get<CorrectionService>().Decide(_a, id, new DecideCorrection(NewId, true, "漏登了两次", 2))).Refusal
        );
        Assert.Equal(2, (await YearAsync(_member)).Done);
        Assert.Single((await Get<StintQueries>().Short(_a))[0].People!);
    }

    [Fact]
    public async Task A_refused_stint_and_a_declined_proposal_wait_again_when_that_is_annulled()
    {
        var (_, proposal) = await Get<ActivityService>().Propose(_member, new ProposeActivity(NewId, _a.Node, Plan()));
        Assert.Null(await Get<ActivityService>().Cancel(_a, proposal, new ReasonedRequest(NewId, "没有场地")));
        Assert.Null(
            await Get<Stints>()
                .Report(_member, new ReportStint(NewId, _c.Node, new StintFacts(Today, 120, true, "分拣")))
        );
        Assert.Null(
            await Get<Stints>()
                .Decide(_c, (await YearAsync(_member)).Stints[0].Id, new DecideStint(NewId, false, "没见到人"))
        );

        Assert.Equal([DecisionKind.Stint, DecisionKind.Proposal], await Annulments.AnnulAllAsync(hub, _member));
        Assert.Single(await WaitingAsync<StintQueries>(_c));
        Assert.Null(await Get<HostSearch>().Seek(_a, proposal, new SeekHost(NewId, HostingMode.Own)));
    }

    [Fact]
    public async Task Each_host_withdraws_its_own_refusal_and_no_other()
    {
        var (_, proposal) = await Get<ActivityService>().Propose(_member, new ProposeActivity(NewId, _a.Node, Plan()));
        Assert.Null(await Get<ActivityService>().Cancel(_a, proposal, new ReasonedRequest(NewId, "没有场地")));
        Assert.Null(
            await Get<Stints>()
                .Report(_member, new ReportStint(NewId, _c.Node, new StintFacts(Today, 120, true, "分拣")))
        );
        var stint = (await YearAsync(_member)).Stints[0].Id;
        Assert.Null(await Get<Stints>().Decide(_c, stint, new DecideStint(NewId, false, "没见到人")));

        Assert.Equal([RemedyKind.Proposal], await hub.WithdrawAllAsync(_a, _member));
        Assert.Equal([RemedyKind.Stint], await hub.WithdrawAllAsync(_c, _member));

        Assert.Null(await Get<Stints>().Decide(_c, stint, new DecideStint(NewId, true, "")));
        Assert.Null(await Get<HostSearch>().Seek(_a, proposal, new SeekHost(NewId, HostingMode.Own)));
    }

    private Task<Refusal?> QuotaAsync(Actor of, long version, int year, int stints) =>
        Get<Quotas>().Set(_organiser, new SetQuota(NewId, of.Node, version, year, stints, "机关党建要点"));

    private async Task<VolunteerYear> YearAsync(Actor of) => (await Get<StintQueries>().Find(of))!;

    private async Task MoveAsync(Actor member, Actor to) =>
        Assert.Null(
            await Get<CommandRunner>()
                .Run(
                    new Changes().Write(
                        new StandingChange(
                            member.Member,
                            0,
                            to.Node,
                            member.Category,
                            member.Relation,
                            Now,
                            "transfer",
                            "",
                            ""
                        )
                    )
                )
        );
}
