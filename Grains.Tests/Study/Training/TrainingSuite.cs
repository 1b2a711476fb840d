using Grains.Gatherings;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Tests.Study;

public sealed class SqliteTrainingTests(SqliteGrains hub) : TrainingSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresTrainingTests(PostgresGrains hub) : TrainingSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Hours and classes. Beijing organises, and 王小明 of its branch takes part.</summary>
public abstract partial class TrainingSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private static readonly HubCalendar Calendar = new();
    private static readonly QuizQuestion[] Questions =
    [
        .. Enumerable
            .Range(0, 5)
            .Select(static nth => new QuizQuestion($"q{nth}", $"第 {nth} 题", ["对", "错"], 0, "见条例")),
    ];
    private readonly StudyFixture _scene = new(hub);
    private Actor _member = null!;

    private static string NewId => StudyFixture.Request();
    private static TrainingRequest Request => new(NewId);
    private DateTimeOffset Now => hub.Clock.Now();
    private int Year => Calendar.DateOf(Now).Year;
    private Actor Organiser => _scene.Editor(_scene.Beijing);
    private Actor Secretary => _scene.Editor(_scene.Branch);

    public async Task InitializeAsync()
    {
        // Each test has a year of its own.
        Advance(
            Calendar.At(new DateOnly(Math.Max(Year, TestDate.Now.UtcDateTime.Year) + 1, 3, 10), new TimeOnly(9, 0))
                - Now
        );
        await _scene.SetAsync();
        _member = await _scene.ActorAsync((await _scene.Scene.MemberAsync(_scene.Branch, "王小明")).Id);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    private T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    private void Advance(TimeSpan time) => hub.Clock.Advance(time);

    /// <summary>Three hours each morning, starting now.</summary>
    private ClassPlan Plan(int halfDays = 1, int places = 10) =>
        new(
            false,
            "党务培训班",
            "课程",
            "师资",
            "经费",
            "实施",
            "认证",
            places,
            false,
            [
                .. Enumerable
                    .Range(0, halfDays)
                    .Select(day => new HalfDay(Now.AddDays(day).Ms(), Now.AddDays(day).AddHours(3).Ms())),
            ],
            0,
            30
        );

    private async Task<string> OpenAsync(ClassPlan plan, params Actor[] enrolled)
    {
        var (refusal, id) = await Get<Classes>()
            .Create(Organiser, _scene.Beijing.Id, new SaveClass(NewId, 0, plan, Questions));
        Assert.Null(refusal ?? await Get<Classes>().Open(Organiser, id, Request));
        foreach (var person in enrolled)
        {
            Assert.Null(await Get<Enrolments>().Enrol(person, id, Request));
        }

        return id;
    }

    private async Task<Actor[]> MembersAsync(int count)
    {
        RosterMember[] people = [.. Enumerable.Range(0, count).Select(_ => Scene.Person(_scene.Branch.Id))];
        await _scene.Scene.WriteAsync(RosterPlan.Empty with { Members = people });
        return [.. (await Get<IOrganisationStore>().Actors([.. people.Select(static it => it.Id)], default)).Values];
    }

    private async Task<ClassView> ViewAsync(string id, Actor? person = null) =>
        (await Get<ClassQueries>().View(person ?? _member, id))!;

    private Task<YearHours> HoursAsync(Actor? person = null) => Get<Hours>().Get((person ?? _member).Member, Year);

    private async Task<TrainingNoticeKind[]> NoticesAsync(Actor person) =>
        [
            .. (await Get<TrainingNotices>().GetAll(person.Member, DateTimeOffset.UnixEpoch)).Select(static it =>
                it.Kind
            ),
        ];

    private Task<long> InboxAsync(Actor person) =>
        Get<HubDatabase>()
            .First<long>($"select count(*) from inbox where member = {person.Member} and urgency = 'Soon'");

    private Task<Refusal?> TickAsync(string id, Actor person, int halfDay = 0, bool present = true) =>
        Get<CheckIns>().ByName(Organiser, id, new CheckInByName(NewId, person.Member, halfDay, present));

    private async Task SitAsync(string id, Actor person, int right, bool handIn = true)
    {
        Assert.Null(await Get<Exams>().Start(person, id, Request));
        Assert.All(
            await Task.WhenAll(
                Enumerable.Range(0, right).Select(nth => Get<Exams>().Answer(person, id, new AnswerExam(NewId, nth, 0)))
            ),
            Assert.Null
        );
        if (handIn)
        {
            Assert.Null(await Get<Exams>().HandIn(person, id, Request));
        }
    }

    /// <summary>
    /// Holds a gathering of the branch under the room's own rules. People arrive in the order given and stay to the
    /// end.
    /// </summary>
    private async Task<string> GatherAsync(
        GatheringType type,
        int minutes,
        params (Actor Person, int Minutes)[] present
    )
    {
        var info = Scene.BuildInfo(_scene.Branch, opens: Now) with { Type = type };
        var end = info.OpensAt.AddMinutes(minutes);
        var room = await ScriptedGathering.PlanAsync(
            _scene.Scene.Gatherings,
            Get<IJournal>(),
            info,
            TimeSpan.FromHours(4)
        );
        await room.OpenAsync(_scene.Scene.Gatherings);
        foreach (var (person, stay) in present)
        {
            await room.SubmitAsync(end.AddMinutes(-stay), new Enter(person, "phone"));
        }

        await room.SubmitAsync(end, new Close(Secretary));
        Advance(end - Now);
        return info.Id;
    }
}
