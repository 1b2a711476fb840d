using Grains.Gatherings;
using Grains.Tests.Support;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Supervision;

public sealed class SqliteGapTests(SqliteGrains hub) : GapSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresGapTests(PostgresGrains hub) : GapSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Effective coverage and the three gap lists.</summary>
public abstract class GapSuite(GrainsOverStorage hub)
{
    private static readonly ListMark Start = ListMark.Parse(null);

    [Fact]
    public async Task Of_2794_enterprises_124_are_covered_and_93_effectively()
    {
        var it = await District.BuildAsync(hub);
        var branches = new List<RosterNode>();
        foreach (var count in new[] { 93, 16, 15 })
        {
            branches.Add(await it.Scene.NodeAsync(it.Root, "联合党支部", NodeKind.JointBranch));
            await it.EnterprisesAsync(branches[^1], count, UnitCover.Joint);
        }

        var (living, idle, owing) = (branches[0], branches[1], branches[2]);
        await it.EnterprisesAsync(it.Root, 2_794 - 124);
        var shop = (await it.EnterprisesAsync(living, 1, UnitCover.Joint, UnitKind.Individual))[0];
        it.Begin(Cycle.Quarter);
        var quarter = Period.From(Cycle.Quarter, it.Today);
        await GatherAsync(it, living);
        await GatherAsync(it, owing);
        await GatherAsync(it, idle, valid: false);
        foreach (var month in quarter.Parts(Cycle.Month))
        {
            await BillAsync(it, living, month, paid: true);
            await BillAsync(it, owing, month, paid: month.First != quarter.First);
        }

        it.Begin(Cycle.Quarter);
        await GatherAsync(it, idle);
        await it.Get<DutyUpdater>().Settle();

        var (coverage, now) = (it.Get<EffectiveCoverage>(), hub.Clock.GetUtcNow());
        var cells = await coverage.Cells(it.Root.Path, now);
        var companies = cells.Single(static cell => cell.Kind == UnitKind.Company);
        Assert.Equal(
            (2_794, 124, 93, 108),
            (companies.Running, companies.Covered, companies.Effective, companies.WithDues)
        );
        Assert.Equal(
            (44, 33),
            (
                new Ratio(Definitions.Covered, companies.Covered, companies.Running).Tenths,
                new Ratio(CoverageFigures.Effective, companies.Effective, companies.Running).Tenths
            )
        );
        Assert.Equal(1, cells.Single(static cell => cell.Kind == UnitKind.Individual).Effective);
        Assert.True(await coverage.WasEffective(shop, now));
        Assert.Equal((94, 2_795), await it.FigureAsync(CoverageFigures.Effective, quarter));
        Assert.Equal((109, 2_795), await it.FigureAsync(CoverageFigures.GatheringsOnly));
        Assert.Equal((125, 2_795), await it.FigureAsync(CoverageFigures.Work));

        var lines = new List<UnitGap>();
        for (
            var after = Start;
            await it.Get<GapLists>().Units(it.Root.Path, UnitList.Covered, UnitKind.Company, false, after)
                is [.., var last] page;
            after = new ListMark(last.Path, last.Id)
        )
        {
            Assert.InRange(page.Length, 1, 50);
            lines.AddRange(page);
        }

        Assert.Equal(
            [(null, 93), (NextStep.Gather, 16), (NextStep.SettleDues, 15)],
            lines.CountBy(static line => (line.Step, 0)).Select(static one => (one.Key.Step, one.Value)).Order()
        );
    }

