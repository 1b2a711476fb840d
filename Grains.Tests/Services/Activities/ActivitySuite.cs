using Grains.Tests.Study;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Services;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Services;

public sealed class SqliteActivityTests(SqliteGrains hub) : ActivitySuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresActivityTests(PostgresGrains hub) : ActivitySuite(hub), IClassFixture<PostgresGrains>;

/// <summary>
/// Activities, projects and stints of a committee with the branches A, B and C. Each test begins on the first Monday in
/// March of a year of its own.
/// </summary>
public abstract partial class ActivitySuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private static readonly HubCalendar Calendar = new();
    private readonly Scene _scene = new(hub.Database);
    private RosterNode _committee = null!;
    private Actor _organiser = null!,
        _a = null!,
        _b = null!,
        _c = null!,
        _member = null!;

    private static string NewId => StudyFixture.Request();
    private static ActivityRequest Request => new(NewId);
    private DateTimeOffset Now => hub.Clock.Now();
    private DateOnly Today => Calendar.DateOf(Now);

    public async Task InitializeAsync()
    {
        var march = new DateOnly(Math.Max(Today.Year, TestDate.Now.UtcDateTime.Year) + 1, 3, 1);
        GoTo(march.AddDays((8 - (int)march.DayOfWeek) % 7));
        _committee = await _scene.NodeAsync(null, "园区党委", NodeKind.Committee);
        _organiser = (await PeopleAsync([_committee.Id], Role.Secretary))[0];
        var secretaries = await UnitsAsync("A", "B", "C");
        (_a, _b, _c, _member) = (
            secretaries[0],
            secretaries[1],
            secretaries[2],
            (await PeopleAsync([secretaries[0].Node]))[0]
        );
    }

    public Task DisposeAsync() => Task.CompletedTask;

    private T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    private void GoTo(DateOnly day, int hour = 9) => hub.Clock.Advance(Calendar.At(day, new TimeOnly(hour, 0)) - Now);

    /// <summary>Branches of the committee; answers their secretaries.</summary>
    private async Task<Actor[]> UnitsAsync(params string[] names)
    {
        RosterNode[] nodes =
        [
            .. names
                .Select(static name => (Name: name, Id: Scene.Id("b-")))
                .Select(it => new RosterNode(
                    it.Id,
                    _committee.Id,
                    NodeKind.Branch,
                    it.Name,
                    $"{_committee.Path}{it.Id}/"
                )),
        ];
        await _scene.WriteAsync(RosterPlan.Empty with { Nodes = nodes });
        return await PeopleAsync(nodes.Select(static it => it.Id), Role.Secretary);
    }

    private async Task<Actor[]> PeopleAsync(
        IEnumerable<string> nodes,
        Role? post = null,
        Category category = Category.Full
    )
    {
        RosterMember[] people = [.. nodes.Select((node, nth) => Scene.Person(node, $"党员{nth}", category))];
        await _scene.WriteAsync(
            RosterPlan.Empty with
            {
                Members = people,
                Offices = post is { } role ? [.. people.Select(it => new RosterOffice(it.Id, role, it.Node))] : [],
            }
        );
        var actors = await Get<IOrganisationStore>().Actors([.. people.Select(static it => it.Id)], default);
        return Array.ConvertAll(people, it => actors[it.Id]);
    }

    private ActivityOption Option(int places = 10, int inDays = 7) =>
        new("", Now.AddDays(inDays).Ms(), Now.AddDays(inDays).AddHours(2).Ms(), places);

    private ActivityPlan Plan(params ActivityOption[] options) =>
        new(ActivityKind.Sharing, "创业分享会", "", "三号楼", false, options.Length > 0 ? options : [Option()]);

    private async Task<string> ProposeAsync(ActivityPlan? plan = null, Actor? actor = null)
    {
        var (refusal, id) = await Get<ActivityService>()
            .Propose(actor ?? _organiser, new ProposeActivity(NewId, _committee.Id, plan ?? Plan()));
        Assert.Null(refusal);
        return id;
    }

    private async Task<string> SeekAsync(HostingMode way, ActivityPlan? plan = null, params Actor[] hosts)
    {
        var id = await ProposeAsync(plan);
        Assert.Null(
            await Get<HostSearch>()
                .Seek(
                    _organiser,
                    id,
                    new SeekHost(NewId, way, [.. hosts.Select(static it => it.Node)], Criteria, Now.AddDays(1).Ms())
                )
        );
        return id;
    }

    private async Task<ActivityPage> ViewAsync(string id, Actor? actor = null) =>
        (await Get<ActivityQueries>().View(actor ?? _organiser, id))!;

    private Task<Refusal?> JoinAsync(Actor actor, string id, int option = 0) =>
        Get<ActivityPlaces>().Join(actor, id, new JoinActivity(NewId, option));

    private Task<Refusal?> HostAsync(Actor actor, string id) =>
        Get<HostSearch>().Accept(actor, id, new UnitRequest(NewId, actor.Node));

    private Task<IReadOnlyList<ActivityNotice>> NoticesAsync(Actor of) =>
        Get<ActivityNotices>().GetAll(of.Member, DateTimeOffset.UnixEpoch);

    private async Task<string[]> WaitingAsync<T>(Actor officer)
        where T : IWorklistSource =>
        [.. (await Get<T>().GetWorkItems(officer, Now, default)).Select(static it => it.Variant ?? "")];

    private static Task<Refusal?[]> AtOnceAsync<T>(IEnumerable<T> all, Func<T, Task<Refusal?>> act) =>
        Task.WhenAll(all.Select(it => Task.Run(() => act(it))));

    private Task<Actor[]> FiftyUnitsAsync() =>
        UnitsAsync([.. Enumerable.Range(0, 50).Select(static nth => $"支部{nth}")]);
}
