using Grains.Tests.Study;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Admin;
using Modules.Cases;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Cases;

public sealed class SqliteCaseTests(SqliteGrains hub) : CaseSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresCaseTests(PostgresGrains hub) : CaseSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>
/// The engine of cases, and appeals on it. The tree is /集团/机关/人事, and each test begins on Wednesday 30 September 2026
/// at 09:10.
/// </summary>
public abstract partial class CaseSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private static readonly HubCalendar Calendar = new();
    private static readonly WrittenAnswer Written = new(
        null,
        "已核实",
        "同意办理",
        "《办事指南》第 3 条",
        "到窗口领取"
    );
    private RosterNode _root = null!,
        _committee = null!,
        _branch = null!;
    private Actor _member = null!,
        _secretary = null!,
        _deputy = null!,
        _above = null!,
        _inspector = null!,
        _top = null!,
        _topDeputy = null!;
    private CaseService _cases = null!;
    private CaseLists _desk = null!;
    private CaseClock _clock = null!;

    private static string NewId => StudyFixture.Request();
    private DateTimeOffset Now => hub.Clock.Now();

    public async Task InitializeAsync()
    {
        MoveTo(9, 30, 9, 10);
        _root = Node(null, "集团", NodeKind.Committee);
        _committee = Node(_root, "机关", NodeKind.Committee);
        _branch = Node(_committee, "人事", NodeKind.Branch);
        await WriteAsync(RosterPlan.Empty with { Nodes = [_root, _committee, _branch] });
        var people = await PeopleAsync(
            ("王小明", _branch, null),
            ("李书记", _branch, Role.Secretary),
            ("周副书记", _branch, Role.Deputy),
            ("赵书记", _committee, Role.Secretary),
            ("钱纪检", _committee, Role.Discipline),
            ("孙书记", _root, Role.Secretary),
            ("吴副书记", _root, Role.Deputy)
        );
        (_member, _secretary, _deputy, _above, _inspector, _top, _topDeputy) = (
            people[0],
            people[1],
            people[2],
            people[3],
            people[4],
            people[5],
            people[6]
        );
        Start(Get<WorkingDays>());
    }

    public Task DisposeAsync() => Task.CompletedTask;

    /// <summary>The engine as a hub with this calendar starts it, with a kind that adds nothing.</summary>
    private void Start(WorkingDays days)
    {
        var store = new CaseStore(
            hub.Database,
            [new PlainKind(), .. Get<IEnumerable<ICaseKind>>().Where(static it => it.Kind != CaseKind.Service)],
            days
        );
        _cases = ActivatorUtilities.CreateInstance<CaseService>(hub.Services, store);
        _desk = ActivatorUtilities.CreateInstance<CaseLists>(hub.Services, store);
        var recount = ActivatorUtilities.CreateInstance<CaseRecount>(hub.Services, store, days);
        _clock = ActivatorUtilities.CreateInstance<CaseClock>(hub.Services, store, recount);
    }

    private T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    private static DateTimeOffset EndOf(int month, int day) =>
        Calendar.At(new DateOnly(2026, month, day).AddDays(1), TimeOnly.MinValue);

    private void MoveTo(int month, int day, int hour = 10, int minute = 0) =>
        hub.Clock.Advance(Calendar.At(new DateOnly(2026, month, day), new TimeOnly(hour, minute)) - Now);

    private Task WakeAsync(int month, int day, int hour = 0, int minute = 1)
    {
        MoveTo(month, day, hour, minute);
        return _clock.CatchUp();
    }

    private static RosterNode Node(RosterNode? parent, string name, NodeKind kind)
    {
        var id = Scene.Id("b-");
        return new RosterNode(id, parent?.Id, kind, name, $"{parent?.Path ?? "/"}{id}/");
    }

    private Task WriteAsync(RosterPlan plan) => new RosterWriter(hub.Database, hub.Clock).ImportAsync(plan);

    private async Task<Actor[]> PeopleAsync(params (string Name, RosterNode Node, Role? Role)[] people)
    {
        var members = Array.ConvertAll(people, static it => Scene.Person(it.Node.Id, it.Name));
        await WriteAsync(
            RosterPlan.Empty with
            {
                Members = members,
                Offices =
                [
                    .. people
                        .Zip(members)
                        .Where(static it => it.First.Role is not null)
                        .Select(static it => new RosterOffice(it.Second.Id, it.First.Role!.Value, it.First.Node.Id)),
                ],
            }
        );
        var actors = await Get<IOrganisationStore>().Actors([.. members.Select(static it => it.Id)], default);
        return Array.ConvertAll(members, it => actors[it.Id]);
    }

    private async Task<Actor> AnewAsync(Actor person) =>
        (await Get<IOrganisationStore>().Actor(person.Member, default))!;

    private async Task EndOfficeAsync(Actor actor, Actor holder) =>
        Assert.Null(
            await Get<OfficeService>()
                .End(
                    actor,
                    holder.Offices[0].Node,
                    new EndOffice(NewId, holder.Member, holder.Offices[0].Role, "工作需要")
                )
        );

    private NewCase Filing(Actor? actor = null, RosterNode? at = null, string text = "想办装修许可") =>
        new(CaseKind.Service, (at ?? _branch).Id, Limit.WorkingDays(3), "装修", text, CaseParty.From(actor ?? _member));

    private Task<CommandOutcome> TryFileAsync(NewCase filing, Actor? actor = null, string? request = null) =>
        Get<CommandRunner>()
            .RunFor((actor ?? _member).Member, request ?? NewId, "file", now =>
                _cases.File(CaseCaller.From(actor ?? _member), filing, now)
            );

    private async Task<string> FileAsync(NewCase? filing = null, Actor? actor = null) =>
        IdOf(await TryFileAsync(filing ?? Filing(actor), actor));

    private static string IdOf(CommandOutcome outcome)
    {
        Assert.Null(outcome.Refusal);
        return outcome.Result;
    }

    private Task<Refusal?> TryAsync(
        Actor actor,
        string id,
        CaseStep step,
        string? text = null,
        string? readers = Readers.All,
        WrittenAnswer? answer = null
    ) =>
        _cases.Take(
            CaseCaller.From(actor),
            id,
            new TakeCaseStep(NewId, step, text, readers, "街道办", answer ?? Written)
        );

    private async Task TakeAsync(
        Actor actor,
        string id,
        CaseStep step,
        string? text = null,
        string readers = Readers.All
    ) => Assert.Null(await TryAsync(actor, id, step, text, readers));

    private async Task AnswerAsync(Actor actor, string id, string? outcome = null)
    {
        if ((await ViewAsync(id, actor)).Summary.State == CaseState.Filed)
        {
            await TakeAsync(actor, id, CaseStep.Accept);
        }

        Assert.Null(await TryAsync(actor, id, CaseStep.Answer, answer: Written with { Outcome = outcome }));
    }

    private async Task<CaseView> ViewAsync(string id, Actor? actor = null) =>
        CaseView.From((await _cases.Open(CaseCaller.From(actor ?? _member), id))!);

    private async Task<bool> SeesAsync(Actor person, string id)
    {
        var now = await AnewAsync(person);
        var opens = await _cases.Open(CaseCaller.From(now), id) is { AtDesk: true };
        Assert.Equal(
            opens,
            (await _desk.List(now, false, null))
                .Items.Concat((await _desk.List(now, true, null)).Items)
                .Any(it => it.Id == id)
        );
        return opens;
    }

    private Task<IReadOnlyList<AuditEntry>> AuditAsync(Actor reader, RosterNode of, string kind = "case") =>
        Get<AuditQueries>().OfSubtreeAsync(reader, of.Path, kind, null, null, null, default);

    private sealed class PlainKind : ICaseKind
    {
        public CaseKind Kind => CaseKind.Service;

        public CaseTerms Terms { get; } = new(Rights.CommitteeRoles);
    }
}
