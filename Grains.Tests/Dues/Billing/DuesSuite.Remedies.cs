using Grains.Tests.Registry;
using Modules.Dues;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;
using static Testing.DuesFixture;

namespace Grains.Tests.Dues;

/// <summary>Mistakes about money are put right by counter-entries.</summary>
public abstract partial class DuesSuite
{
    [Fact]
    public async Task An_opening_balance_is_corrected_by_a_signed_difference_that_is_no_income()
    {
        var entry = await MakeAsync(Committee, Opening(5_000_00));
        Assert.Equal(FundsRefusals.Twice, (await MakeAsync(Committee, Opening(6_000_00))).Refusal);
        Assert.Equal(0, (await _scene.BalancesAsync()).Get(Committee.Id, FundSource.Company));
        Done(await _scene.SignAsync(Committee.Secretary, entry.Result));

        var lower = await _scene.EnterAsync(Committee, Opening(500_00));

        Assert.Equal(-4_500_00, (await _scene.Funds.Entry(lower))!.Fen);
        Assert.True(
            (await _scene.BalancesAsync()).Report(Committee.Id, FundSource.Company, 2026)
                is { Opening: 500_00, Income: 0, Closing: 500_00 }
        );
        await _scene.EnterAsync(Committee, Spending(100_00));
        Assert.Equal(FundsRefusals.Short, (await MakeAsync(Committee, Opening(99_00))).Refusal);
        Assert.Equal(
            CommonRefusals.NotFound,
            (await _scene.Get<FundService>().Make(Committee.Secretary, Committee.Id, Opening(1))).Refusal
        );

        static MakeFundEntry Opening(long fen) =>
            new(NewId(), FundKind.Adjust, FundSource.Company, FundAccount.Surplus, fen, "期初录错");
    }

    [Fact]
    public async Task Money_in_transit_is_recalled_or_refused_and_all_balances_are_as_before()
    {
        await IncomeAsync(Committee, 100_00);
        var before = await TotalsAsync();

        var recalled = await AllocateAsync(60_00);
        await _scene.EnterAsync(Committee, Reversal(recalled));
        Assert.Equal(before, await TotalsAsync());
        Assert.Equal(FundsRefusals.State, await _scene.SignAsync(Branch.Secretary, recalled, FundState.InTransit));

        var refused = await AllocateAsync(70_00);
        var recall = (await MakeAsync(Committee, Reversal(refused))).Result;
        Assert.Equal(DuesRefusals.Note, await RefuseAsync(Branch.Secretary, ""));
        Assert.Equal(FundsRefusals.Signer, await RefuseAsync(Committee.Secretary, "没有收到"));
        Done(await RefuseAsync(Branch.Secretary, "没有收到"));

        Assert.Equal(before, await TotalsAsync());
        var entries = (await _scene.Funds.Entries(Committee.Secretary, Committee.Id, 0))!.Items;
        Assert.Equal("没有收到", entries.Single(it => it.Entry.Id == refused).ReversedWhy);
        Assert.Equal(FundState.Refused, entries.Single(it => it.Entry.Id == recall).Entry.State);

        Task<Refusal?> RefuseAsync(Actor actor, string reason) =>
            _scene.Get<FundService>().Sign(actor, refused, new(NewId(), FundState.InTransit, false, reason));
    }

    [Fact]
    public async Task An_allocation_that_has_arrived_is_reversed_by_the_receiver_while_none_of_it_is_spent()
    {
        await IncomeAsync(Committee, 100_00);
        var before = await TotalsAsync();
        var allocation = await AllocateAsync(60_00);
        Done(await _scene.SignAsync(Branch.Secretary, allocation, FundState.InTransit));
        var spending = await _scene.EnterAsync(Branch, Spending(10_00) with { Subject = allocation });

        Assert.Equal(FundsRefusals.Arrived, (await MakeAsync(Committee, Reversal(allocation))).Refusal);
        Assert.Equal(FundsRefusals.Spent, (await MakeAsync(Branch, Reversal(allocation))).Refusal);
        await _scene.EnterAsync(Branch, Reversal(spending));
        var reversal = await _scene.EnterAsync(Branch, Reversal(allocation));

        Assert.Equal(before, await TotalsAsync());
        Assert.Empty((await _scene.Funds.Read(Branch.Secretary, Branch.Id))!.Allocations);
        Assert.Equal(FundsRefusals.Final, (await MakeAsync(Branch, Reversal(reversal))).Refusal);
    }

