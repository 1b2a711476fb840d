using Grains.Tests.Support;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Supervision;

public sealed class SqliteInstructorTests(SqliteGrains hub) : InstructorSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresInstructorTests(PostgresGrains hub) : InstructorSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Full-time workers, ties to enterprises, visits, and what happens to them when a post ends.</summary>
public abstract class InstructorSuite(GrainsOverStorage hub)
{
    [Theory]
    [InlineData(0, 0)]
    [InlineData(200, 1)]
    [InlineData(201, 2)]
    public void Outside_clusters_each_200_enterprises_need_one_worker(int enterprises, int needed) =>
        Assert.Equal(needed, new WorkPlace("", "", "", false, enterprises, 0).Needed);

    [Fact]
    public async Task Clusters_with_2_and_0_workers_and_a_rest_with_3_of_3_are_1_short()
    {
        var it = await District.BuildAsync(hub);
        var (staffed, bare) = (
            await it.Scene.NodeAsync(it.Root, "东园", NodeKind.Cluster),
            await it.Scene.NodeAsync(it.Root, "西园", NodeKind.Cluster)
        );
        var attached = await it.Scene.NodeAsync(it.Root, "楼宇党支部");
        Assert.Null(
            (
                await it.Get<TreeService>()
                    .Sector(it.Secretary, attached.Id, new SetSector(District.Request(), bare.Id))
            ).Refusal
        );
        await it.EnterprisesAsync(it.Root, 600);
        await it.EnterprisesAsync(staffed, 2);
        await it.EnterprisesAsync(attached, 1);
        var (staffing, last) = (it.Get<Staffing>(), "");
        foreach (var node in new[] { staffed, staffed, it.Root, it.Root, it.Root })
        {
            last = (await it.Scene.MemberAsync(attached)).Id;
            Assert.Null(await staffing.Set(it.Secretary, node.Id, new SetWorker(District.Request(), last)));
        }

        Assert.Equal(
            InstructorRefusals.WorkerPlaced,
            await staffing.Set(it.Secretary, bare.Id, new SetWorker(District.Request(), last))
        );
        var places = await staffing.Places(it.Root.Path, hub.Clock.GetUtcNow());
        Assert.Equal(
            [("东园", 2, 2, 1, 0), ("区委", 600, 3, 3, 0), ("西园", 1, 0, 1, 1)],
            places
                .OrderBy(static place => place.Name, StringComparer.Ordinal)
                .Select(static place => (place.Name, place.Enterprises, place.Workers, place.Needed, place.Shortfall))
        );
        Assert.Equal((4, 5), await it.FigureAsync(CoverageFigures.Workers));
        Assert.Equal((0, 0), await it.FigureAsync(CoverageFigures.Workers, node: attached));

        Assert.Null(await staffing.Set(it.Secretary, it.Root.Id, new SetWorker(District.Request(), last, true)));
        Assert.Equal((3, 5), await it.FigureAsync(CoverageFigures.Workers));
        Assert.Equal(4, (await staffing.Workers(it.Root.Path, ListMark.Parse(null), default)).Count);
    }

    [Fact]
    public async Task The_eleventh_enterprise_gives_a_warning_and_a_new_limit_waits_for_the_next_quarter()
    {
        var it = await District.BuildAsync(hub);
        it.Begin(Cycle.Quarter);
        var instructor = await it.HolderAsync(it.Root, Role.Instructor);
        var answers = new List<string>();
        foreach (var enterprise in await it.EnterprisesAsync(it.Root, 11))
        {
            answers.Add((await it.TieAsync(enterprise, instructor)) is (null, var answer) ? answer : "refused");
        }

        Assert.Equal([.. Enumerable.Repeat("", 10), TieService.Overloaded], answers);
        var policies = it.Get<CoveragePolicies>();
        var requested = new SetCoveragePolicy(District.Request(), 0, 12, Cycle.Quarter, 1, 1, 12, "区委文件");
        Assert.Equal(RightRefusals.PolicyOnly, await policies.Set(instructor, requested));
        Assert.Null(await policies.Set(it.Secretary, requested));
        Assert.Equal(
            CoverageRefusals.PolicyChanged,
            await policies.Set(it.Secretary, requested with { RequestId = District.Request() })
        );
        Assert.True(await IsOverloaded());
        it.Begin(Cycle.Quarter);
        Assert.False(await IsOverloaded());

        async Task<bool> IsOverloaded() =>
            (await it.Get<TieQueries>().Holders(it.Root.Path, false, ListMark.Parse(null)))
                .Single(one => one.Member == instructor.Member)
                .Overloaded;
    }

