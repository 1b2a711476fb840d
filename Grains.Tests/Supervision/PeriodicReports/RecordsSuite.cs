using Grains.Gatherings;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Tests.Supervision;

public sealed class SqliteRecordsTests(SqliteGrains hub) : RecordsSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresRecordsTests(PostgresGrains hub) : RecordsSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>What fills itself: the desk, the catalogue, reports, bulletins, results and the ledger.</summary>
public abstract partial class RecordsSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private People _people = null!;
    private Actor _secretary = null!;

    private HubCalendar Calendar => Get<HubCalendar>();

    private DateTimeOffset Now => hub.Clock.Now();

    private DateOnly Today => Calendar.DateOf(Now);

    private Period Month => Period.From(Cycle.Month, Today);

    private Period Year => Period.From(Cycle.Year, Today);

    /// <summary>Each test begins at noon on the 10th of a coming month, and its branch owes that whole month.</summary>
    public async Task InitializeAsync()
    {
        _people = await People.SetAsync(hub.Database, hub.Clock);
        _secretary = await HolderAsync(_people.Branch, Role.Secretary, "林岚");
        GoTo(Month.Next.First.AddDays(9));
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Nine_of_ten_and_one_of_ninety_make_ten_percent()
    {
        var county = await _people.Scene.NodeAsync(kind: NodeKind.Committee);
        foreach (var (engineers, members) in new[] { (9, 10), (1, 90) })
        {
            var branch = await _people.Scene.NodeAsync(county, Scene.Id("支部"));
            var people = Enumerable.Range(0, members).Select(_ => Scene.Person(branch.Id)).ToList();
            await _people.Scene.WriteAsync(RosterPlan.Empty with { Members = [.. people] });
            foreach (var person in people.Take(engineers))
            {
                Assert.Null(
                    await Get<StatedFigures>()
                        .State(
                            await _people.ActorAsync(person.Id),
                            new WorkStatement(JobFamily.Technology, null, false)
                        )
                );
            }
        }

        var parts = await Get<Catalogue>().Parts(Get<Catalogue>().Find("jobTechnology")!, RowOf(county), Year, 0);
        Assert.Equal((10, 100, 100), (parts.Total.Numerator, parts.Total.Denominator, parts.Total.Tenths));
        Assert.Equal([11, 900], parts.Parts.Select(static it => it.Ratio.Tenths).Order());
        Assert.Equal(
            parts.Parts.Select(static it => it.Node).Order(StringComparer.Ordinal),
            parts.Parts.Select(static it => it.Node)
        );
        Assert.Equal((90, 100), await FigureAsync(county, "jobUnknown"));

        // An office that has these branches only on the sector line adds up the same.
        var grid = await _people.Scene.NodeAsync(county, kind: NodeKind.Committee);
        await hub.Database.Execute(
            $"update node set sector_parent = {grid.Id} where id in {parts.Parts.Select(static it => it.Node).ToArray()}"
        );
        var attached = await Get<Catalogue>().Parts(parts.Total.Definition, RowOf(grid), Year, 0);
        Assert.Equal(parts.Parts, attached.Parts);
        Assert.Equal((10, 100), await FigureAsync(grid, "jobTechnology"));
        Assert.Equal(
            parts.Parts.Select(static it => it.Node),
            (await Get<BranchTable>().Below(RowOf(grid), help: false, null)).Items.Select(static it => it.Id)
        );
    }

    [Fact]
    public async Task Key_staff_are_counted_by_year_as_members_state_it_and_shown_from_five_people()
    {
        var (stated, branch) = (Get<StatedFigures>(), await _people.Scene.NodeAsync(_people.Root, "第二支部"));
        async Task AdmitAsync(WorkStatement said)
        {
            var person = Scene.Person(branch.Id) with { Joined = Year.First };
            await _people.Scene.WriteAsync(RosterPlan.Empty with { Members = [person] });
            Assert.Null(await stated.State(await _people.ActorAsync(person.Id), said));
        }

        await AdmitAsync(new WorkStatement(null, Today.Year, KeyBeforeJoining: false));
        await AdmitAsync(new WorkStatement(null, Today.Year, KeyBeforeJoining: true));
        await AdmitAsync(new WorkStatement(null, Today.Year - 3, KeyBeforeJoining: false));
        await AdmitAsync(new WorkStatement(JobFamily.Sales, null, KeyBeforeJoining: true));
        Assert.Equal(
            [(0, 0), (0, 0)],
            [await FigureAsync(branch, "becameKeyStaff"), await FigureAsync(branch, "keyStaffAdmitted")]
        );
        await AdmitAsync(new WorkStatement(null, null, false));
        Assert.Equal(
            [(1, 5), (2, 5)],
            [await FigureAsync(branch, "becameKeyStaff"), await FigureAsync(branch, "keyStaffAdmitted")]
        );
        Assert.Equal(
            CommonRefusals.Invalid,
            await stated.State(_people.Member, new WorkStatement(null, Today.Year + 1, false))
        );
    }

    private T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    private static NodeRow RowOf(RosterNode node) => new(node.Id, node.Parent, node.Kind, node.Name, node.Path);

    private void GoTo(DateOnly day) => hub.Clock.Advance(Calendar.At(day, new TimeOnly(12, 0)) - Now);

    private async Task<(long, long)> FigureAsync(RosterNode node, string id) =>
        (await Get<Catalogue>().Figures(RowOf(node), Year))
            .Ratios.Where(it => it.Id == id)
            .Select(static it => (it.Numerator, it.Denominator))
            .Single();

    private async Task<Actor> HolderAsync(RosterNode node, Role role, string name = "周正")
    {
        var holder = await _people.Scene.MemberAsync(node, name);
        await _people.Scene.OfficeAsync(holder, node, role);
        return await _people.ActorAsync(holder.Id);
    }

    private async Task<WorkItemView[]> LinesAsync(Actor officer, WorkItemKind kind) =>
        Array.FindAll((await Get<WorklistService>().Read(officer)).Matters, it => it.Kind == kind);

    /// <summary>An hour on that day, signed. Of the branch's three people, the secretary and the member came.</summary>
    private async Task<string> HoldAsync(GatheringType type, DateOnly day, string? decision = null)
    {
        var opens = Calendar.At(day, new TimeOnly(9, 0));
        var info = (
            Scene.BuildInfo(_people.Branch, opens: opens) with
            {
                Type = type,
                Summoner = _secretary.Member,
            }
        ).WithOptionsOfKind();
        var gathering = await ScriptedGathering.PlanAsync(
            _people.Scene.Gatherings,
            Get<IJournal>(),
            info,
            TimeSpan.FromHours(2)
        );
        await gathering.OpenAsync(_people.Scene.Gatherings);
        await gathering.SubmitAsync(opens, new Enter(_secretary, "d"), new Enter(_people.Member, "d"));
        await gathering.SubmitAsync(
            opens.AddMinutes(30),
            decision is null ? [] : [new Decide(_secretary, "c-1", decision)]
        );
        await gathering.SubmitAsync(opens.AddHours(1), new Close(_secretary));
        await gathering.SignAsync(opens.AddHours(2), _secretary);
        await Get<DutyUpdater>().Settle(_people.Branch.Id);
        return info.Id;
    }
}
