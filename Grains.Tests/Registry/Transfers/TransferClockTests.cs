using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Modules.Study;
using Platform.Core;

namespace Grains.Tests.Registry;

public sealed class SqliteTransferClockTests(SqliteGrains hub) : TransferClockSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresTransferClockTests(PostgresGrains hub)
    : TransferClockSuite(hub),
        IClassFixture<PostgresGrains>;

/// <summary>Clocks of transfers, and their filings, with time moved ahead.</summary>
public abstract class TransferClockSuite(GrainsOverStorage hub)
{
    [Fact]
    public async Task Somebody_with_a_post_at_each_step_of_a_transfer_agrees_once()
    {
        var town = await Town.BuildAsync(hub);
        await hub.Database.Execute($"update office set member = {town.FromOfficer} where node = {town.To.Id}");
        await hub.Database.Execute(
            $"insert into office (member, node, role, since) values ({town.FromOfficer}, {town.East.Id}, 'Deputy', 0)"
        );
        var id = await town.BringAsync(await town.MemberAsync(), TransferState.SourceBranchOk);

        Assert.Equal(
            "transfer.second-officer",
            (await town.AdvanceAsync(id, town.FromOfficer, TransferState.SourceBranchOk))?.Rule
        );
        Town.Ok(await town.AdvanceAsync(id, town.EastOfficer, TransferState.SourceBranchOk));

        // The other branch has nobody else, so its committee decides.
        Assert.NotNull(await town.AdvanceAsync(id, town.FromOfficer, TransferState.TargetCommitteeReceived));
        Town.Ok(await town.AdvanceAsync(id, town.WestOfficer, TransferState.TargetCommitteeReceived));
        Assert.NotNull((await town.CaseAsync(id)).AcceptedAt);
    }

    [Fact]
    public async Task A_step_is_reminded_then_goes_one_level_up_which_may_act_then()
    {
        var town = await Town.BuildAsync(hub);
        var id = await town.BringAsync(await town.MemberAsync(), TransferState.Submitted);
        await town.TickAsync(id);
        Assert.Equal((false, null), ((await town.CaseAsync(id)).Reminded, (await town.CaseAsync(id)).Above));

        await PassAsync(town, id);
        Assert.True((await town.CaseAsync(id)).Reminded);
        Assert.Equal("transfer.hands", (await town.AdvanceAsync(id, town.EastOfficer, TransferState.Submitted))?.Rule);
        await PassAsync(town, id);
        Assert.Equal(town.East.Id, (await town.CaseAsync(id)).Above);
        await PassAsync(town, id);
        Assert.Equal(town.Root.Id, (await town.CaseAsync(id)).Above);
        await PassAsync(town, id);
        Assert.Null((await town.CaseAsync(id)).AlarmAt);
        Town.Ok(await town.AdvanceAsync(id, town.RootOfficer, TransferState.Submitted));
        Assert.Equal(
            (TransferState.SourceBranchOk, null, false),
            ((await town.CaseAsync(id)).State, (await town.CaseAsync(id)).Above, (await town.CaseAsync(id)).Reminded)
        );
    }

    [Theory]
    [InlineData(TransferState.Submitted)]
    [InlineData(TransferState.SourceBranchOk)]
    [InlineData(TransferState.TargetCommitteeReceived)]
    public async Task After_ninety_days_a_case_returns_to_its_source(TransferState state)
    {
        var town = await Town.BuildAsync(hub);
        var member = await town.MemberAsync();
        var id = await town.BringAsync(member, state);
        hub.Clock.Advance(TimeSpan.FromDays(TransferLimits.ExpiryDays + 1));
        await town.TickAsync(id);
        Assert.Equal(TransferState.Expired, (await town.CaseAsync(id)).State);
        Assert.Equal([town.From.Id], await town.HomesAsync(member));
        Assert.Equal("transfer.closed", (await town.AdvanceAsync(id, town.ToOfficer, state))?.Rule);
        await town.BringAsync(member, TransferState.TargetBranchAccepted);
        Assert.Equal([town.To.Id], await town.HomesAsync(member));
    }

