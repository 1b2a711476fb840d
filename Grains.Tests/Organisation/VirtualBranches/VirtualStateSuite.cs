using Grains.Tests.Support;
using Grains.VirtualBranches;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Organisation;

public sealed class SqliteVirtualStateTests(SqliteGrains hub) : VirtualStateSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresVirtualStateTests(PostgresGrains hub)
    : VirtualStateSuite(hub),
        IClassFixture<PostgresGrains>;

/// <summary>A virtual branch's grain matches the database, even after outside changes.</summary>
public abstract class VirtualStateSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private readonly VirtualWorld _world = new(hub);
    private string _id = "";
    private string _secretary = "";
    private string _applicant = "";

    public async Task InitializeAsync()
    {
        await _world.SetAsync();
        (_secretary, _applicant) = (await _world.MemberAsync(), await _world.MemberAsync());
        _id = await _world.FoundAsync(_secretary, county: _world.Root.Id);
        Assert.Equal("requested", (await _world.JoinAsync(_id, _applicant)).Result);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Settings_are_held_until_another_process_raises_the_version()
    {
        await hub.Database.Execute($"update virtual_branch set open_joining = 1 where node = {_id}");
        Assert.Equal("requested", (await _world.JoinAsync(_id, _applicant)).Result);

        await hub.Database.Execute($"update virtual_branch set version = version + 1 where node = {_id}");
        Assert.Equal("joined", (await _world.JoinAsync(_id, _applicant)).Result);
    }

    [Fact]
    public async Task Applications_that_another_process_took_or_ended_count_at_once()
    {
        var (row, other) = (await _world.RowAsync(_id), await _world.MemberAsync());
        var elsewhere = new Changes().Save(row, row).DropRequest(_id, _applicant).Request(_id, other, hub.Clock.Now());
        Assert.Null(await hub.Services.GetRequiredService<CommandRunner>().Run(elsewhere));

        Assert.Equal(VirtualRefusals.Request, (await _world.AgreeAsync(_id, _secretary, _applicant)).Refusal);
        Assert.Equal("agreed", (await _world.AgreeAsync(_id, _secretary, other)).Result);
        Assert.Equal(VirtualRefusals.Request, (await _world.AgreeAsync(_id, _secretary, other)).Refusal);
    }

    [Fact]
    public async Task A_secretary_whose_office_was_ended_elsewhere_leads_no_more()
    {
        var now = hub.Clock.Now();
        await hub.Database.Execute($"update office set until = {now}, ended_at = {now} where node = {_id}");

        Assert.Equal(VirtualRefusals.LeaderOnly, (await _world.AgreeAsync(_id, _secretary, _applicant)).Refusal);
    }

    [Fact]
    public async Task The_officers_of_a_county_that_the_branch_has_left_supervise_it_no_more()
    {
        var officer = await _world.OfficerAsync();
        var county = await _world.Scene.NodeAsync(kind: NodeKind.Committee);
        Assert.Null(await SubmitAsync(_secretary, new MoveCounty(VirtualWorld.Request(), county.Id, "")));

        Assert.Equal(
            VirtualRefusals.LeaderOnly,
            await SubmitAsync(officer, new SuperviseVirtual(VirtualWorld.Request(), VirtualState.Suspended, "核查"))
        );
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task After_a_broken_commit_an_application_counts_only_if_it_was_stored(bool stored)
    {
        var other = await _world.MemberAsync();
        Action breakCommit = stored ? hub.Commits.BreakAfter : hub.Commits.BreakBefore;
        breakCommit();
        Assert.NotNull((await _world.JoinAsync(_id, other)).Refusal);
        await hub.UpAsync();

        Assert.Equal(
            stored ? null : VirtualRefusals.Request,
            (await _world.AgreeAsync(_id, _secretary, other)).Refusal
        );
    }

    private async Task<Refusal?> SubmitAsync(string actorId, VirtualCommand command) =>
        (await hub.Grains.GetGrain<IVirtualBranchGrain>(_id).Submit(await _world.ActorAsync(actorId), command)).Refusal;
}
