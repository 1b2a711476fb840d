using Grains.Tests.Registry;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Supervision;

public sealed class SqliteCoverageTests(SqliteGrains hub) : CoverageSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresCoverageTests(PostgresGrains hub) : CoverageSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Targets of coverage with their days (S3-02), and demonstration units (S0-15).</summary>
public abstract class CoverageSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private People _people = null!;

    private DateOnly Today => new HubCalendar().DateOf(hub.Clock.GetUtcNow());

    private CoverageService Coverage => hub.Services.GetRequiredService<CoverageService>();

    // Above, the officer and the member, all registered, and two who are not: 3 of 5 in the whole, 2 of 4 in the branch.
    public async Task InitializeAsync()
    {
        _people = await People.SetAsync(hub.Database, hub.Clock);
        await _people.PersonAsync(relation: Relation.Pocket);
        await _people.PersonAsync(relation: Relation.Unknown);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_target_keeps_where_it_began_and_is_measured_at_the_end_of_each_day_until_its_period_is_over()
    {
        var set = Target(goal: 900, days: 3);
        Assert.Null(await SetAsync(set));
        Assert.Null(await SetAsync(set));
        var target = await TargetAsync();
        Assert.Equal(
            (900, Today, Today.AddDays(3), 2L, 4L),
            (target.Goal, target.Since, target.Until, target.Base.Numerator, target.Base.Denominator)
        );

        await _people.PersonAsync();
        await TickAsync();
        Assert.Equal([(target.Since, 2L, 4L)], await DaysAsync(set.Id!));
        hub.Clock.Advance(TimeSpan.FromDays(1));
        await TickAsync();
        await TickAsync();
        Assert.Equal([(target.Since, 3L, 5L)], await DaysAsync(set.Id!));
        // Days on which no hub ran are left out, none is made up.
        hub.Clock.Advance(TimeSpan.FromDays(2));
        await TickAsync();
        Assert.Equal([(target.Since, 3L, 5L), (target.Since.AddDays(2), 3L, 5L)], await DaysAsync(set.Id!));
        hub.Clock.Advance(TimeSpan.FromDays(10));
        await TickAsync();
        Assert.Equal(target.Until, (await DaysAsync(set.Id!))[^1].Day);
        Assert.False((await TargetAsync()).Running);
        Assert.Equal(
            "coverage.over",
            (
                await Coverage.Drop(
                    _people.Officer,
                    _people.Branch.Id,
                    new DropTarget(People.Request(), set.Id, "调整")
                )
            )?.Rule
        );
    }

    [Fact]
    public async Task Targets_are_set_by_the_office_or_the_one_above_for_what_can_be_measured_and_one_at_a_time()
    {
        Assert.Equal("right.personnel-only", (await SetAsync(Target(), _people.Member))?.Rule);
        Assert.Equal("request.not-found", (await SetAsync(Target(), await StrangerAsync()))?.Rule);
        Assert.Equal("coverage.measure", (await SetAsync(Target() with { Measure = "joint" }))?.Rule);
        Assert.Equal("coverage.empty", (await SetAsync(Target() with { Measure = "covered" }))?.Rule);
        Assert.Equal("coverage.goal", (await SetAsync(Target(goal: 1_001)))?.Rule);
        Assert.Equal("coverage.period", (await SetAsync(Target(days: 0)))?.Rule);
        Assert.Equal("coverage.text", (await SetAsync(Target() with { Source = " " }))?.Rule);

        var first = Target();
        var both = await Task.WhenAll(SetAsync(first), SetAsync(Target(), _people.Above));
        Assert.Single(both, static refusal => refusal is null);
        Assert.Equal("coverage.running", (await SetAsync(Target(), _people.Above))?.Rule);
        var running = Assert.Single(await TargetsAsync(), static target => target.Running);
        Assert.Equal(
            "right.personnel-only",
            (
                await Coverage.Drop(
                    _people.Member,
                    _people.Branch.Id,
                    new DropTarget(People.Request(), running.Id, "调整")
                )
            )?.Rule
        );
        Assert.Null(
            await Coverage.Drop(_people.Above, _people.Branch.Id, new DropTarget(People.Request(), running.Id, "调整"))
        );
        Assert.Null(await SetAsync(Target()));
        Assert.Equal(
            2,
            await _people.Scene.ScalarAsync<long>(
                "select count(*) from audit where action = 'coverage.target' and subject = @Id",
                new { _people.Branch.Id }
            )
        );
        Assert.Equal(
            1,
            await _people.Scene.ScalarAsync<long>(
                "select count(*) from audit where action = 'coverage.drop' and subject = @Id",
                new { _people.Branch.Id }
            )
        );
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_process_that_dies_around_the_commit_leaves_one_target_or_none_and_a_retry_is_safe(bool after)
    {
        var set = Target();
        (after ? (Action)hub.Commits.BreakAfter : hub.Commits.BreakBefore)();
        Assert.NotNull(await SetAsync(set));
        await hub.UpAsync();
        Assert.Null(await SetAsync(set));
        Assert.Single(await TargetsAsync(), static target => target.Running);
        Assert.Single(await DaysAsync(set.Id!));
    }

    [Fact]
    public async Task A_demonstration_unit_is_awarded_reviewed_and_revoked_from_above_counted_by_area_and_ends_by_itself()
    {
        Assert.Equal("right.superior-only", (await AwardAsync(Award(), _people.Officer))?.Rule);
        Assert.Equal("request.not-found", (await AwardAsync(Award(), await StrangerAsync()))?.Rule);
        Assert.Equal("demonstration.title", (await AwardAsync(Award() with { Title = "" }))?.Rule);
        Assert.Equal("demonstration.period", (await AwardAsync(Award() with { Until = Today.AddYears(4) }))?.Rule);
        await Merit.ConfirmAsync(hub.Database, _people.Branch.Id, _people.Above.Member);
        var award = Award();
        Assert.Null(await AwardAsync(award));
        Assert.Null(await AwardAsync(award));
        Assert.Equal("demonstration.held", (await AwardAsync(Award()))?.Rule);

        var all = await UnitsAsync(_people.Root);
        var unit = Assert.Single(all.Units);
        Assert.Equal((award.Id, "党建示范配送站", _people.Branch.Id), (unit.Id, unit.Title, unit.Node));
        Assert.Equal([new DemonstrationCount(_people.Branch.Id, 1)], all.ByChild);
        Assert.Equal(1, all.Total);

        Assert.Equal(
            "right.superior-only",
            (
                await Coverage.Review(
                    _people.Officer,
                    _people.Branch.Id,
                    new ReviewUnit(People.Request(), award.Id, "合格", Today.AddYears(2))
                )
            )?.Rule
        );
        Assert.Null(
            await Coverage.Review(
                _people.Above,
                _people.Branch.Id,
                new ReviewUnit(People.Request(), award.Id, "合格", Today.AddYears(2))
            )
        );
        hub.Clock.Advance(TimeSpan.FromDays(400));
        Assert.Equal("合格", Assert.Single((await UnitsAsync(_people.Branch)).Units).Review);
        hub.Clock.Advance(TimeSpan.FromDays(400));
        Assert.Empty((await UnitsAsync(_people.Root)).Units);
        Assert.Equal(
            "demonstration.over",
            (
                await Coverage.Revoke(
                    _people.Above,
                    _people.Branch.Id,
                    new RevokeUnit(People.Request(), award.Id, "不再符合")
                )
            )?.Rule
        );

        var again = Award();
        Assert.Null(await AwardAsync(again));
        Assert.Null(
            await Coverage.Revoke(
                _people.Above,
                _people.Branch.Id,
                new RevokeUnit(People.Request(), again.Id, "不再符合")
            )
        );
        Assert.Empty((await UnitsAsync(_people.Root)).ByChild);
        Assert.Equal(
            4,
            await _people.Scene.ScalarAsync<long>(
                "select count(*) from audit where action like 'demonstration.%' and subject = @Id",
                new { _people.Branch.Id }
            )
        );
    }

    [Theory]
    [InlineData(0, 40, 100, CoverageState.OnTrack)]
    [InlineData(5, 64, 100, CoverageState.Behind)]
    [InlineData(5, 65, 100, CoverageState.OnTrack)]
    [InlineData(5, 90, 100, CoverageState.Reached)]
    [InlineData(11, 89, 100, CoverageState.Missed)]
    [InlineData(11, 90, 100, CoverageState.Reached)]
    public void A_target_is_on_track_while_it_keeps_up_with_a_straight_line_to_its_goal(
        int day,
        long numerator,
        long denominator,
        CoverageState state
    )
    {
        var since = new DateOnly(2026, 6, 1);
        var target = new CoverageTarget(
            "o-1",
            "b-1",
            "covered",
            900,
            since,
            since.AddDays(10),
            "计划",
            "m-1",
            hub.Clock.GetUtcNow(),
            40,
            100
        );
        Assert.Equal(state, CoverageMeasures.StateOf(target, numerator, denominator, since.AddDays(day)));
    }

    [Fact]
    public void What_is_still_missing_is_a_whole_number_that_reaches_the_goal()
    {
        Assert.Equal(3, CoverageMeasures.Remaining(900, 0, 3));
        Assert.Equal(2, CoverageMeasures.Remaining(667, 0, 2));
        Assert.Equal(0, CoverageMeasures.Remaining(500, 2, 3));
        Assert.Equal(1, CoverageMeasures.Remaining(1_000, 99, 100));
    }

    private SetTarget Target(int goal = 900, int days = 30) =>
        new(People.Request(), Town.NewId("o-"), "registered", goal, Today.AddDays(days), "年度计划");

    private AwardUnit Award() =>
        new(People.Request(), Town.NewId("x-"), "党建示范配送站", "评选结果", Today.AddYears(1), "浙示 3 号");

    private Task<Refusal?> SetAsync(SetTarget target, Actor? actor = null) =>
        Coverage.Set(actor ?? _people.Officer, _people.Branch.Id, target);

    private Task<Refusal?> AwardAsync(AwardUnit award, Actor? actor = null) =>
        Coverage.Award(actor ?? _people.Above, _people.Branch.Id, award);

    private async Task<TargetProgress[]> TargetsAsync() =>
        (await Coverage.Targets(_people.Officer, await NodeAsync(_people.Branch), default))!.Targets;

    private async Task<TargetProgress> TargetAsync() => Assert.Single(await TargetsAsync());

    private async Task<DemonstrationList> UnitsAsync(RosterNode node) =>
        await Coverage.Demonstrations(_people.Above, await NodeAsync(node));

    private async Task<NodeRow> NodeAsync(RosterNode node) =>
        (await hub.Services.GetRequiredService<IOrganisationStore>().Node(node.Id, default))!;

    private async Task TickAsync()
    {
        await Coverage.Run(hub.Grains, hub.Clock.GetUtcNow(), default);
        await Coverage.MeasureDue(hub.Clock.GetUtcNow());
    }

    private async Task<(DateOnly Day, long Numerator, long Denominator)[]> DaysAsync(string target) =>
        [.. (await Coverage.Samples([target])).Select(static day => (day.Day, day.Numerator, day.Denominator))];

    private async Task<Actor> StrangerAsync()
    {
        var beside = await _people.Scene.NodeAsync(_people.Root, Scene.Id("支部"));
        var officer = await _people.Scene.MemberAsync(beside);
        await _people.Scene.OfficeAsync(officer, beside, Role.Secretary);
        return await _people.ActorAsync(officer.Id);
    }
}