    [Fact]
    public async Task A_reversed_remittance_leaves_both_books_as_they_were_and_can_be_sent_again()
    {
        await PayersAsync(1, Branch);
        _scene.SetClock("2027-01-15");
        var before = await TotalsAsync();
        var remittance = await _scene.EnterAsync(Committee, new(NewId(), FundKind.Remit));
        Done(await _scene.SignAsync(_scene.Root.Finance, remittance, FundState.InTransit));

        await _scene.EnterAsync(_scene.Root, Reversal(remittance));

        Assert.Equal(before, await TotalsAsync());
        Assert.Empty(await TotalsAsync(_scene.Root));
        Assert.Equal(0, (await _scene.Funds.Read(_scene.Root.Secretary, _scene.Root.Id))!.Balances[0].Dues);
        Assert.Null((await MakeAsync(Committee, new(NewId(), FundKind.Remit))).Refusal);
    }

    [Fact]
    public async Task A_reversed_deposit_forwarded_gift_or_wage_figure_is_open_again()
    {
        await PayersAsync(1, Branch, extra: 1_000_00);
        var before = await TotalsAsync();

        await _scene.EnterAsync(Branch, Reversal(await _scene.EnterAsync(Branch, new(NewId(), FundKind.Deposit))));
        await _scene.EnterAsync(Committee, Reversal(await _scene.EnterAsync(Committee, new(NewId(), FundKind.Centre))));
        await _scene.EnterAsync(
            Committee,
            Reversal(await _scene.EnterAsync(Committee, new(NewId(), FundKind.Wages, Fen: 100_00)))
        );

        Assert.Equal(before, await TotalsAsync());
        Assert.Equal(
            1,
            await hub.Database.First<long>(
                $"select count(*) from dues_receipt where node = {Branch.Id} and banked_at is null"
            )
        );
        Assert.Single((await _scene.Dues.LookAtGifts(Committee.Finance, Committee.Id)).Item2!.Gifts);
        Assert.Null((await _scene.Funds.Read(Committee.Finance, Committee.Id))!.PreTaxLimit);
    }

    [Fact]
    public async Task Kept_money_and_a_booked_difference_wait_on_the_worklist_again_once_reversed()
    {
        await _scene
            .Get<Statements>()
            .Match(Committee.Id, PayChannel.Wallet, June, [new(NewId(), 50_00, 0), new(NewId(), -1, 0)]);
        var (before, totals) = (await _scene.WorklistAsync(Committee.Finance), await TotalsAsync());
        var kept = await _scene.EnterAsync(
            Committee,
            new(NewId(), FundKind.Keep, Subject: Assert.Single(before.Unmatched).Id)
        );
        var adjusted = await _scene.EnterAsync(
            Committee,
            new(NewId(), FundKind.Adjust, Account: FundAccount.Bank, Subject: Assert.Single(before.Lines).Id)
        );

        await _scene.EnterAsync(Committee, Reversal(kept));
        await _scene.EnterAsync(Committee, Reversal(adjusted));

        var after = await _scene.WorklistAsync(Committee.Finance);
        Assert.Equal(
            (before.Unmatched[0], before.Lines[0]),
            (Assert.Single(after.Unmatched), Assert.Single(after.Lines))
        );
        Assert.Equal(totals, await TotalsAsync());
    }

    [Fact]
    public async Task Relief_is_ended_or_taken_back_by_who_granted_it_and_nobody_falls_into_arrears_by_that()
    {
        var (member, grants) = (await _scene.MemberAsync(), _scene.Get<DuesGrants>());
        var relief = await AskAsync(member, new(NewId(), DuesRequestKind.Relief, June, 12, 0, "生病"));
        Done(await DecideAsync(Branch.Secretary, relief));
        Done(await DecideAsync(Committee.Secretary, relief));
        await _scene.OnAsync("2026-08-10");
        Assert.True(
            (await _scene.Get<DuesOverviews>().Read(Committee.Secretary, Committee.Id, null))!.Granted is [{ Note: "" }]
        );

        Assert.Equal(CommonRefusals.NotFound, await grants.End(Branch.Secretary, relief, new(NewId(), "已康复")));
        Assert.Equal(DuesRefusals.Note, await grants.End(Committee.Secretary, relief, new(NewId(), " ")));
        Done(await grants.End(Committee.Secretary, relief, new(NewId(), "已康复", June.AddMonths(1))));
        Assert.Equal((0, 50_00), ((await _scene.MonthAsync(member)).Fen, (await _scene.MonthAsync(member, 7)).Fen));

        Done(await grants.End(Committee.Secretary, relief, new(NewId(), "批错了人")));
        var june = await _scene.MonthAsync(member);
        Assert.Equal((50_00, DuesState.Due, new DateOnly(2026, 9, 30)), (june.Fen, june.State, june.Due));
        Assert.Empty(await ArrearsAsync());
        Assert.Equal(DuesRefusals.GrantOver, await grants.End(Committee.Secretary, relief, new(NewId(), "再撤")));
    }

