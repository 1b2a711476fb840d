using Grains.Gatherings;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Supervision;

public abstract partial class AssessmentSuite
{
    [Fact]
    public async Task A_5_star_branch_with_a_score_of_71_has_5_stars_the_next_day_and_an_audit_is_proposed()
    {
        await GiveStarsAsync(5);
        await DutiesAsync(_branch, done: 1, owed: 2);
        await DutiesAsync(_beside, done: 2, owed: 2);
        Assert.Null(await JudgeAsync("产业有特色", 70) ?? await JudgeAsync("群众有口碑", 77));
        Assert.Equal(
            Last.Ends(Calendar).AddDays(45),
            Assert.Single(await DeskAsync(_above, WorkItemKind.Assessment)).Due
        );
        var before = await ScoresAsync(_committee, _above);
        Assert.Equal((2, 1), (before.Waiting, before.Rising));

        Assert.Null(await ConfirmAsync());
        Reach(Today.AddDays(1));
        var own = (await ScoresAsync(_branch, _secretary)).Own!;
        Assert.Equal((710, 5, 3, true), (own.Score.Tenths, own.Stars, own.Earned, own.ProposesAudit));
        Assert.Equal((5, 5), (await StarsAsync(), await Get<StarQueries>().Get(_beside.Id)));
        Assert.Empty(await DeskAsync(_above, WorkItemKind.Assessment));
        Assert.Equal(_branch.Id, Assert.Single(await DeskAsync(_above, WorkItemKind.AuditProposal)).Id);

        await hub.Database.Execute($"update duty set state = 'Done' where node = {_branch.Id}");
        Assert.Equal(710, (await ScoresAsync(_branch, _secretary)).Own!.Score.Tenths);
        Assert.Equal(
            (AssessmentRefusals.Confirmed, AssessmentRefusals.Confirmed),
            (await ConfirmAsync(), await JudgeAsync("产业有特色", 90, version: 1))
        );
        Assert.Null(await Get<AssessmentService>().Decline(_above, _branch.Id, new DeclineAudit(NewId)));
        Assert.Empty(await DeskAsync(_above, WorkItemKind.AuditProposal));
    }

    [Fact]
    public async Task A_committee_is_scored_from_the_summed_figures_of_its_branches()
    {
        await DutiesAsync(_branch, done: 9, owed: 10);
        await DutiesAsync(_beside, done: 1, owed: 90);
        await DutiesAsync(_committee, done: 1, owed: 1);
        var duties = Assert
            .Single((await ScoresAsync(_county, _top)).Below)
            .Score.Criteria.Single(static it => it.Name == "运转有机制");
        Assert.Equal((new Counted("duties", 10, 100), 100), (Assert.Single(duties.Figures), duties.Tenths));
    }

    [Fact]
    public async Task Only_the_level_above_judges_it_names_the_fact_and_of_two_at_once_the_first_counts()
    {
        Assert.Equal(RightRefusals.SuperiorOnly, await JudgeAsync("产业有特色", 90, actor: _secretary));
        Assert.Equal(CommonRefusals.NotFound, await JudgeAsync("产业有特色", 90, actor: _neighbour));
        Assert.Equal(CommonRefusals.Invalid, await JudgeAsync("运转有机制", 90));
        Assert.Equal(AssessmentRefusals.JudgementScore, await JudgeAsync("产业有特色", 101));
        Assert.Equal(AssessmentRefusals.Text, await JudgeAsync("产业有特色", 90, fact: " "));
        Assert.Null(await Get<AssessmentQueries>().Read(_neighbour, _branch.Id, Last, 0));

        var both = await Task.WhenAll(JudgeAsync("产业有特色", 90), JudgeAsync("产业有特色", 50, actor: _top));
        Assert.Equal([AssessmentRefusals.Second], both.OfType<Refusal>());
        Assert.Equal(
            both[0] is null ? 900 : 500,
            (await ScoresAsync(_branch, _secretary)).Own!.Score.Criteria[0].Tenths
        );
    }

    [Fact]
    public async Task New_criteria_apply_from_the_next_half_year_and_leave_the_running_one_alone()
    {
        var (schemes, running) = (Get<Schemes>(), Last.Next);
        var version = (await schemes.Read(_top, Schemes.Territorial))!.Versions[0].Version;
        var climate = new SetScheme(
            NewId,
            version,
            [new("网络风气", 100, ["flagsInTime"])],
            [50, 60, 70, 80],
            null,
            "县委 3 号文"
        );
        Assert.Equal(RightRefusals.PolicyOnly, await schemes.Set(_above, Schemes.Territorial, climate));
        Assert.Equal(
            AssessmentRefusals.SchemeWeights,
            await schemes.Set(
                _top,
                Schemes.Territorial,
                climate with
                {
                    Criteria = [new("网络风气", 99, ["flagsInTime"])],
                }
            )
        );
        Assert.Null(await schemes.Set(_top, Schemes.Territorial, climate));
        Assert.Equal(
            (6, 1),
            (
                (await schemes.Find(Schemes.Territorial, running))!.Criteria.Length,
                (await schemes.Find(Schemes.Territorial, running.Next))!.Criteria.Length
            )
        );

        // The other tests assess later years by the defaults.
        Assert.Null(
            await schemes.Set(
                _top,
                Schemes.Territorial,
                new SetScheme(NewId, version + 1, Scheme.Default.Criteria, Scheme.Default.Stars, null, "恢复六有")
            )
        );
    }