    [Fact]
    public async Task A_line_leaves_list_B_with_a_visit_a_seat_holder_present_or_a_union_that_is_new()
    {
        var it = await District.BuildAsync(hub);
        it.Begin(Cycle.Quarter);
        var (all, gaps, masses) = (
            await it.EnterprisesAsync(it.Root, 4),
            it.Get<GapLists>(),
            it.Get<MassOrganisations>()
        );
        var (visited, seated, unionised, bare) = (all[0], all[1], all[2], all[3]);
        var (instructor, head) = (
            await it.HolderAsync(it.Root, Role.Instructor),
            await it.Scene.MemberAsync(it.Root, "钱总", Category.SeatHolder)
        );
        Assert.Null(
            (
                await it.Get<EnterpriseService>()
                    .Seat(it.Secretary, seated, new GrantSeat(District.Request(), head.Name, head.Number))
            ).Refusal
        );
        await it.TieAsync(visited, instructor);
        Assert.Equal(
            (4, 4),
            (
                (await List(UnitList.B)).Count,
                (await it.Get<EffectiveCoverage>().Cells(it.Root.Path, hub.Clock.GetUtcNow())).Single().Gaps
            )
        );
        Assert.Equal(
            (NextStep.Visit, NextStep.AssignInstructor),
            ((await List(UnitList.B))[visited].Step, (await List(UnitList.B))[bare].Step)
        );
        Assert.Equal(["区委书记"], (await List(UnitList.A))[bare].Owners);

        Assert.Null(await it.VisitAsync(visited, instructor));
        await PresentAsync(it, head.Id);
        Assert.Equal(
            EnterpriseRefusals.MassFounded,
            await masses.Set(it.Secretary, unionised, new(District.Request(), MassKind.Union, it.Today.AddDays(1)))
        );
        Assert.Null(await masses.Set(it.Secretary, unionised, new(District.Request(), MassKind.Union, it.Today)));

        Assert.Equal([bare], (await List(UnitList.B)).Keys);
        Assert.Equal(
            (NextStep.FoundMass, NextStep.AssignInstructor),
            ((await List(UnitList.A))[bare].Step, (await List(UnitList.A))[unionised].Step)
        );
        var ends = it.Today.AddMonths(12);
        hub.Clock.Advance(TimeSpan.FromDays(ends.DayNumber - it.Today.DayNumber - 1));
        Assert.Equal(all.Except([unionised]).Order(StringComparer.Ordinal), (await List(UnitList.B)).Keys);
        hub.Clock.Advance(TimeSpan.FromDays(1));
        Assert.Equal(4, (await List(UnitList.B)).Count);

        async Task<Dictionary<string, UnitGap>> List(UnitList list) =>
            (await gaps.Units(it.Root.Path, list, null, false, Start)).ToDictionary(static line => line.Id);
    }

    [Fact]
    public async Task A_branch_without_gatherings_is_on_list_B_until_it_holds_one()
    {
        var it = await District.BuildAsync(hub);
        var branch = await it.Scene.NodeAsync(it.Root);
        await it.HolderAsync(branch, Role.Deputy, "副书记");
        it.Begin(Cycle.Quarter);
        it.Begin(Cycle.Quarter);

        var line = Assert.Single(await it.Get<GapLists>().Branches(it.Root.Path, Start));
        Assert.Equal((branch.Id, "副书记", NextStep.Gather), (line.Node, line.Owners.Single(), line.Step));
        await GatherAsync(it, branch);
        Assert.Empty(await it.Get<GapLists>().Branches(it.Root.Path, Start));
    }

