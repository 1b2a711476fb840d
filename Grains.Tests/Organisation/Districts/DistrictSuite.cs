using System.Text.Json;
using System.Text.RegularExpressions;
using Grains.Tests.Supervision;
using Grains.Tests.Support;
using Modules.Meetings;
using Modules.Registry;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Organisation;

public sealed class SqliteDistrictTests(SqliteGrains hub) : DistrictSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresDistrictTests(PostgresGrains hub) : DistrictSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Totals of a very large tree. Here six organisations count as that.</summary>
public abstract partial class DistrictSuite(GrainsOverStorage hub)
{
    private readonly List<RosterNode> _branches = [];
    private readonly List<string> _enterprises = [];
    private District _it = null!;

    private DistrictKeeper Keeper => _it.Get<DistrictKeeper>();

    private NodeRow Root => new(_it.Root.Id, null, NodeKind.Committee, "", _it.Root.Path);

    [Fact]
    public async Task A_very_large_tree_shows_what_its_facts_say_and_is_counted_again_only_where_something_happened()
    {
        await BuildAsync();
        var fromFacts = await PagesAsync();
        Assert.False(await _it.Get<DistrictTotals>().IsWide(_it.Root.Path));

        await CutAsync();
        Assert.True(await _it.Get<DistrictTotals>().IsWide(_it.Root.Path));
        Assert.Equal(fromFacts, await PagesAsync());
        await RoundAsync();

        // The oldest month on offer was counted before anybody asked.
        Assert.True(await OldestAsOfAsync() < hub.Clock.GetUtcNow() - TimeSpan.FromMinutes(1));
        await RoundAsync();
        Assert.Equal(0, await RoundAsync());

        // A page does not go back to the facts, and says how old it is.
        var (before, worked) = (hub.Clock.GetUtcNow(), await WorkedAsync());
        hub.Clock.Advance(TimeSpan.FromSeconds(10));
        Assert.Null(await _it.VisitAsync(_enterprises[^1], _it.Secretary));
        Assert.Equal(worked, await WorkedAsync());
        Assert.InRange((await _it.Get<GapLists>().Counts(_it.Root.Path)).AsOf, before - DistrictKeeper.Rest, before);
        Assert.DoesNotContain(
            await _it.Get<GapLists>().Units(_it.Root.Path, UnitList.B, null, false, ListMark.Start),
            line => line.Id == _enterprises[^1]
        );

        // The enterprise's district, and the visitor's.
        Assert.Equal(2, await RoundAsync());
        Assert.Equal(worked + 1, await WorkedAsync());

        // There, a month long past is counted again only once somebody has looked at it.
        Assert.Equal(0, await RoundAsync());
        Assert.True(await OldestAsOfAsync() < before);
        Assert.Equal(2, await RoundAsync());
        Assert.True(await OldestAsOfAsync() > before);

        await GatherAsync(_branches[1]);
        Assert.Null(await _it.Get<CommandRunner>().Run(new Changes().TouchDuties(_branches[1].Id)));
        await _it.Get<DutyUpdater>().Settle();
        await RoundAsync();
        Assert.Equal((2, 2), ((await AttendanceAsync()).Parts.Length, (await AttendanceAsync()).Total.Denominator));

        // The city is no longer large, and the county's enterprises are counted once.
        Assert.Null(
            (
                await _it.Get<TreeService>()
                    .Move(_it.Secretary, _branches[0].Parent!, new MoveNode(District.Request(), _it.Root.Id))
            ).Refusal
        );
        await _it.Get<DutyUpdater>().Settle();
        await RoundAsync();
        Assert.Equal((3, 2), ((await AttendanceAsync()).Parts.Length, (await AttendanceAsync()).Total.Denominator));
        var kept = await PagesAsync();
        Assert.NotEqual(fromFacts, kept);

        await CutAsync(int.MaxValue);
        Assert.False(await _it.Get<DistrictTotals>().IsWide(_it.Root.Path));
        Assert.Equal(kept, await PagesAsync());
    }

    /// <summary>
    /// A city that is large itself and a small county. Only the first branch meets, and only the county has dues.
    /// </summary>
    private async Task BuildAsync()
    {
        _it = await District.BuildAsync(hub);
        var city = await _it.Scene.NodeAsync(_it.Root, "市委", NodeKind.Committee);
        foreach (var (above, name) in new[] { (city, "东县"), (city, "西县"), (_it.Root, "直管县") })
        {
            var county = await _it.Scene.NodeAsync(above, name, NodeKind.Committee);
            foreach (
                var branch in new[]
                {
                    await _it.Scene.NodeAsync(county, "一支部"),
                    await _it.Scene.NodeAsync(county, "二支部"),
                }
            )
            {
                _branches.Add(branch);
                await _it.Scene.MemberAsync(branch, "李明");
                await _it.EnterprisesAsync(branch, 2, UnitCover.Joint);
            }

            _enterprises.AddRange(await _it.EnterprisesAsync(county, 30));
        }

        await _it.EnterprisesAsync(city, 3, kind: UnitKind.Social);
        Assert.Null((await _it.TieAsync(_enterprises[0], _it.Secretary)).Refusal);
        Assert.Null((await _it.TieAsync(_enterprises[^1], _it.Secretary)).Refusal);
        _it.Begin(Cycle.Year);
        await GatherAsync(_branches[0]);
        Assert.Null(
            await _it.Get<CommandRunner>()
                .Run(
                    new Changes().Must(
                        $"""
                        insert into dues_month (member, month, node, fen, policy, due, paid, receipt)
                        values ({Scene.Id("m-")}, {_it.Today}, {_branches[^1].Id}, 100, 0, {_it.Today}, 100, 'r-1')
                        """
                    )
                )
        );
        _it.Begin(Cycle.Quarter);
        await _it.Get<DutyUpdater>().Settle();
    }