    [Fact]
    public async Task Conduct_online_counts_flags_decided_within_1_working_day_and_never_how_many_there_are()
    {
        var gathering = (await _scene.GatheringAsync(_branch)).Info.Id;
        var friday = Now.AddDays(4);
        IRoomWrite[] writes =
        [
            new FlagRaised(1, friday),
            new FlagRaised(1, friday),
            new FlagsDecided(1, friday.AddDays(3)),
            new FlagRaised(2, friday),
            new FlagsDecided(2, friday.AddDays(4)),
            new FlagRaised(3, friday),
            new FlagRaised(4, friday.AddDays(4)),
        ];
        Assert.Null(
            await Get<CommandRunner>()
                .Run(new Changes().Write(writes.Select(it => new StatementWrite(it.Row(gathering)))))
        );
        Reach(Today.AddDays(8));
        var share = Assert.Single(
            await Get<AssessmentFigures>().Shares(AssessmentFigures.FlagsInTime, _committee.Path, Last.Next, default)
        );
        Assert.Equal((_branch.Id, 2, 4), (share.Node, share.Numerator, share.Denominator));
    }

    [Fact]
    public async Task An_office_on_the_sector_line_gives_a_separate_score_without_names_or_stars()
    {
        var industry = await _scene.NodeAsync(_county, "行业党委", NodeKind.Committee);
        var officer = await HolderAsync(industry);
        await hub.Database.Execute($"update node set sector_parent = {industry.Id} where id = {_branch.Id}");
        var criteria = new SetScheme(
            NewId,
            0,
            [new("班子", 60, ["postsFilled"]), new("行风", 40, [])],
            null,
            [_branch.Id, _beside.Id],
            "行业 1 号文"
        );
        Assert.Equal(AssessmentRefusals.SchemeNamed, await Get<Schemes>().Set(officer, industry.Id, criteria));
        Assert.Null(await Get<Schemes>().Set(officer, industry.Id, criteria with { Nodes = [_branch.Id] }));
        Assert.Null(
            await Get<AssessmentService>()
                .Judge(
                    officer,
                    _branch.Id,
                    new JudgeCriterion(NewId, Last.Next.Id, "行风", 0, 50, "投诉两起", industry.Id)
                )
        );

        var score = Assert
            .Single((await Get<AssessmentQueries>().ReadSector(officer, industry.Id, null, 0))!.Scores)
            .Score;
        Assert.Equal((800, null), (score.Tenths, score.Criteria[1].Judgement!.ByName));
        var view = (await Get<AssessmentQueries>().Read(_secretary, _branch.Id, Last.Next, 0))!;
        Assert.Equal(
            (800, 1_000, 0),
            (Assert.Single(view.Sectors).Score.Tenths, view.Own!.Score.Tenths, view.Own.Stars)
        );
        Assert.Null(await Get<AssessmentQueries>().Read(officer, _branch.Id, null, 0));
    }

    [Fact]
    public async Task A_demonstration_unit_has_60_in_all_six_no_major_finding_and_outside_its_enterprise_a_programme()
    {
        Assert.Equal(CoverageRefusals.DemonstrationCriteria, await AwardAsync("浙示 3 号"));
        await Merit.ConfirmAsync(hub.Database, _branch.Id, _above.Member, "2020-H1", 100, 100, 100, 100, 100, 59);
        Assert.Equal(CoverageRefusals.DemonstrationCriteria, await AwardAsync("浙示 3 号"));
        await Merit.ConfirmAsync(hub.Database, _branch.Id, _above.Member, "2020-H2");
        var finding = await FindingAsync(major: true);
        Assert.Equal(CoverageRefusals.DemonstrationFinding, await AwardAsync("浙示 3 号"));
        await TakeAsync(finding, (_secretary, FindingStep.Dispute), (_above, FindingStep.Withdraw));

        await hub.Database.Execute(
            $"""
            insert into enterprise (id, name, region, industry, staff, state, node, cover, registered_at) values ({NewId}, '远山', '', '', 1, 'Active', {_committee.Id}, 'Own', 0)
            """
        );
        Assert.Equal(CoverageRefusals.DemonstrationProgramme, await AwardAsync(null, _top));
        Assert.Null(await AwardAsync(null));

        Task<Refusal?> AwardAsync(string? programme, Actor? actor = null) =>
            Get<CoverageService>()
                .Award(
                    actor ?? _above,
                    _branch.Id,
                    new AwardUnit(NewId, NewId, "示范支部", "评选", Today.AddYears(1), programme)
                );
    }

    private async Task<AssessmentView> ScoresAsync(RosterNode node, Actor actor) =>
        (await Get<AssessmentQueries>().Read(actor, node.Id, Last, 0))!;

    private Task<Refusal?> ConfirmAsync() =>
        Get<AssessmentService>().Confirm(_above, _committee.Id, new ConfirmAssessments(NewId, Last.Id));

    private Task<Refusal?> JudgeAsync(
        string criterion,
        int score,
        long version = 0,
        Actor? actor = null,
        string fact = "建成骑手驿站"
    ) =>
        Get<AssessmentService>()
            .Judge(actor ?? _above, _branch.Id, new JudgeCriterion(NewId, Last.Id, criterion, version, score, fact));
}
