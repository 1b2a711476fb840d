using System.Globalization;
using Grains.Gatherings;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Tests.Supervision;

/// <summary>
/// A committee with a branch, at days that the test names. The first of the branch's members is its secretary.
/// </summary>
internal sealed class YearFixture(GrainsOverStorage hub)
{
    public RosterNode Root { get; private set; } = null!;
    public RosterNode Branch { get; private set; } = null!;
    public Actor Above { get; private set; } = null!;
    public Actor[] Members { get; private set; } = [];

    public Actor Secretary => Members[0];

    public static DateTimeOffset Moment(string time) =>
        DateTimeOffset.Parse($"{time}+08:00", CultureInfo.InvariantCulture).ToUniversalTime();

    public static NodeRow Row(RosterNode node) => new(node.Id, node.Parent, node.Kind, node.Name, node.Path);

    public static RosterNode Node(RosterNode? parent, NodeKind kind = NodeKind.Branch, string prefix = "b-")
    {
        var id = Scene.Id(prefix);
        return new RosterNode(id, parent?.Id, kind, id, $"{parent?.Path ?? "/"}{id}/");
    }

    public static async Task<YearFixture> Found(GrainsOverStorage hub, string time, int registered = 4, int others = 0)
    {
        var scene = new YearFixture(hub) { Root = Node(null, NodeKind.Committee) };
        scene.Go(time);
        scene.Above = (await scene.Add(scene.Root, 1, leader: Role.Secretary))[0];
        scene.Branch = Node(scene.Root);
        scene.Members = await scene.Add(scene.Branch, registered, others, Role.Secretary);
        return scene;
    }

    public T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    public void Go(string time) => hub.Clock.Advance(Moment(time) - hub.Clock.GetUtcNow());

    public Task Write(RosterPlan plan) => new RosterWriter(hub.Database, hub.Clock).ImportAsync(plan);

    /// <summary>
    /// A new node with its people, the registered ones first. They have passwords of their own unless they never signed in.
    /// </summary>
    public async Task<Actor[]> Add(
        RosterNode node,
        int registered,
        int others = 0,
        Role? leader = null,
        bool signedIn = true
    )
    {
        RosterMember[] people =
        [
            .. Enumerable
                .Range(0, registered + others)
                .Select(nth =>
                    Scene.Person(node.Id, relation: nth < registered ? Relation.Registered : Relation.Pocket)
                ),
        ];
        people = Array.ConvertAll(people, it => it with { CredentialHash = "hash", MustChange = !signedIn });
        await Write(
            new RosterPlan([node], people, leader is { } role ? [new RosterOffice(people[0].Id, role, node.Id)] : [])
        );
        var actors = await Get<IOrganisationStore>().Actors([.. people.Select(static it => it.Id)], default);
        return [.. people.Select(it => actors[it.Id])];
    }

    public async Task<Actor> Fresh(Actor actor) => (await Get<IOrganisationStore>().Actor(actor.Member, default))!;

    public Task<ScriptedGathering> Plan(GatheringInfo info, int minutes = 60, params string[] agenda) =>
        ScriptedGathering.PlanAsync(
            Get<IGatheringStore>(),
            Get<IJournal>(),
            info,
            TimeSpan.FromMinutes(minutes),
            Proceedings.None with
            {
                Agenda = [.. agenda.Select(static it => new AgendaItem(it))],
            }
        );

    public GatheringInfo BuildInfo(string time, GatheringType type, RosterNode? node = null, Actor? actor = null) =>
        (
            Scene.BuildInfo(node ?? Branch, opens: Moment(time)) with
            {
                Type = type,
                Summoner = (actor ?? Secretary).Member,
                SummonedAt = Moment(time),
            }
        ).WithOptionsOfKind();

    /// <summary>
    /// Holds a gathering, and leaves the clock at its end. It is signed unless the test says otherwise.
    /// </summary>
    public async Task<string> Hold(
        string time,
        GatheringType type,
        IEnumerable<Actor> came,
        int minutes = 60,
        bool sign = true,
        RosterNode? node = null,
        Actor? actor = null,
        Actor[]? excused = null,
        params string[] agenda
    )
    {
        var (info, chair) = (BuildInfo(time, type, node, actor), actor ?? Secretary);
        var told = await Plan(info, minutes, agenda);
        await told.OpenAsync(Get<IGatheringStore>());
        await told.SubmitAsync(
            info.OpensAt,
            [
                .. came.Select(static it => new Enter(it, "d")),
                .. (excused ?? []).Select(it => new ExcuseMember(chair, it.Member, "出差")),
            ]
        );
        await told.SubmitAsync(info.OpensAt.AddMinutes(minutes), new Close(chair));
        hub.Clock.Advance(info.OpensAt.AddMinutes(minutes) - hub.Clock.GetUtcNow());
        Assert.Null(sign ? await Sign(info.Id, actor: chair) : null);
        return info.Id;
    }

    /// <summary>Amends the minutes where they are signed.</summary>
    public async Task<Refusal?> Sign(
        string gathering,
        string[]? duties = null,
        GatheringType? type = null,
        Actor? actor = null
    )
    {
        var latest = (await Get<MinutesService>().Versions(gathering))[0];
        var meeting = (await Get<GatheringQueries>().Find(gathering))!;
        var seen = await Get<RecordCheck>().SeenAsync(meeting, latest.SignedAt is null ? null : latest);
        return (
            await Get<MinutesService>()
                .Sign(
                    actor ?? Secretary,
                    meeting,
                    new SignMinutes(
                        latest.Version,
                        "",
                        latest.SignedAt is null ? null : "记错了",
                        null,
                        duties,
                        type,
                        Seen: seen
                    )
                )
        ).Refusal;
    }

    public async Task<DutyCell> Cell(string duty, string period, RosterNode? node = null) =>
        (await Get<DutyYears>().Read(Above, Row(node ?? Branch), Period.Parse(period)!.Value.First.Year))!
            .Rows.Where(it => it.Id == duty)
            .SelectMany(static it => it.Cells)
            .Single(it => it.Period == period);

    public async Task<DutyState> State(string duty, string period, RosterNode? node = null) =>
        (await Cell(duty, period, node)).State;

    public async Task<WorkItemView?> Line(Actor officer, WorkItemKind kind)
    {
        await Get<DutyUpdater>().Settle(Branch.Id);
        return (await Get<WorklistService>().Read(officer)).Matters.SingleOrDefault(it => it.Kind == kind);
    }
}