    [Fact]
    public async Task A_case_runs_to_the_end_of_its_ninetieth_day_and_not_until_the_next_tick()
    {
        var town = await Town.BuildAsync(hub);
        var id = await town.BringAsync(await town.MemberAsync(), TransferState.TargetCommitteeReceived);
        var it = await town.CaseAsync(id);
        var midnight = HubCalendar.Usual.At(
            HubCalendar.Usual.DateOf(it.IssuedAt!.Value).AddDays(91),
            TimeOnly.MinValue
        );
        Assert.Equal(midnight.AddMilliseconds(-1), it.ExpiresAt);

        hub.Clock.Advance(midnight - hub.Clock.Now());
        Assert.Equal("transfer.closed", (await town.AdvanceAsync(id, town.ToOfficer, it.State))?.Rule);
    }

    [Fact]
    public async Task A_holiday_entered_later_moves_the_deadline_of_a_step()
    {
        var town = await Town.BuildAsync(hub);
        var id = await town.BringAsync(await town.MemberAsync(), TransferState.Submitted);
        var deadline = (await town.CaseAsync(id)).Deadline!.Value;
        var days = KnownCalendar.With(HubCalendar.Usual.DateOf(deadline).AddDays(-1));

        await ActivatorUtilities.CreateInstance<TransferService>(hub.Services, days).RecountDeadlines();

        Assert.Equal(days.Later(deadline, Limit.WorkingDays(1)), (await town.CaseAsync(id)).Deadline);
    }

    [Fact]
    public async Task Expiry_and_acceptance_in_the_same_moment_leave_one_home()
    {
        var town = await Town.BuildAsync(hub);
        for (var round = 0; round < 5; round++)
        {
            var member = await town.MemberAsync();
            var id = await town.BringAsync(member, TransferState.TargetCommitteeReceived);
            hub.Clock.Advance(TimeSpan.FromDays(TransferLimits.ExpiryDays + 1));
            var accept = town.AdvanceAsync(id, town.ToOfficer, TransferState.TargetCommitteeReceived);
            await Task.WhenAll(accept, town.Transfers.Tick(id));
            var accepted = await accept is null;
            Assert.Equal([accepted ? town.To.Id : town.From.Id], await town.HomesAsync(member));
        }
    }

