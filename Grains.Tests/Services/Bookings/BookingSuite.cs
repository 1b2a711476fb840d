using Grains.Tests.Study;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Services;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Services;

public sealed class SqliteBookingTests(SqliteGrains hub) : BookingSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresBookingTests(PostgresGrains hub) : BookingSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>
/// Venues, duty and appointments of a committee with two branches. Each test begins at 9:00 on a Monday in a year
/// without holidays.
/// </summary>
public abstract partial class BookingSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private static readonly HubCalendar Calendar = new();
    private readonly Scene _scene = new(hub.Database);
    private RosterNode _committee = null!;
    private Actor _keeper = null!,
        _secretary = null!,
        _member = null!,
        _neighbour = null!;
    private DateOnly _monday;

    private static string NewId => StudyFixture.Request();
    private DateTimeOffset Now => hub.Clock.Now();

    public async Task InitializeAsync()
    {
        var first = new DateOnly(Math.Max(Now.Year, StatutoryHolidays.LastYear) + 2, 3, 1);
        _monday = first.AddDays((8 - (int)first.DayOfWeek) % 7);
        GoTo(0, 9);
        _committee = await _scene.NodeAsync(null, "街道党委", NodeKind.Committee);
        _keeper = (await PeopleAsync(1, _committee.Id, Role.Secretary))[0];
        var members = await BranchesAsync(2);
        (_member, _neighbour, _secretary) = (
            members[0],
            members[1],
            (await PeopleAsync(1, members[0].Node, Role.Secretary))[0]
        );
    }

    public Task DisposeAsync() => Task.CompletedTask;

    private T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    /// <param name="day">Counted from the first Monday.</param>
    private DateTimeOffset At(int day, double hour) =>
        Calendar.At(_monday.AddDays(day), TimeOnly.MinValue).AddHours(hour);

    private void GoTo(int day, double hour) => hub.Clock.Advance(At(day, hour) - Now);

    /// <summary>Answers one member of each.</summary>
    private Task<Actor[]> BranchesAsync(int count)
    {
        RosterNode[] nodes =
        [
            .. Enumerable
                .Range(0, count)
                .Select(static _ => Scene.Id("b-"))
                .Select(id => new RosterNode(id, _committee.Id, NodeKind.Branch, id, $"{_committee.Path}{id}/")),
        ];
        return ActorsAsync(
            RosterPlan.Empty with
            {
                Nodes = nodes,
                Members = [.. nodes.Select(static it => Scene.Person(it.Id, "支部党员"))],
            }
        );
    }

    private Task<Actor[]> PeopleAsync(int count, string node, Role? post = null)
    {
        RosterMember[] people = [.. Enumerable.Range(0, count).Select(nth => Scene.Person(node, $"{post}{nth}号"))];
        return ActorsAsync(
            RosterPlan.Empty with
            {
                Members = people,
                Offices = post is { } role ? [.. people.Select(it => new RosterOffice(it.Id, role, node))] : [],
            }
        );
    }

    private async Task<Actor[]> ActorsAsync(RosterPlan plan)
    {
        await _scene.WriteAsync(plan);
        var actors = await Get<IOrganisationStore>().Actors([.. plan.Members.Select(static it => it.Id)], default);
        return [.. plan.Members.Select(it => actors[it.Id])];
    }

    private async Task<ActivityNews[]> NewsAsync(Actor of) =>
        [.. (await Get<ActivityNotices>().GetAll(of.Member, DateTimeOffset.UnixEpoch)).Select(static it => it.News)];

    private async Task<bool> RingsAtOnceAsync(Actor of) =>
        await hub.Database.First<string>($"select event from inbox where member = {of.Member} and urgency = 'Alarm'")
            is not null;

    /// <summary>Answers the rules that refused, and null for each that was done.</summary>
    private static async Task<string?[]> RushAsync<T>(IEnumerable<T> all, Func<T, Task<Refusal?>> act) =>
        [.. (await Task.WhenAll(all.Select(it => Task.Run(() => act(it))))).Select(static it => it?.Rule)];

    private static void AssertWon(int winners, Refusal others, string?[] answers) =>
        Assert.Equal(
            (winners, answers.Length - winners),
            (answers.Count(static it => it is null), answers.Count(it => it == others.Rule))
        );
}
