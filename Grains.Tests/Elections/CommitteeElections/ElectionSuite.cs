using Grains.Gatherings;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Elections;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Elections;

public sealed class SqliteElectionTests(SqliteGrains hub) : ElectionSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresElectionTests(PostgresGrains hub) : ElectionSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Committees, posts and evaluations share one hub. Each test has a branch of its own.</summary>
public abstract partial class ElectionSuite(GrainsOverStorage hub)
{
    private People _people = null!;

    /// <summary>
    /// In stroke order for the first six. The last two are the organisation officer and the secretary.
    /// </summary>
    private Actor[] _members = [];
    private string _id = "";

    private static string Request => People.Request();

    private Actor Secretary => _members[^1];

    private string Branch => _people.Branch.Id;

    private DateTimeOffset Now => hub.Clock.GetUtcNow();

    private T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    private async Task BranchOfAsync(int fullMembers)
    {
        _people = await People.SetAsync(hub.Database, hub.Clock);
        RosterMember[] added =
        [
            .. Enumerable.Range(0, fullMembers - 2).Select(n => Scene.Person(Branch, $"{"丁王牛毛方尹"[n % 6]}明")),
        ];
        await _people.Scene.WriteAsync(
            RosterPlan.Empty with
            {
                Members = added,
                Offices = [new RosterOffice(_people.Member.Member, Role.Secretary, Branch)],
            }
        );
        string[] ids = [.. added.Select(static it => it.Id), _people.Officer.Member, _people.Member.Member];
        await _people.Scene.SignInAsync(ids);
        var actors = await Get<IOrganisationStore>().Actors(ids, default);
        _members = Array.ConvertAll(ids, id => actors[id]);
    }

    private async Task<IGatheringGrain> MeetAsync(GatheringType type, IEnumerable<Actor> onSite)
    {
        var info = Scene.BuildInfo(_people.Branch, opens: Now) with { Type = type, Summoner = Secretary.Member };
        var meeting = hub.Grains.GetGrain<IGatheringGrain>(info.Id);
        Assert.Null((await meeting.Summon(Secretary, info, TimeSpan.FromMinutes(60))).Refusal);
        await MarkAsync(meeting, onSite, true);
        return meeting;
    }

    private async Task MarkAsync(IGatheringGrain meeting, IEnumerable<Actor> people, bool on) =>
        Assert.All(
            await meeting.Submit("test", [.. people.Select(it => new MarkOnSite(Secretary, it.Member, on))]),
            static answer => Assert.Null(answer.Refusal)
        );

    private async Task StartedAsync(Task<CommandOutcome> command)
    {
        (var refusal, _id) = await command;
        Assert.Null(refusal);
    }

    private Task PassAsync<T>(TimeSpan time)
        where T : IJob
    {
        hub.Clock.Advance(time);
        return Get<T>().Run(hub.Grains, Now, default);
    }

    private async Task<WorkItemKind[]> WaitingAsync<T>(Actor officer)
        where T : IWorklistSource =>
        [.. (await Get<T>().GetWorkItems(officer, Now, default)).Select(static it => it.Kind)];

    private async Task<ElectionNews?> NewsAsync(Actor member) =>
        (await Get<ElectionNotices>().GetAll(member.Member, DateTimeOffset.UnixEpoch))
            .SingleOrDefault(it => it.Subject == _id)
            ?.News;

    private async Task<(int Member, Role Role, bool Elected)[]> PostsAsync() =>
        [.. (await Get<OfficeService>().Running(Branch, Now)).Select(it => (IndexOf(it.Member), it.Role, it.Elected))];

    private int IndexOf(string member) => Array.FindIndex(_members, it => it.Member == member);

    private string[] Ids(params int[] members) => Array.ConvertAll(members, n => _members[n].Member);
}
