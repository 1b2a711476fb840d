using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Tests.Organisation;

/// <summary>A command of the tree or of the registry, and the node or enterprise that it is about.</summary>
/// <param name="Actor">Null: the officer of the scene.</param>
internal sealed record Asked(string On, object Command, Actor? Actor = null)
{
    /// <summary>Its name in one word: <c>found</c>, <c>move</c> ….</summary>
    public string Verb =>
        Command
            .GetType()
            .Name.Replace("Node", "", StringComparison.Ordinal)
            .Replace("Set", "", StringComparison.Ordinal)
            .ToLowerInvariant();
}

/// <summary>
/// An organisation of its own below a root of its own, its officer, and short ways to change and read it.
/// </summary>
internal sealed class TreeFixture(GrainsOverStorage hub)
{
    private static int _requests;

    public Scene Scene { get; } = new(hub.Database);

    public TreePast Past => hub.Services.GetRequiredService<TreePast>();

    public TreeQueries Tree => hub.Services.GetRequiredService<TreeQueries>();

    public IOrganisationStore Store => hub.Services.GetRequiredService<IOrganisationStore>();

    public RosterNode Root { get; private set; } = null!;

    /// <summary>Organisation officer of the root.</summary>
    public Actor Officer { get; private set; } = null!;

    public async Task<TreeFixture> SetAsync()
    {
        Root = await Scene.NodeAsync(null, "集团党委", NodeKind.Committee);
        var officer = await Scene.MemberAsync(Root, "组织委员");
        await Scene.OfficeAsync(officer, Root, Role.Organisation);
        Officer = (await Store.Actor(officer.Id, Scene.None))!;
        return this;
    }

    public static string Request() => $"r-{Interlocked.Increment(ref _requests)}";

    /// <summary>Sends until the answer is certain, as a client does.</summary>
    public async Task<OrganisationAnswer> DoAsync(Asked request)
    {
        var journal = hub.Services.GetRequiredService<IJournal>();
        while (true)
        {
            var answer = await SendAsync(request);
            if (
                answer.Refusal != CommonRefusals.Uncertain
                && answer.Refusal != CommonRefusals.Unavailable
                && answer.Refusal != CommonRefusals.Overtaken
            )
            {
                return answer;
            }

            SpinWait.SpinUntil(() => journal.IsUp);
        }
    }

    public Task<OrganisationAnswer> SendAsync(Asked request)
    {
        var (actor, on, tree, enterprises) = (
            request.Actor ?? Officer,
            request.On,
            hub.Services.GetRequiredService<TreeService>(),
            hub.Services.GetRequiredService<EnterpriseService>()
        );
        return request.Command switch
        {
            FoundNode { Enterprise: not null } c => enterprises.Found(actor, c),
            FoundNode c => tree.Found(actor, c),
            RenameNode c => Confirming.EditAsync(
                was => tree.Rename(actor, on, c with { Was = was }),
                static it => it.Refusal
            ),
            MoveNode c => tree.Move(actor, on, c),
            MergeNode c => tree.Merge(actor, on, c),
            DissolveNode c => tree.Dissolve(actor, on, c),
            SetSector c => Confirming.EditAsync(
                was => tree.Sector(actor, on, c with { Was = was }),
                static it => it.Refusal
            ),
            RegisterEnterprise c => enterprises.Register(actor, c),
            AmendEnterprise c => Confirming.EditAsync(
                was => enterprises.Amend(actor, on, c with { Was = was }),
                static it => it.Refusal
            ),
            CoverEnterprise c => enterprises.Cover(actor, on, c),
            DeclareMember c => enterprises.Declare(actor, on, c),
            GrantSeat c => enterprises.Seat(actor, on, c),
            EndSeat c => enterprises.EndSeat(actor, on, c),
            EndEnterprise c => enterprises.End(actor, on, c),
            _ => throw new InvalidOperationException(),
        };
    }

    public async Task<string> FoundAsync(string parent, string name, NodeKind kind = NodeKind.Branch)
    {
        var answer = await DoAsync(new Asked("", new FoundNode(Request(), kind, name, parent)));
        Assert.Null(answer.Refusal);
        return answer.Id;
    }

    public async Task<string> MemberAsync(string node, string name = "王芳", Category category = Category.Full)
    {
        var member = Scene.Person(node, name, category);
        await Scene.WriteAsync(RosterPlan.Empty with { Members = [member] });
        return member.Id;
    }

    public async Task RefuseAsync(Refusal rule, Asked request) =>
        Assert.Equal(rule, (await SendAsync(request)).Refusal);

    /// <summary>Names from the root to where the member belonged at that moment.</summary>
    public async Task<string> PlaceAsync(string member, DateTimeOffset at) =>
        string.Join('/', (await Past.PlaceOf(member, at)).Select(static n => n.Name));

    public Task<T?> ScalarAsync<T>(string sql, object? parameters = null) => Scene.ScalarAsync<T>(sql, parameters);
}