    [Fact]
    public async Task The_enterprise_longest_without_a_visit_comes_first_and_two_ticks_count_once()
    {
        var it = await District.BuildAsync(hub);
        it.Begin(Cycle.Quarter);
        var (instructor, other) = (
            await it.HolderAsync(it.Root, Role.Instructor),
            await it.HolderAsync(it.Root, Role.Instructor)
        );
        var (all, ties) = (await it.EnterprisesAsync(it.Root, 4), it.Get<TieQueries>());
        foreach (var enterprise in all[..3])
        {
            Assert.Null((await it.TieAsync(enterprise, instructor)).Refusal);
        }

        Assert.Equal(CommonRefusals.NotFound, await it.VisitAsync(all[0], other));
        Assert.Null(await it.VisitAsync(all[1], instructor));
        var first = it.Today;
        hub.Clock.Advance(TimeSpan.FromDays(1));
        Assert.All(
            await Task.WhenAll(it.VisitAsync(all[0], instructor), it.VisitAsync(all[0], instructor)),
            Assert.Null
        );

        Assert.Equal(
            [all[2], all[1], all[0]],
            (await ties.OfMember(instructor.Member)).Select(static tie => tie.Enterprise)
        );
        Assert.Equal(2, await ties.VisitsBy(instructor.Member, first, it.Today));
        Assert.Equal((2, 3), await it.FigureAsync(CoverageFigures.Visited));
        Assert.Empty(await Lines(it, instructor, WorkItemKind.Visit));
        Assert.Null(await it.VisitAsync(all[0], instructor, withdraw: it.Today));
        hub.Clock.Advance(TimeSpan.FromDays(70));
        Assert.Equal(
            [all[2], all[0]],
            (await Lines(it, instructor, WorkItemKind.Visit)).OrderByDescending(id => id == all[2])
        );

        it.Begin(Cycle.Quarter);
        Assert.Equal(InstructorRefusals.VisitOver, await it.VisitAsync(all[1], instructor, withdraw: first));
        Assert.Equal((0, 3), await it.FigureAsync(CoverageFigures.Visited));
        Assert.Equal((1, 3), await it.FigureAsync(CoverageFigures.Visited, Period.From(Cycle.Quarter, first)));
    }

    [Fact]
    public async Task A_committee_member_lacks_ties_until_there_is_a_large_enterprise_and_a_social_organisation()
    {
        var it = await District.BuildAsync(hub);
        var ties = it.Get<TieQueries>();
        var (large, social) = (
            await it.EnterprisesAsync(it.Root, 1, large: true),
            await it.EnterprisesAsync(it.Root, 1, kind: UnitKind.Social)
        );
        await it.HolderAsync(await it.Scene.NodeAsync(it.Root), Role.Secretary);
        Assert.Null((await it.TieAsync(large[0], await it.HolderAsync(it.Root, Role.Instructor))).Refusal);

        Assert.Equal([(1, 1)], await Missing());
        await it.TieAsync(large[0], it.Secretary);
        Assert.Equal([(0, 1)], await Missing());
        Assert.Equal(InstructorRefusals.TieHeld, (await it.TieAsync(large[0], it.Secretary)).Refusal);
        await it.TieAsync(social[0], it.Secretary);
        Assert.Empty(await Missing());
        Assert.Equal(
            [new(TieKind.Instructor, 1, 1), new(TieKind.Committee, 1, 2)],
            TieTally
                .Counts((await ties.Counts(it.Root.Path)).Counts)
                .OrderBy(static count => count.Kind)
                .ToArray<TieCount>()
        );

        async Task<IEnumerable<(int, int)>> Missing() =>
            (await ties.Holders(it.Root.Path, true, ListMark.Parse(null))).Select(static one =>
                (one.MissingLarge, one.MissingSocial)
            );
    }

    [Fact]
    public async Task When_a_post_ends_its_enterprises_are_offered_to_those_nearby_who_have_the_fewest()
    {
        var it = await District.BuildAsync(hub);
        var (park, street) = (
            await it.Scene.NodeAsync(it.Root, "园区", NodeKind.Grid),
            await it.Scene.NodeAsync(it.Root, "街区", NodeKind.Grid)
        );
        var (leaving, busy, free) = (
            await it.HolderAsync(park, Role.Instructor),
            await it.HolderAsync(park, Role.Instructor),
            await it.HolderAsync(park, Role.Instructor)
        );
        var far = await it.HolderAsync(street, Role.Instructor);
        var (all, ties) = (await it.EnterprisesAsync(park, 3), it.Get<TieQueries>());
        foreach (var (enterprise, holder) in all.Zip([leaving, leaving, busy]))
        {
            await it.TieAsync(enterprise, holder);
        }

        Assert.Null(
            await it.Get<OfficeService>()
                .End(it.Secretary, park.Id, new EndOffice(District.Request(), leaving.Member, Role.Instructor, "调离"))
        );

        Assert.Equal(
            [free.Member, free.Member],
            (await ties.Handovers(it.Root.Path))
                .SelectMany(static one => one.OfferedTo)
                .Select(static one => one.Member)
        );
        Assert.Equal(2, (await Lines(it, free, WorkItemKind.Offered)).Length);
        Assert.Equal(2, (await Lines(it, it.Secretary, WorkItemKind.Handover)).Length);
        Assert.All(await ties.Handovers(it.Root.Path), static one => Assert.NotNull(one.Tie.PostEndedAt));
        Assert.Empty(await ties.OfferedTo(far));
        Assert.Equal(CommonRefusals.NotFound, await it.VisitAsync(all[0], await it.ActorAsync(leaving.Member)));
        Assert.Equal(InstructorRefusals.TieOffer, (await it.TieAsync(all[0], busy, actor: busy)).Refusal);
        Assert.Null((await it.TieAsync(all[0], free, actor: free)).Refusal);

        // Both have one now, and only one of them gets the other.
        var race = await Task.WhenAll(it.TieAsync(all[1], free, actor: free), it.TieAsync(all[1], busy, actor: busy));
        Assert.Equal([InstructorRefusals.TieOffer], race.Select(static one => one.Refusal).OfType<Refusal>());
        Assert.Empty(await ties.Handovers(it.Root.Path));
    }

    private async Task<string[]> Lines(District it, Actor reader, WorkItemKind kind) =>
        [
            .. (await ((IWorklistSource)it.Get<TieQueries>()).GetWorkItems(reader, hub.Clock.GetUtcNow(), default))
                .Where(line => line.Kind == kind)
                .Select(static line => line.Id),
        ];
}
