using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Organisation;

public sealed class SqliteRestoringTests(SqliteGrains hub) : RestoringSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresRestoringTests(PostgresGrains hub) : RestoringSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Organisations and enterprises that were ended or founded wrongly are put right.</summary>
public abstract class RestoringSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private readonly TreeFixture _tree = new(hub);

    private static string Request => TreeFixture.Request();

    public Task InitializeAsync() => _tree.SetAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_merged_branch_is_back_with_the_groups_meetings_people_and_posts_that_have_not_moved()
    {
        var branch = await _tree.Scene.NodeAsync(_tree.Root, "一支部");
        var (into, third) = (await FoundAsync("二支部"), await FoundAsync("三支部"));
        var group = await _tree.FoundAsync(branch.Id, "第一小组", NodeKind.Group);
        var (secretary, leaver) = (
            await _tree.Scene.MemberAsync(branch),
            await _tree.Scene.MemberAsync(branch, "李明")
        );
        await _tree.Scene.OfficeAsync(secretary, branch, Role.Secretary);
        await _tree.Scene.OfficeAsync(leaver, branch, Role.Publicity);
        string[] stayers = [secretary.Id, await _tree.MemberAsync(group), await _tree.MemberAsync(into)];
        var meeting = (await _tree.Scene.GatheringAsync(branch)).Info.Id;
        await hub.Database.Execute($"update gathering set state = 'Closed' where id = {meeting}");
        hub.Clock.Advance(TimeSpan.FromHours(1));
        var before = await Task.WhenAll(stayers.Select(ActorAsync));
        await DoAsync(branch.Id, new MergeNode(Request, into));
        var moved = new StandingChange(
            leaver.Id,
            1,
            third,
            Category.Full,
            Relation.Registered,
            hub.Clock.Now(),
            "transfer",
            "",
            ""
        );
        Assert.Null(await Get<CommandRunner>().Run(new Changes().Write(moved)));
        hub.Clock.Advance(TimeSpan.FromHours(1));

        var answer = await RestoreAsync(branch.Id);

        Assert.Equal((null, 1, 1), (answer.Refusal, answer.Nodes, answer.Members));
        foreach (var was in before)
        {
            Assert.True(was.HasRightsOf(await ActorAsync(was.Member)), was.Path);
        }

        Assert.True(await ActorAsync(leaver.Id) is { Offices: [] } gone && gone.Node == third);
        Assert.Equal(
            branch.Path,
            await hub.Database.First<string>($"select node_path from gathering where id = {meeting}")
        );
        Assert.DoesNotContain(branch.Id, await hub.Database.Query<string>(TreeAsItWas.WithPredecessors(into)));
        await DoAsync(branch.Id, new MergeNode(Request, third));
        Assert.Equal(third, (await Get<NodeArchive>().EndOf(branch.Id))!.Successor);
    }

    [Fact]
    public async Task A_dissolution_is_taken_back_from_the_top_down_while_the_name_is_free_and_for_30_days()
    {
        var general = await _tree.FoundAsync(_tree.Root.Id, "党总支", NodeKind.GeneralBranch);
        var branch = await _tree.FoundAsync(general, "一支部");
        Assert.Equal(TreeRefusals.Running, (await RestoreAsync(branch)).Refusal);
        await DoAsync(branch, new DissolveNode(Request, null));
        await DoAsync(general, new DissolveNode(Request, null));

        Assert.Equal(TreeRefusals.RestoreOrder, (await RestoreAsync(branch)).Refusal);
        Assert.Null((await RestoreAsync(general)).Refusal);
        var namesake = await _tree.FoundAsync(general, "一支部");
        Assert.Equal(TreeRefusals.NameTaken, (await RestoreAsync(branch)).Refusal);
        await DoAsync(namesake, new DissolveNode(Request, null));
        Assert.Null((await RestoreAsync(branch)).Refusal);

        Assert.Equal(general, (await _tree.Tree.One(branch))!.Parent);
        hub.Clock.Advance(TimeSpan.FromDays(31));
        Assert.Equal(TreeRefusals.RestoreLate, (await RestoreAsync(namesake)).Refusal);
    }

    [Fact]
    public async Task A_kind_is_corrected_only_to_one_that_fits_what_the_node_has()
    {
        var node = await FoundAsync("研发党总支");
        await _tree.MemberAsync(node);

        Assert.Equal(TreeRefusals.KindUnfit, await CorrectAsync(NodeKind.Alliance));
        Assert.Equal(TreeRefusals.Kind, await CorrectAsync(NodeKind.Group));
        Assert.Null(await CorrectAsync(NodeKind.GeneralBranch));

        Assert.Equal(NodeKind.GeneralBranch, (await _tree.Tree.One(node))!.Kind);
        await _tree.FoundAsync(node, "算法党支部");
        Assert.Equal(TreeRefusals.KindUnfit, await CorrectAsync(NodeKind.Branch));

        Task<Refusal?> CorrectAsync(NodeKind kind) =>
            Confirming.EditAsync(async was =>
                (await Get<NodeKinds>().Correct(_tree.Officer, node, new(Request, kind, was))).Refusal
            );
    }

    [Fact]
    public async Task A_closed_enterprise_is_reopened_with_its_declared_people_once_its_cover_runs()
    {
        var (id, node, registry) = (Scene.Id("e-")[..24], await FoundAsync("街道支部"), Get<EnterpriseRegistry>());
        await DoAsync("", new RegisterEnterprise(Request, id, "星火科技", "", "", 30, node));
        await DoAsync(id, new DeclareMember(Request, "王芳", Category.Full, ""));
        var before = await registry.One(id);
        await DoAsync(id, new EndEnterprise(Request, null, null));
        await DoAsync(node, new DissolveNode(Request, null));

        Assert.Equal(EnterpriseRefusals.CoverEnded, await ReopenAsync());
        Assert.Null((await RestoreAsync(node)).Refusal);
        Assert.Null(await ReopenAsync());

        Assert.Equal(before, await registry.One(id));
        Assert.Equal(EnterpriseRefusals.Running, await ReopenAsync());

        async Task<Refusal?> ReopenAsync() =>
            (await Get<EnterpriseReopening>().Reopen(_tree.Officer, id, new(Request))).Refusal;
    }

    private T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    private Task<string> FoundAsync(string name) => _tree.FoundAsync(_tree.Root.Id, name);

    private async Task<Actor> ActorAsync(string member) => (await _tree.Store.Actor(member, default))!;

    private async Task DoAsync(string on, object command) =>
        Assert.Null((await _tree.DoAsync(new Asked(on, command))).Refusal);

    private Task<OrganisationAnswer> RestoreAsync(string node) =>
        Get<NodeRestoring>().Restore(_tree.Officer, node, new(Request, "并错了"));
}
