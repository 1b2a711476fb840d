using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Browser;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>A hub in which requests are played. It has a plain member, her branch's secretary and the top secretary.</summary>
public abstract class FlowHub : IAsyncLifetime
{
    private readonly Dictionary<string, HubCaller> _callers = [];

    public HubServer Server { get; private set; } = null!;

    public abstract string Name { get; }

    /// <summary>Ids by <c>member</c>, <c>officer</c> and <c>top</c>. In a hub of one branch, the last two are one person.</summary>
    public Dictionary<string, string> People { get; } = [];

    public HubDatabase Database => Server.Services.GetRequiredService<HubDatabase>();

    public async Task InitializeAsync()
    {
        (Server, People["member"]) = await StartAsync();
        Server.Services.GetRequiredService<IOptions<RoomOptions>>().Value.MemberRate = 0;
        var member = await ActorAsync(People["member"]);
        People["officer"] = await SecretaryAsync(member.Branch.Id);
        People["top"] = await SecretaryAsync(NodePaths.Upwards(member.Path)[^1]);

        async Task<string> SecretaryAsync(string node) =>
            (
                await Database.First<string>(
                    $"select member from office where node = {node} and role = 'Secretary' and ended_at is null"
                )
            )!;
    }

    public async Task DisposeAsync()
    {
        _callers.Values.ToList().ForEach(static it => it.Dispose());
        await Server.DisposeAsync();
    }

    public async Task<Actor> ActorAsync(string member) =>
        (await Server.Services.GetRequiredService<IOrganisationStore>().Actor(member, default))!;

    public async Task<HubCaller> CallerAsync(string member)
    {
        if (!_callers.TryGetValue(member, out var caller))
        {
            await Database.Execute(
                $"""
                insert into credential (member, hash, must_change, failures) values ({member}, {InitialCode.Hash(
                    Person.Password
                )}, 0, 0)
                on conflict (member) do update set hash = excluded.hash, must_change = 0
                """
            );
            caller = _callers[member] = Server.Anonymous();
            var number = await Database.First<string>($"select number from member where id = {member}");
            (await caller.SignInAsync(number!, Person.Password)).Expect(System.Net.HttpStatusCode.OK);
        }

        return caller;
    }

    /// <summary>After the clock has been moved past the end of the sessions.</summary>
    public void SignOut() => _callers.Clear();

    protected abstract Task<(HubServer Hub, string Member)> StartAsync();

    private protected static async Task<HubServer> ImportAsync(
        RosterNode[] nodes,
        Person[] people,
        RosterOffice[] posts
    )
    {
        var hub = await SceneHub.StartAsync(empty: true);
        await hub
            .Services.GetRequiredService<RosterWriter>()
            .ImportAsync(new RosterPlan(nodes, [.. people.Select(Tenant.RowOf)], posts));
        return hub;
    }

    private protected static Person[] Members(string node, string key, int first, int count) =>
        [
            .. Enumerable
                .Range(first, count)
                .Select(it => new Person($"{key}{it - first}", it, node, Category.Full, Relation.Registered)),
        ];
}

/// <summary>One branch whose secretary is its only officer.</summary>
public sealed class OneBranchHub : FlowHub
{
    public override string Name => "one-branch";

    protected override async Task<(HubServer, string)> StartAsync() =>
        (
            await ImportAsync(
                [new("b-one", null, NodeKind.Branch, "一车间党支部", "/b-one/")],
                Members("b-one", "one", 1, 5),
                [new("m-one0", Role.Secretary, "b-one")]
            ),
            "m-one1"
        );
}

/// <summary>A committee and two branches, each with a single officer.</summary>
public sealed class SingleOfficerHub : FlowHub
{
    public override string Name => "single-officer";

    protected override async Task<(HubServer, string)> StartAsync() =>
        (
            await ImportAsync(
                [
                    new("b-root", null, NodeKind.Committee, "集团党委", "/b-root/"),
                    new("b-one", "b-root", NodeKind.Branch, "一车间党支部", "/b-root/b-one/"),
                    new("b-two", "b-root", NodeKind.Branch, "二车间党支部", "/b-root/b-two/"),
                ],
                [
                    .. Members("b-root", "root", 1, 3),
                    .. Members("b-one", "one", 11, 5),
                    .. Members("b-two", "two", 21, 3),
                ],
                [
                    new("m-root0", Role.Secretary, "b-root"),
                    new("m-one0", Role.Secretary, "b-one"),
                    new("m-two0", Role.Secretary, "b-two"),
                ]
            ),
            "m-one1"
        );
}

public sealed class DemoFlowHub : FlowHub
{
    public override string Name => "demo";

    protected override async Task<(HubServer, string)> StartAsync()
    {
        var hub = new HubServer { Restore = DemoData.CopyAsync };
        await hub.InitializeAsync();
        var member = await hub
            .Services.GetRequiredService<HubDatabase>()
            .First<string>(
                $"""
                select m.id from member m join node n on n.id = m.node
                where n.kind = 'Branch' and m.category = 'Full' and m.relation = 'Registered'
                    and not exists (select 1 from office o where o.member = m.id)
                    and exists (select 1 from office o join dues_month d on d.member = o.member where o.node = n.id and o.role = 'Secretary')
                                        and exists (select 1 from dues_month d where d.member = m.id)
                    and not exists (select 1 from gathering g where g.node = n.id and g.state in ('Planned', 'Open'))
                order by m.number desc limit 1
                """
            );
        return (hub, member!);
    }
}