    [Theory]
    [InlineData(DuesRequestKind.Quarterly)]
    [InlineData(DuesRequestKind.Abroad)]
    public async Task A_month_is_due_as_before_once_what_put_it_off_is_taken_back(DuesRequestKind kind)
    {
        var member = await _scene.MemberAsync();
        var before = await _scene.MonthAsync(member, 7);
        var grant = await AskAsync(member, new(NewId(), kind, June, 6));
        Done(await DecideAsync(Branch.Secretary, grant));
        Assert.NotEqual(before.Due, (await _scene.MonthAsync(member, 7)).Due);

        Done(await _scene.Get<DuesGrants>().End(Branch.Secretary, grant, new(NewId(), "批错了")));

        var after = await _scene.MonthAsync(member, 7);
        Assert.Equal((before.State, before.Due), (after.State, after.Due));
    }

    [Fact]
    public async Task A_secretary_who_withdraws_the_refusal_of_a_request_decides_it_again()
    {
        var (member, withdrawals) = (await _scene.MemberAsync(), _scene.Get<WithdrawalService>());
        var request = await AskAsync(member, new(NewId(), DuesRequestKind.Quarterly));
        Done(await DecideAsync(Branch.Secretary, request, grant: false));
        Assert.Empty((await withdrawals.List(Committee.Secretary, member.Member))!);
        var refusal = Assert.Single((await withdrawals.List(Branch.Secretary, member.Member))!);

        Done(await withdrawals.Withdraw(Branch.Secretary, member.Member, new(NewId(), refusal.Key, "点错了")));

        Done(await DecideAsync(Branch.Secretary, request));
        Assert.Equal(DuesRequestState.Granted, Assert.Single((await _scene.Dues.Own(member)).Requests).State);
    }

    [Fact]
    public async Task A_restored_branch_has_its_months_again_unless_its_funds_were_passed_on()
    {
        var (member, other) = (await _scene.MemberAsync(), await _scene.UnitAsync(Committee, name: "二支部"));
        var (tree, restoring) = (_scene.Get<TreeService>(), _scene.Get<NodeRestoring>());
        Done((await tree.Merge(Committee.Secretary, Branch.Id, new(NewId(), other.Id))).Refusal);
        _scene.SetClock("2026-06-11");

        Done((await restoring.Restore(Committee.Secretary, Branch.Id, new(NewId(), "并错了"))).Refusal);

        Assert.Equal(
            [Branch.Id],
            await hub.Database.Query<string>($"select node from dues_month where member = {member.Member}")
        );
        await IncomeAsync(Branch, 100_00);
        _scene.SetClock("2026-06-12");
        Done((await tree.Merge(Committee.Secretary, Branch.Id, new(NewId(), other.Id))).Refusal);
        Assert.Equal(
            FundsRefusals.PassedOn,
            (await restoring.Restore(Committee.Secretary, Branch.Id, new(NewId(), "又并错了"))).Refusal
        );
    }

    [Fact]
    public async Task Somebody_whose_leaving_is_taken_back_owes_the_old_months_and_those_in_between()
    {
        var (member, id, transfers) = (await _scene.MemberAsync(), Town.NewId(), _scene.Get<TransferService>());
        await _scene.OnAsync("2026-07-20");
        var june = await _scene.MonthAsync(member);
        Done(await transfers.Begin(member, new(NewId(), id, null, "外地党支部", TransferReason.Work, "", true)));
        await AdvanceAsync(Branch, TransferState.Submitted, null);
        await AdvanceAsync(Committee, TransferState.SourceBranchOk, "第 7 号");
        await AdvanceAsync(Committee, TransferState.InTransit, null);
        await _scene.OnAsync("2026-08-05");
        Assert.Empty(await MonthsAsync());

        Done(await _scene.Get<AcceptanceUndo>().Undo(Committee.Secretary, id, new(NewId(), "回执是别人的")));
        await _scene.OnAsync("2026-08-06");

        Assert.Equal(["2026-06-01", "2026-07-01", "2026-08-01"], await MonthsAsync());
        var again = await _scene.MonthAsync(member);
        Assert.Equal((june.Fen, june.Due), (again.Fen, again.Due));

        async Task AdvanceAsync(DuesUnit at, TransferState from, string? letter) =>
            Done(await transfers.Do(at.Secretary, id, new AdvanceTransfer(NewId(), from, letter, 90)));

        Task<IReadOnlyList<string>> MonthsAsync() =>
            hub.Database.Query<string>(
                $"select month from dues_month where member = {member.Member} and node = {Branch.Id} order by month"
            );
    }

    private static MakeFundEntry Reversal(string entry) => new(NewId(), FundKind.Reverse, Memo: "记错", Subject: entry);

    private Task<string> AllocateAsync(long fen) =>
        _scene.EnterAsync(Committee, Spending(fen) with { Kind = FundKind.Allocate, Target = Branch.Id });

    private async Task<string[]> TotalsAsync(DuesUnit? books = null) =>
        [
            .. (await _scene.BalancesAsync(books))
                .Totals.Where(static it => it.Fen != 0)
                .Select(static it => $"{it}")
                .Order(StringComparer.Ordinal),
        ];
}
