using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Registry;

public sealed class SqliteUnitTests(SqliteGrains hub) : UnitSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresUnitTests(PostgresGrains hub) : UnitSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>A whole branch moves as one case: all or none.</summary>
public abstract class UnitSuite(GrainsOverStorage hub)
{
    [Fact]
    public async Task A_whole_unit_moves_in_one_step_with_the_standing_of_each()
    {
        var town = await Town.BuildAsync(hub);
        var (full, letter, probationary) = (
            await town.MemberAsync(),
            await town.MemberAsync(relation: Relation.Pocket),
            await town.MemberAsync(category: Category.Probationary)
        );
        var id = Town.NewId();
        Assert.Equal(
            "transfer.hands",
            (
                await town.Transfers.BeginUnit(
                    await town.ActorAsync(town.FromOfficer),
                    new(town.Request(), id, town.From.Id, town.To.Id, "")
                )
            )?.Rule
        );
        Assert.Equal(
            "request.not-found",
            (
                await town.Transfers.BeginUnit(
                    await town.ActorAsync(town.WestOfficer),
                    new(town.Request(), id, town.From.Id, town.To.Id, "")
                )
            )?.Rule
        );
        Town.Ok(
            await town.Transfers.BeginUnit(
                await town.ActorAsync(town.EastOfficer),
                new(town.Request(), id, town.From.Id, town.To.Id, "拆分")
            )
        );
        Assert.Equal("transfer.running", (await town.BeginAsync(Town.NewId(), full, town.To))?.Rule);

        Town.Ok(await town.AdvanceAsync(id, town.ToOfficer, TransferState.TargetCommitteeReceived));
        foreach (
            var (member, relation) in new[]
            {
                (full, Relation.Registered),
                (letter, Relation.Pocket),
                (probationary, Relation.Registered),
                (town.FromOfficer, Relation.Registered),
            }
        )
        {
            Assert.Equal([town.To.Id], await town.HomesAsync(member));
            Assert.Equal(relation, (await town.ActorAsync(member)).Relation);
        }

        Assert.Equal(Category.Probationary, (await town.ActorAsync(probationary)).Category);
        Assert.Equal(
            0,
            await town.ScalarAsync<long>("select count(*) from member where node = @Id", new { town.From.Id })
        );
        Assert.Equal(2, await town.ScalarAsync<long>("select count(*) from filing where matter = @id", new { id }));
    }

    [Fact]
    public async Task Who_opened_a_unit_from_above_its_committee_withdraws_it_as_the_committee_may_and_nobody_else_above()
    {
        var town = await Town.BuildAsync(hub);
        var deputy = await town.OfficerAsync(town.Root, Role.Deputy);
        async Task<string> OpenAsync()
        {
            var opened = Town.NewId();
            Town.Ok(
                await town.Transfers.BeginUnit(
                    await town.ActorAsync(town.RootOfficer),
                    new(town.Request(), opened, town.From.Id, town.To.Id, "")
                )
            );
            return opened;
        }

        async Task<string?> WithdrawAsync(string unit, string actorId) =>
            (await town.Transfers.Do(await town.ActorAsync(actorId), unit, new WithdrawTransfer(town.Request())))?.Rule;

        var id = await OpenAsync();
        foreach (var other in new[] { deputy, town.WestOfficer, town.FromOfficer, town.ToOfficer })
        {
            Assert.Equal("transfer.owner", await WithdrawAsync(id, other));
        }

        Assert.Null(await WithdrawAsync(id, town.RootOfficer));
        Assert.Null(await WithdrawAsync(id, town.RootOfficer));
        Assert.Equal(TransferState.Withdrawn, (await town.CaseAsync(id)).State);
        id = await OpenAsync();
        Assert.Null(await WithdrawAsync(id, town.EastOfficer));

        // The office is what it took: without it the case is the committee's alone.
        id = await OpenAsync();
        var resign = new EndOffice(town.Request(), town.RootOfficer, Role.Secretary, "");
        Assert.Null(
            await hub
                .Services.GetRequiredService<OfficeService>()
                .End(await town.ActorAsync(town.RootOfficer), town.Root.Id, resign)
        );
        Assert.Equal("transfer.owner", await WithdrawAsync(id, town.RootOfficer));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_crash_in_the_middle_of_a_whole_unit_moves_all_or_none(bool after)
    {
        var town = await Town.BuildAsync(hub);
        for (var member = 0; member < 30; member++)
        {
            await town.MemberAsync();
        }

        var id = Town.NewId();
        Town.Ok(
            await town.Transfers.BeginUnit(
                await town.ActorAsync(town.EastOfficer),
                new(town.Request(), id, town.From.Id, town.To.Id, "")
            )
        );
        if (after)
        {
            hub.Commits.BreakAfter();
        }
        else
        {
            hub.Commits.BreakBefore();
        }

        Assert.NotNull(
            await town.AdvanceAsync(id, town.ToOfficer, TransferState.TargetCommitteeReceived, request: $"unit-{after}")
        );
        Assert.Equal(
            after ? 0 : 31,
            await town.ScalarAsync<long>("select count(*) from member where node = @Id", new { town.From.Id })
        );
        await town.BackAsync();
        Town.Ok(
            await town.AdvanceAsync(id, town.ToOfficer, TransferState.TargetCommitteeReceived, request: $"unit-{after}")
        );
        Assert.Equal(
            32,
            await town.ScalarAsync<long>("select count(*) from member where node = @Id", new { town.To.Id })
        );
        Assert.Equal(
            32,
            await town.ScalarAsync<long>(
                "select count(*) from membership where node = @Id and kind = 'Home' and until is null",
                new { town.To.Id }
            )
        );
    }

    [Fact]
    public async Task A_unit_with_somebody_on_the_way_already_is_refused_whole()
    {
        var town = await Town.BuildAsync(hub);
        await town.BringAsync(await town.MemberAsync(), TransferState.Submitted);
        var answer = await town.Transfers.BeginUnit(
            await town.ActorAsync(town.EastOfficer),
            new(town.Request(), Town.NewId(), town.From.Id, town.To.Id, "")
        );
        Assert.Equal("transfer.running", answer?.Rule);
    }
}