    [Fact]
    public async Task A_filing_comes_to_both_superiors_and_each_receipts_once_however_often_it_is_sent()
    {
        var town = await Town.BuildAsync(hub);
        var id = await town.BringAsync(await town.MemberAsync(), TransferState.TargetBranchAccepted);
        hub.Filings.Away(1);
        await town.TickAsync(id);
        Assert.Equal(TransferState.TargetBranchAccepted, (await town.CaseAsync(id)).State);
        Assert.Single(await town.Queries.Filings(id), static filing => filing.Receipt is not null);

        // It comes there and the answer is lost: sent again, it is the same filing.
        hub.Filings.LoseReceipts(1);
        hub.Clock.Advance(TimeSpan.FromMinutes(5));
        await town.TickAsync(id);
        Assert.Equal(TransferState.TargetBranchAccepted, (await town.CaseAsync(id)).State);
        hub.Clock.Advance(TimeSpan.FromMinutes(5));
        await town.TickAsync(id);
        Assert.Equal(TransferState.Filed, (await town.CaseAsync(id)).State);
        var filings = await town.Queries.Filings(id);
        Assert.Equal([town.East.Id, town.West.Id], filings.OrderBy(static f => f.To).Select(static f => f.Addressee));
        Assert.Equal(2, filings.Select(static f => f.Receipt).Distinct().Count());
        Assert.Equal(
            2,
            await town.ScalarAsync<long>(
                "select count(*) from filing_inbox where id in (select id from filing where matter = @id)",
                new { id }
            )
        );

        await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => town.Transfers.Tick(id)));
        Assert.Equal(filings, await town.Queries.Filings(id));

        // Either superior finds it on its page: where from, where to and as what, without a name.
        var received = hub.Services.GetRequiredService<ReceivedQueries>();
        foreach (var (node, come, left) in new[] { (town.East.Id, 0L, 1L), (town.West.Id, 1L, 0L) })
        {
            var page = await received.Get([node], hub.Clock.Now());
            Assert.Equal(
                (town.From.Name, town.To.Name, Category.Full),
                Assert.Single(page.Transfers) is var one ? (one.From, one.To, one.Category!.Value) : default
            );
            Assert.Equal((come, left), Assert.Single(page.Sums) is var sum ? (sum.In, sum.Out) : default);
        }

        // A whole unit has no category. The page must also open when it is the first row.
        var unit = id + "-unit";
        await hub.Database.Execute(
            $"""
            insert into transfer (id, kind, member_name, source_name, target_name, reason, note, opened_at, members, state, version, since, reminded)
            select {unit}, kind, member_name, source_name, target_name, reason, note, opened_at, members, state, version, since, reminded from transfer where id = {id}
            """
        );
        await hub.Database.Execute(
            $"insert into filing (id, matter, sent_to, addressee, body, queued_at, attempts) values ({unit}, {unit}, 'Source', {town.East.Id}, '', 0, 1)"
        );
        await hub.Database.Execute(
            $"insert into filing_inbox (id, addressee, body, receipt, at) values ({unit}, {town.East.Id}, '', '', {hub.Clock.Now().AddMinutes(1)})"
        );
        Assert.Equal(
            [null, Category.Full],
            (await received.Get([town.East.Id], hub.Clock.Now())).Transfers.Select(static it => it.Category)
        );
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_receipt_whose_writing_down_breaks_is_asked_for_again(bool after)
    {
        var town = await Town.BuildAsync(hub);
        var id = await town.BringAsync(await town.MemberAsync(), TransferState.TargetBranchAccepted);
        if (after)
        {
            hub.Commits.BreakAfter();
        }
        else
        {
            hub.Commits.BreakBefore();
        }

        await town.TickAsync(id);
        await town.BackAsync();
        hub.Clock.Advance(TimeSpan.FromHours(2));
        await town.TickAsync(id);
        Assert.Equal(TransferState.Filed, (await town.CaseAsync(id)).State);
        Assert.Equal(
            2,
            await town.ScalarAsync<long>(
                "select count(*) from filing_inbox where id in (select id from filing where matter = @id)",
                new { id }
            )
        );
    }

    [Fact]
    public async Task Under_one_superior_the_second_receipt_is_the_centres()
    {
        var town = await Town.BuildAsync(hub);
        var near = await town.Scene.NodeAsync(town.East, "三支部");
        var officer = await town.OfficerAsync(near);
        var id = Town.NewId();
        Town.Ok(await town.BeginAsync(id, await town.MemberAsync(), near));
        Town.Ok(await town.AdvanceAsync(id, town.FromOfficer, TransferState.Submitted));
        Town.Ok(await town.AdvanceAsync(id, town.EastOfficer, TransferState.SourceBranchOk));
        Town.Ok(await town.AdvanceAsync(id, officer, TransferState.TargetCommitteeReceived));
        Assert.Equal(
            [town.East.Id, town.Root.Id],
            (await town.Queries.Filings(id)).OrderBy(static f => f.To).Select(static f => f.Addressee)
        );
    }

    // To the next alarm of the case.
    private async Task PassAsync(Town town, string id)
    {
        hub.Clock.Advance((await town.CaseAsync(id)).AlarmAt!.Value - hub.Clock.GetUtcNow() + TimeSpan.FromSeconds(1));
        await town.TickAsync(id);
    }
}