    [Fact]
    public async Task List_C_holds_members_without_a_branch_without_a_secretary_for_30_days_and_pocket_members_not_seen_for_6_months()
    {
        var it = await District.BuildAsync(hub);
        var (led, left) = (await it.Scene.NodeAsync(it.Root), await it.Scene.NodeAsync(it.Root));
        await it.HolderAsync(led, Role.Secretary, "支部书记");
        var resigning = await it.HolderAsync(left, Role.Secretary, "辞职的");
        var group = await it.Scene.NodeAsync(led, "一组", NodeKind.Group);
        var pocket = Scene.Person(group.Id, "口袋", relation: Relation.Pocket) with { CredentialHash = "own" };
        await it.Scene.WriteAsync(RosterPlan.Empty with { Members = [pocket] });
        await it.Scene.MemberAsync(it.Root, "申请人", Category.Applicant);
        it.Begin(Cycle.Month);
        await PresentAsync(it, pocket.Id);
        var seen = it.Today;
        Assert.Null(
            await it.Get<OfficeService>()
                .End(resigning, left.Id, new EndOffice(District.Request(), resigning.Member, Role.Secretary))
        );

        hub.Clock.Advance(TimeSpan.FromDays(29));
        Assert.Equal(["区委书记 NoBranch 区委书记"], await Lines());
        hub.Clock.Advance(TimeSpan.FromDays(1));
        Assert.Equal(["区委书记 NoBranch 区委书记", "辞职的 NoSecretary 区委书记"], await Lines());
        await it.HolderAsync(left, Role.Deputy);
        hub.Clock.Advance(TimeSpan.FromDays(seen.AddMonths(6).DayNumber - it.Today.DayNumber - 1));
        Assert.Single(await Lines());
        hub.Clock.Advance(TimeSpan.FromDays(1));
        Assert.Contains("口袋 NotSeen 支部书记", await Lines());
        Assert.Equal(2, (await it.Get<GapLists>().Counts(it.Root.Path)).Counts.Single().Members);
        await PresentAsync(it, pocket.Id);
        Assert.Single(await Lines());

        async Task<IEnumerable<string>> Lines() =>
            (await it.Get<GapLists>().Members(it.Root.Path, Start)).Select(static line =>
                $"{line.Name} {line.Why} {line.Owners.Single()}"
            );
    }

    [Fact]
    public async Task List_C_holds_unseen_members_who_have_never_signed_in_and_marks_them()
    {
        var it = await District.BuildAsync(hub);
        var branch = await it.Scene.NodeAsync(it.Root);
        await it.HolderAsync(branch, Role.Secretary);
        var never = Scene.Person(branch.Id, "还没加入", relation: Relation.Pocket);
        var once = Scene.Person(branch.Id, "口袋", relation: Relation.Pocket) with { CredentialHash = "own" };
        await it.Scene.WriteAsync(RosterPlan.Empty with { Members = [never, once] });

        hub.Clock.Advance(TimeSpan.FromDays(190));

        var lines = await it.Get<GapLists>().Members(branch.Path, Start);
        Assert.Equal(
            [(once.Id, Neglect.NotSeen, false), (never.Id, Neglect.NotSeen, true)],
            lines.OrderBy(static line => line.NotJoined).Select(static line => (line.Member!, line.Why, line.NotJoined))
        );
        Assert.Equal(2, (await it.Get<GapLists>().Counts(branch.Path)).Counts.Single().Members);
    }

    // What makes a gathering valid is tested with the duties.
    private async Task GatherAsync(District it, RosterNode branch, bool valid = true) =>
        Assert.Null(
            await it.Get<CommandRunner>()
                .Run(
                    new Changes().Must(
                        $"""
                        insert into held (gathering, node, host, kind, opened_at, closed_at, signed, valid, duties,
                            expected, present, tallied)
                        values ({Scene.Id("g-")}, {branch.Id}, {branch.Id}, 'ThemeDay', {hub.Clock.GetUtcNow()},
                            {hub.Clock.GetUtcNow()}, 1, {valid}, '', 2, 1, 1)
                        """
                    )
                )
        );

    private static async Task BillAsync(District it, RosterNode branch, Period month, bool paid) =>
        Assert.Null(
            await it.Get<CommandRunner>()
                .Run(
                    new Changes().Must(
                        $"""
                        insert into dues_month (member, month, node, fen, policy, due, paid, receipt)
                        values ({Scene.Id("m-")}, {month.First}, {branch.Id}, 100, 0, {month.Last},
                            {(paid ? 100 : 0)}, {(paid ? "r-1" : null)})
                        """
                    )
                )
        );

    private async Task PresentAsync(District it, string member) =>
        Assert.Null(
            await it.Get<CommandRunner>()
                .Run(
                    new Changes().Must(
                        $"insert into attendance_mark (gathering, member, inside, at) values ({(await it.Scene.GatheringAsync(state: GatheringState.Closed)).Info.Id}, {member}, 1, {hub.Clock.GetUtcNow()})"
                    )
                )
        );
}
