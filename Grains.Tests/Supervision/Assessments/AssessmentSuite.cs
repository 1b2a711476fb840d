using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Supervision;

public sealed class SqliteAssessmentTests(SqliteGrains hub) : AssessmentSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresAssessmentTests(PostgresGrains hub) : AssessmentSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>
/// Scores, audits, task books and files. A county has a committee with two branches, and each test begins on a Monday
/// in July of a year of its own.
/// </summary>
public abstract partial class AssessmentSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private static readonly HubCalendar Calendar = new();
    private readonly Scene _scene = new(hub.Database);
    private RosterNode _county = null!,
        _committee = null!,
        _branch = null!,
        _beside = null!;
    private Actor _top = null!,
        _above = null!,
        _secretary = null!,
        _neighbour = null!;

    private static string NewId => People.Request();
    private DateTimeOffset Now => hub.Clock.Now();
    private DateOnly Today => Calendar.DateOf(Now);
    private Period Last => Period.From(Cycle.HalfYear, Today).Previous;

    public async Task InitializeAsync()
    {
        var first = new DateOnly(Today.Year + 2, 7, 1);
        Reach(first.AddDays((8 - (int)first.DayOfWeek) % 7));
        _county = await _scene.NodeAsync(null, "县委", NodeKind.Committee);
        _committee = await _scene.NodeAsync(_county, "园区党委", NodeKind.Committee);
        (_branch, _beside) = (
            await _scene.NodeAsync(_committee, "甲支部"),
            await _scene.NodeAsync(_committee, "乙支部")
        );
        (_top, _above, _secretary, _neighbour) = (
            await HolderAsync(_county),
            await HolderAsync(_committee),
            await HolderAsync(_branch),
            await HolderAsync(_beside)
        );
    }

    public Task DisposeAsync() => Task.CompletedTask;

    private T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    /// <summary>Nine in the morning of that day.</summary>
    private void Reach(DateOnly day) => hub.Clock.Advance(Calendar.At(day, new TimeOnly(9, 0)) - Now);

    private static DateTimeOffset EndOf(DateOnly day) => Calendar.At(day.AddDays(1), TimeOnly.MinValue);

    private async Task<Actor> ActorAsync(string member) => (await Get<IOrganisationStore>().Actor(member, default))!;

    private async Task<Actor> HolderAsync(RosterNode node, Role role = Role.Secretary)
    {
        var member = await _scene.MemberAsync(node);
        await _scene.OfficeAsync(member, node, role);
        return await ActorAsync(member.Id);
    }

    /// <summary>The branch gets a new secretary today.</summary>
    private async Task<Actor> HandOverAsync()
    {
        var next = await _scene.MemberAsync(_branch, "继任");
        await hub.Database.Execute(
            $"update office set ended_at = {Now}, until = {Now} where node = {_branch.Id} and role = 'Secretary' and ended_at is null"
        );
        await hub.Database.Execute(
            $"insert into office (member, node, role, since) values ({next.Id}, {_branch.Id}, 'Secretary', {Now})"
        );
        _secretary = await ActorAsync(_secretary.Member);
        return await ActorAsync(next.Id);
    }

    private async Task<WorkItem[]> DeskAsync(Actor officer, WorkItemKind kind) =>
        [
            .. (
                await Task.WhenAll(
                    new IWorklistSource[]
                    {
                        Get<AssessmentQueries>(),
                        Get<BranchAuditQueries>(),
                        Get<TaskQueries>(),
                        Get<SecretaryFileService>(),
                    }.Select(it => it.GetWorkItems(officer, Now, default))
                )
            )
                .SelectMany(static it => it)
                .Where(it => it.Kind == kind),
        ];

    /// <summary>Monthly duties of the last half-year, of which the first ones are done.</summary>
    private async Task DutiesAsync(RosterNode node, int done, int owed)
    {
        for (var nth = 0; nth < owed; nth++)
        {
            await hub.Database.Execute(
                $"""
                insert into duty (node, ends_at, duty, period, state, have, needs)
                values ({node.Id}, {Last.Ends(Calendar)}, {"d" + nth}, {Last.Id},
                    {(nth < done ? "Done" : "Missed")}, 0, 0)
                """
            );
        }
    }

    /// <summary>A valid theme day with a lesson, today.</summary>
    private async Task ThemeDayAsync(RosterNode? node = null)
    {
        node ??= _branch;
        var gathering = await _scene.GatheringAsync(node);
        await hub.Database.Execute(
            $"""
            insert into held (gathering, node, host, kind, opened_at, closed_at, signed, valid, duties, expected, present, tallied)
            values ({gathering.Info.Id}, {node.Id}, {node.Id}, 'ThemeDay', {Now}, {Now}, 1, 1, 'themeDay lesson', 10, 8, 1)
            """
        );
        await _scene.CountedMeetingAsync(node, Now, expected: 10, present: 8);
    }

    private Task<int> GiveStarsAsync(int stars) =>
        hub.Database.Execute(
            AssessmentService.Starred(_branch.Id, 1, stars, Last.Previous, null, _above.Member, Now.AddYears(-1))
        );

    private Task<int> StarsAsync() => Get<StarQueries>().Get(_branch.Id);
}