    private async Task CutAsync(int wideFrom = 6)
    {
        Keeper.WideFrom = wideFrom;
        Assert.Null(await _it.Get<CommandRunner>().Run(new Changes().Must($"update district_run set seq = -1")));
        await Keeper.Settle();
    }

    private Task<int> RoundAsync()
    {
        hub.Clock.Advance(DistrictKeeper.Rest);
        return Keeper.Settle();
    }

    private Task<FigureParts> AttendanceAsync() =>
        _it.Get<Catalogue>().Parts(TurnoutFigures.LifeAttendance, Root, Period.From(Cycle.Quarter, _it.Today), 0);

    private async Task<DateTimeOffset> OldestAsOfAsync() =>
        (await _it.Get<Catalogue>().Figures(Root, Period.From(Cycle.Month, _it.Today).AndBefore().ElementAt(12))).AsOf;

    private async Task<int> WorkedAsync() =>
        (await _it.Get<GapLists>().Counts(_it.Root.Path)).Counts.Sum(static it =>
            it.Cells.Sum(static cell => cell.Worked)
        );

    /// <summary>What the pages of the root show, without their times.</summary>
    private async Task<string[]> PagesAsync()
    {
        var (path, now, quarter) = (_it.Root.Path, hub.Clock.GetUtcNow(), Period.From(Cycle.Quarter, _it.Today));
        var (root, catalogue, gaps, ties) = (Root, _it.Get<Catalogue>(), _it.Get<GapLists>(), _it.Get<TieQueries>());
        var first = await gaps.Units(path, UnitList.A, null, false, ListMark.Start);
        var counts = (await gaps.Counts(path)).Counts.ToList();
        Assert.Equal(ListMark.PageSize, first.Length);
        Assert.Contains((await catalogue.Figures(root, quarter)).Ratios, static it =>
            it is { Id: "effective", Numerator: 2, Denominator: 105 }
        );
        object?[] pages =
        [
            await catalogue.Figures(root, quarter),
            await catalogue.Figures(root, quarter.Previous),
            await catalogue.Figures(root, quarter.Previous.Previous.Previous),
            await catalogue.Parts(TurnoutFigures.LifeAttendance, root, quarter.Previous, 0),
            await _it.Get<AssessmentQueries>().Read(_it.Secretary, root.Id, Period.From(Cycle.HalfYear, _it.Today), 0),
            counts.Sum(static it => it.Branches),
            counts.Sum(static it => it.Members),
            first,
            await gaps.Units(path, UnitList.A, null, false, new ListMark(first[^1].Path, first[^1].Id)),
            await gaps.Units(path, UnitList.B, UnitKind.Social, false, ListMark.Start),
            await gaps.Units(path, UnitList.Effective, null, false, ListMark.Start),
            await gaps.Units(path, UnitList.Assigned, null, false, ListMark.Start),
            await gaps.Branches(path, ListMark.Start),
            await gaps.Members(path, ListMark.Start),
            TieTally.Counts((await ties.Counts(path)).Counts),
            await ties.Holders(path, missing: true, ListMark.Start),
            await _it.Get<Staffing>().Places(path, now),
            await _it.Get<PocketService>().Figures(path),
            await _it.Get<BranchTable>().Below(root, help: true, null),
        ];
        return Array.ConvertAll(pages, static it => Times().Replace(JsonSerializer.Serialize(it), ""));
    }

    private async Task GatherAsync(RosterNode branch)
    {
        await new Scene(hub.Database).CountedMeetingAsync(branch, hub.Clock.Now(), expected: 2, present: 1);
        Assert.Null(
            await _it.Get<CommandRunner>()
                .Run(
                    new Changes().Must(
                        $"""
                        insert into held (gathering, node, host, kind, opened_at, closed_at, signed, valid, duties,
                            expected, present, tallied)
                        values ({Scene.Id("g-")}, {branch.Id}, {branch.Id}, 'ThemeDay', {hub.Clock.GetUtcNow()},
                            {hub.Clock.GetUtcNow()}, 1, 1, '', 2, 1, 1)
                        """
                    )
                )
        );
    }

    [GeneratedRegex("\"(AsOf|At)\":\"[^\"]*\"")]
    private static partial Regex Times();
}
