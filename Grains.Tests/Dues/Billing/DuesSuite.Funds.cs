using System.Security.Cryptography;
using System.Text;
using Modules.Dues;
using Platform.Core;
using Platform.Organisation;
using static Testing.DuesFixture;

namespace Grains.Tests.Dues;

/// <summary>The ledger, money between levels, and closing.</summary>
public abstract partial class DuesSuite
{
    [Theory]
    [InlineData(1_000_00, 50_00, 1_000_00)]
    [InlineData(999_99, 1_049_99, 0)]
    public async Task An_extra_1000_is_held_for_the_centre_and_999_99_is_income(long extra, long balance, long held)
    {
        await PayersAsync(1, Branch, extra);
        var books = await _scene.BalancesAsync();
        Assert.Equal((balance, held), (books.Get(Committee.Id, FundSource.Dues), -books.On(FundAccount.HeldForCentre)));
        Assert.Equal(
            held > 0,
            (await _scene.Dues.LookAtGifts(Committee.Finance, Committee.Id)).Item2!.Gifts
                is [{ Name: "顾心萱", Fen: 1_000_00, Note: "老党员" }]
        );
        Assert.Equal(
            held > 0 ? null : FundsRefusals.Nothing,
            (await MakeAsync(Committee, new(NewId(), FundKind.Centre))).Refusal
        );
    }

    [Fact]
    public async Task No_source_pays_for_another_or_goes_below_zero_when_two_spend_at_once()
    {
        await PayersAsync(1, Branch);
        await IncomeAsync(Branch, 100_00);
        Assert.Equal(
            FundsRefusals.Short,
            (await MakeAsync(Branch, Spending(1) with { Source = FundSource.Dues })).Refusal
        );
        Assert.Equal(
            FundsRefusals.Purpose,
            (
                await MakeAsync(
                    Committee,
                    Spending(1) with
                    {
                        Source = FundSource.Dues,
                        Account = FundAccount.Activities,
                    }
                )
            ).Refusal
        );
        CommandOutcome[] both = [await MakeAsync(Branch, Spending(60_00)), await MakeAsync(Branch, Spending(60_00))];
        var signed = await Task.WhenAll(
            both.Select(it => Task.Run(() => _scene.SignAsync(Branch.Secretary, it.Result)))
        );
        Assert.Equal(FundsRefusals.Short, Assert.Single(signed, static it => it is not null));
        Assert.Equal(40_00, (await _scene.BalancesAsync()).Get(Branch.Id, FundSource.Company));

        var reversal = new MakeFundEntry(
            NewId(),
            FundKind.Reverse,
            Memo: "记错",
            Subject: both[Array.IndexOf(signed, null)].Result
        );
        await _scene.EnterAsync(Branch, reversal);
        Assert.Equal(FundsRefusals.Twice, (await MakeAsync(Branch, reversal with { RequestId = NewId() })).Refusal);
        Assert.Equal(100_00, (await _scene.BalancesAsync()).Get(Branch.Id, FundSource.Company));
    }

    [Fact]
    public async Task Spending_needs_a_decision_a_document_and_a_second_person_even_for_who_holds_both_posts()
    {
        await IncomeAsync(Branch, 100_00);
        var (whole, anothers) = (Spending(1), await _scene.InvoiceAsync(_scene.Root.Finance));
        foreach (
            var lacking in new[]
            {
                whole with
                {
                    DecidedOn = null,
                },
                whole with
                {
                    Attachment = "",
                },
                whole with
                {
                    Attachment = anothers,
                },
                whole with
                {
                    Minutes = "g-unsigned",
                },
            }
        )
        {
            Assert.Equal(FundsRefusals.Decision, (await MakeAsync(Branch, lacking)).Refusal);
        }

        var both = await _scene.OfficerAsync(Branch.Id, Role.Deputy, Role.Finance);
        var entry = (await MakeAsync(Branch with { Finance = both }, Spending(1))).Result;
        Assert.Equal(FundsRefusals.Signer, await _scene.SignAsync(both, entry));
        Done(await _scene.SignAsync(Branch.Secretary, entry));
    }

    [Fact]
    public async Task Of_an_allocation_of_1300000_with_420000_spent_880000_are_left()
    {
        await IncomeAsync(Committee, 1_300_000_00);
        Assert.Equal(
            FundsRefusals.Level,
            (await MakeAsync(Branch, Spending(1) with { Kind = FundKind.Ask, Target = _scene.Root.Id })).Refusal
        );
        var requested = await MakeAsync(Branch, Spending(1_300_000_00) with { Kind = FundKind.Ask });
        var allocation = await _scene.EnterAsync(
            Committee,
            Spending(1_300_000_00) with
            {
                Kind = FundKind.Allocate,
                Target = Branch.Id,
                Subject = requested.Result,
            }
        );
        Assert.Equal(FundsRefusals.Short, (await MakeAsync(Branch, Spending(1))).Refusal);
        _scene.SetClock("2026-07-09 23:00");
        Assert.DoesNotContain((await _scene.Funds.Entries(Branch.Secretary, Branch.Id, 0))!.Items, static it =>
            it.Late
        );
        _scene.SetClock("2026-07-11");
        foreach (var side in new[] { Committee, Branch })
        {
            Assert.True(
                Assert
                    .Single((await _scene.Funds.Entries(side.Secretary, side.Id, 0))!.Items, static it =>
                        it.Entry.State != FundState.Done
                    )
                    .Late
            );
        }

        Done(await _scene.SignAsync(Branch.Secretary, allocation, FundState.InTransit));
        Assert.Equal(
            FundsRefusals.Earmarked,
            (await MakeAsync(Branch, Spending(1) with { Account = FundAccount.Awards })).Refusal
        );
        await _scene.EnterAsync(Branch, Spending(420_000_00) with { Subject = allocation });
        var shown = Assert.Single((await _scene.Funds.Read(Branch.Secretary, Branch.Id))!.Allocations);
        Assert.Equal((1_300_000_00, 420_000_00, 880_000_00), (shown.Fen, shown.Spent, shown.Left));
    }

    [Fact]
    public async Task A_branch_that_paid_in_3600_gets_back_3600_once_and_720_go_up()
    {
        await PayersAsync(6, Branch, extra: 550_00);
        await IncomeAsync(Committee, 1_000_00, FundSource.Dues);
        _scene.SetClock("2027-01-15");
        Done(
            await _scene.SignAsync(
                _scene.Root.Finance,
                await _scene.EnterAsync(Committee, new(NewId(), FundKind.Remit)),
                FundState.InTransit
            )
        );
        var back = new MakeFundEntry(NewId(), FundKind.Return, Target: Branch.Id, Percent: 100);
        Done(await _scene.SignAsync(Branch.Secretary, await _scene.EnterAsync(Committee, back), FundState.InTransit));
        Assert.Equal(FundsRefusals.Twice, (await MakeAsync(Committee, back with { RequestId = NewId() })).Refusal);
        Assert.Equal(
            (3_600_00, 720_00),
            (
                (await _scene.BalancesAsync()).Get(Branch.Id, FundSource.Dues),
                (await _scene.BalancesAsync(_scene.Root)).Get(_scene.Root.Id, FundSource.Dues)
            )
        );
    }

    [Fact]
    public async Task The_senders_finance_officer_does_not_confirm_money_in_transit_even_when_serving_the_receiver()
    {
        await IncomeAsync(Committee, 100_00);
        var made = await _scene.EnterAsync(
            Committee,
            Spending(1) with
            {
                Kind = FundKind.Allocate,
                Target = Branch.Id,
            }
        );
        var signed = (
            await _scene
                .Get<FundService>()
                .Make(
                    Committee.Secretary,
                    Committee.Id,
                    Spending(1) with
                    {
                        Kind = FundKind.Allocate,
                        Target = Branch.Id,
                    }
                )
        ).Result;
        Done(await _scene.SignAsync(Committee.Finance, signed));
        foreach (var entry in new[] { made, signed })
        {
            Assert.Equal(FundsRefusals.Signer, await _scene.SignAsync(Committee.Finance, entry, FundState.InTransit));
            Done(await _scene.SignAsync(Branch.Secretary, entry, FundState.InTransit));
        }
    }

    [Fact]
    public async Task Where_one_finance_officer_keeps_both_books_the_receiving_secretary_confirms_without_seeing_a_few_peoples_dues()
    {
        await PayersAsync(1, Branch);
        _scene.SetClock("2027-01-15");
        var remittance = await _scene.EnterAsync(Committee, new(NewId(), FundKind.Remit));
        Assert.Equal(
            FundsRefusals.Signer,
            await _scene.SignAsync(_scene.Root.Secretary, remittance, FundState.InTransit)
        );
        await ChangeAsync(Committee.Finance, Committee.Id, Category.Guest);
        Assert.Equal(
            FundsRefusals.Signer,
            await _scene.SignAsync(_scene.Root.Finance, remittance, FundState.InTransit)
        );
        Assert.True(
            Assert.Single((await _scene.Funds.Entries(_scene.Root.Secretary, _scene.Root.Id, 0))!.Items)
                is { Mine: true, Entry.Fen: null }
        );
        Done(await _scene.SignAsync(_scene.Root.Secretary, remittance, FundState.InTransit));
        Assert.True(
            (await _scene.Funds.Read(_scene.Root.Secretary, _scene.Root.Id))!.Balances[0]
                is { Dues: 0, Rough: true, Batched: false }
        );
    }

    [Fact]
    public async Task Pre_tax_money_shows_how_much_of_one_percent_of_wages_is_used()
    {
        await _scene.EnterAsync(Committee, new(NewId(), FundKind.Wages, Fen: 2_000_000_00));
        await IncomeAsync(Branch, 9_000_00, FundSource.PreTax);
        await _scene.EnterAsync(Branch, Spending(5_000_00) with { Source = FundSource.PreTax });
        Assert.True(
            await _scene.Funds.Read(Committee.Finance, Committee.Id) is { PreTaxLimit: 20_000_00, PreTaxUsed: 5_000_00 }
        );
    }

    [Fact]
    public async Task A_policy_renames_and_closes_accounts_from_its_first_month()
    {
        var (policies, secretary) = (_scene.Get<DuesPolicies>(), _scene.Root.Secretary);
        var next = DuesPolicy.Regulation with
        {
            Version = (await policies.Read(secretary)).Policies.Count,
            Since = July,
            Accounts = [new(FundAccount.Repairs, "设施修缮", Closed: true)],
        };
        Assert.Equal(
            FundsRefusals.Accounts,
            await policies.Set(
                secretary,
                new(NewId(), next with { Accounts = [new(FundAccount.Dues, "", Closed: true)] })
            )
        );
        Done(await policies.Set(secretary, new(NewId(), next)));
        await IncomeAsync(Branch, 100_00);
        var spent = await _scene.EnterAsync(Branch, Spending(1) with { Account = FundAccount.Repairs });
        Assert.Empty((await _scene.Funds.Report(Branch.Secretary, Branch.Id, 2026))!.Accounts);

        _scene.SetClock("2026-07-01");
        Assert.Equal(
            FundsRefusals.AccountClosed,
            (await MakeAsync(Branch, Spending(1) with { Account = FundAccount.Repairs })).Refusal
        );
        Assert.Equal(next.Accounts, (await _scene.Funds.Report(Branch.Secretary, Branch.Id, 2026))!.Accounts);
        await _scene.EnterAsync(Branch, new(NewId(), FundKind.Reverse, Subject: spent));
    }

    [Fact]
    public async Task A_policy_adds_accounts_that_keep_their_name_and_are_never_paid_from_dues()
    {
        var (policies, secretary) = (_scene.Get<DuesPolicies>(), _scene.Root.Secretary);
        var next = DuesPolicy.Regulation with
        {
            Version = (await policies.Read(secretary)).Policies.Count,
            Since = July,
            Accounts = [new(FundAccount.AddedIncome1, "捐赠", false), new(FundAccount.AddedUse1, "阵地建设", false)],
        };
        var income = new MakeFundEntry(
            NewId(),
            FundKind.Income,
            FundSource.Company,
            FundAccount.AddedIncome1,
            100_00,
            "捐赠"
        );
        Done(await policies.Set(secretary, new(NewId(), next)));
        Assert.Equal(
            FundsRefusals.Accounts,
            await policies.Set(secretary, new(NewId(), next with { Version = next.Version + 1, Accounts = [] }))
        );
        Assert.Equal(FundsRefusals.AccountClosed, (await MakeAsync(Branch, income)).Refusal);

        _scene.SetClock("2026-07-01");
        await _scene.EnterAsync(Branch, income);
        await _scene.EnterAsync(Branch, Spending(30_00) with { Account = FundAccount.AddedUse1 });
        Assert.Equal(
            FundsRefusals.Purpose,
            (
                await MakeAsync(
                    Committee,
                    Spending(1) with
                    {
                        Source = FundSource.Dues,
                        Account = FundAccount.AddedUse1,
                    }
                )
            ).Refusal
        );
        Assert.True(
            (await _scene.Funds.Report(Branch.Secretary, Branch.Id, 2026))!.Reports[0].Sources[^1]
                is {
                    Incomes: [{ Account: FundAccount.AddedIncome1, Fen: 100_00 }],
                    Uses: [{ Account: FundAccount.AddedUse1, Fen: 30_00 }],
                    Closing: 70_00,
                }
        );

        // Policies are the whole hub's, and the other tests start from the standard chart.
        await hub.Database.Execute(
            $"delete from dues_policy where version = {next.Version}; update dues_run set settings = settings + 1"
        );
    }

    [Fact]
    public async Task Unmatched_money_waits_for_one_signature_at_a_time_to_be_refunded_or_kept()
    {
        var payment = NewId();
        await _scene.Get<Statements>().Match(Committee.Id, PayChannel.Wallet, June, [new(payment, 50_00, 0)]);
        var refund = (await MakeAsync(Committee, new(NewId(), FundKind.Refund, Memo: "退回", Subject: payment))).Result;
        Assert.Equal(
            FundsRefusals.Twice,
            (await MakeAsync(Committee, new(NewId(), FundKind.Keep, Memo: "留下", Subject: payment))).Refusal
        );
        Done(await _scene.Get<FundService>().Sign(Committee.Secretary, refund, new(NewId(), FundState.Pending, false)));
        await _scene.EnterAsync(Committee, new(NewId(), FundKind.Keep, Subject: payment));
    }

    [Fact]
    public async Task A_handover_is_signed_by_both_finance_officers()
    {
        var handover = (await MakeAsync(Committee, new(NewId(), FundKind.Handover))).Result;
        Assert.Equal(
            (FundsRefusals.Signer, FundsRefusals.Signer),
            (await _scene.SignAsync(Committee.Finance, handover), await _scene.SignAsync(Committee.Secretary, handover))
        );
        Done(await _scene.SignAsync(await _scene.OfficerAsync(Committee.Id, Role.Finance), handover));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_merged_or_moved_branch_takes_its_balances_and_open_months_along(bool merged)
    {
        var ((west, other), member, tree) = (await WestAsync(), await _scene.MemberAsync(), _scene.Get<TreeService>());
        await IncomeAsync(Branch, 100_00);
        await PayersAsync(1, Branch);
        Done(
            (
                await (
                    merged
                        ? tree.Merge(_scene.Root.Secretary, Branch.Id, new(NewId(), other.Id))
                        : tree.Move(_scene.Root.Secretary, Branch.Id, new(NewId(), west.Id))
                )
            ).Refusal
        );
        await _scene.Get<BranchMoves>().Follow();
        await _scene.CashAsync(member, at: west);
        var (left, joined, now) = (
            await _scene.BalancesAsync(),
            await _scene.BalancesAsync(west),
            merged ? other.Id : Branch.Id
        );
        Assert.Equal((0, 50_00), (left.Get(Branch.Id, FundSource.Company), left.On(FundAccount.Cash, Committee.Id)));
        Assert.Equal((100_00, 50_00), (joined.Get(now, FundSource.Company), joined.DuesOf(2026, it => it == now)));
    }

    [Fact]
    public async Task Closed_months_are_chained_and_December_carries_the_balances_over_and_makes_the_report()
    {
        var (closing, member) = (_scene.Get<Closing>(), await _scene.MemberAsync());
        await PayersAsync(5, Branch);
        await _scene.EnterAsync(Committee, Spending(80_00) with { Source = FundSource.Dues });
        Assert.Equal(
            FundsRefusals.Month,
            await closing.Close(Committee.Finance, Committee.Id, new(NewId(), June, 250_00))
        );
        _scene.SetClock("2027-01-05");
        Assert.Equal(
            FundsRefusals.Cash,
            await closing.Close(Committee.Finance, Committee.Id, new(NewId(), June, 249_99))
        );
        var before = "";
        for (var month = June; month.Year == 2026; month = month.AddMonths(1))
        {
            Assert.Empty((await _scene.Funds.Report(member, Branch.Id, 2026))!.Reports);
            Done(await closing.Close(Committee.Finance, Committee.Id, new(NewId(), month, 250_00)));
            var file = (await closing.File(Committee.Finance, Committee.Id, month))!;
            Assert.Contains($"\"{before}\"]", Encoding.UTF8.GetString(file), StringComparison.Ordinal);
            before = Convert.ToHexStringLower(SHA256.HashData(file));
        }

        Assert.True(
            (await _scene.Funds.Report(member, Branch.Id, null))
                is {
                    Year: 2026,
                    PresentBy: { Month: 3, Day: 31 },
                    Reports: [
                        _,
                        {
                            Members: 6,
                            Paid: 5,
                            Sources: [{ Opening: 0, Income: 250_00, Use: 80_00, Closing: 170_00 }, ..]
                        },
                    ],
                }
        );
        Done(
            (
                await _scene
                    .Get<FundService>()
                    .Make(Branch.Secretary, Branch.Id, new(NewId(), FundKind.Present, Year: 2026))
            ).Refusal
        );
        Assert.NotNull((await _scene.Funds.Report(member, Branch.Id, null))!.PresentedAt);
        var presented = (await _scene.Funds.Entries(Branch.Secretary, Branch.Id, 0))!
            .Items.Single(static it => it.Entry.Kind == FundKind.Present)
            .Entry.Id;
        Assert.Equal(CommonRefusals.NotFound, (await MakeAsync(Branch, Reversal(presented))).Refusal);
        Done((await _scene.Get<FundService>().Make(Branch.Secretary, Branch.Id, Reversal(presented))).Refusal);
        Assert.True(
            await _scene.Funds.Report(Branch.Secretary, Branch.Id, 2026) is { PresentedAt: null, MayPresent: true }
        );
        var books = await _scene.BalancesAsync();
        Assert.Equal(
            (170_00, -170_00, 0),
            (
                books.Report(Committee.Id, FundSource.Dues, 2027).Opening,
                books.On(FundAccount.Surplus),
                books.On(FundAccount.Dues)
            )
        );
    }

    [Fact]
    public async Task Money_held_for_other_books_is_sent_before_its_month_closes()
    {
        var ((west, target), member) = (await WestAsync(), await _scene.MemberAsync());
        await ChangeAsync(member, target.Id);
        _scene.SetClock("2026-07-02");
        await _scene.CashAsync(member, at: target);
        _scene.SetClock("2026-08-02");
        Done(await CloseAsync(June));
        Assert.Equal(FundsRefusals.Unsettled, await CloseAsync(June.AddMonths(1)));
        await _scene.EnterAsync(west, new(NewId(), FundKind.Settle, Target: Committee.Id));
        Done(await CloseAsync(June.AddMonths(1)));

        Task<Refusal?> CloseAsync(DateOnly month) =>
            _scene.Get<Closing>().Close(west.Finance, west.Id, new(NewId(), month, 50_00));
    }

    [Fact]
    public async Task The_successor_of_a_merged_committee_reads_its_vouchers_and_resolves_its_unmatched_money()
    {
        var (west, _) = await WestAsync();
        await _scene.Get<Statements>().Match(Committee.Id, PayChannel.Wallet, June, [new(NewId(), 50_00, 0)]);
        Done(
            (await _scene.Get<TreeService>().Merge(_scene.Root.Secretary, Committee.Id, new(NewId(), west.Id))).Refusal
        );
        Assert.NotEmpty((await _scene.Funds.Vouchers(west.Finance, Committee.Id, June, 0))!.Items);
        Assert.Null(await _scene.Funds.Vouchers(west.Secretary, Committee.Id, June, 0));

        await _scene.EnterAsync(
            west,
            new(NewId(), FundKind.Keep, Subject: Assert.Single((await _scene.WorklistAsync(west.Finance)).Unmatched).Id)
        );
        await _scene.Get<BranchMoves>().Follow();
        Assert.Equal(
            (0, 50_00),
            (
                (await _scene.BalancesAsync()).On(FundAccount.HeldForPayer),
                (await _scene.BalancesAsync(west)).Get(west.Id, FundSource.Dues)
            )
        );
    }

    [Fact]
    public async Task The_successor_of_a_merged_committee_takes_over_its_cash_and_debts_and_closes_its_books()
    {
        var ((west, _), north) = (
            await WestAsync(),
            await _scene.UnitAsync(_scene.Root, NodeKind.Committee, "北区党委")
        );
        foreach (var home in new[] { west, north })
        {
            var newcomer = await _scene.MemberAsync(at: home);
            await ChangeAsync(newcomer, Branch.Id);
            await _scene.CashAsync(newcomer);
        }

        await PayersAsync(1, Branch, extra: 1_000_00);
        await _scene.Get<Statements>().Match(Committee.Id, PayChannel.Wallet, June, [new(NewId(), -1, 0)]);
        Done(
            (await _scene.Get<TreeService>().Merge(_scene.Root.Secretary, Committee.Id, new(NewId(), west.Id))).Refusal
        );
        await _scene.Get<BranchMoves>().Follow();
        Assert.Equal(
            [(west.Id, false), (Committee.Id, true)],
            (await _scene.Funds.Desks(west.Finance)).Desks.Select(static it => (it.Id, it.Merged))
        );

        await _scene.EnterAsync(
            west,
            new(
                NewId(),
                FundKind.Adjust,
                Account: FundAccount.Bank,
                Subject: Assert.Single((await _scene.WorklistAsync(west.Finance)).Lines).Id
            )
        );
        await _scene.EnterAsync(Branch with { Finance = west.Finance }, new(NewId(), FundKind.Deposit));
        await _scene.EnterAsync(west, new(NewId(), FundKind.Centre));
        Done(
            await _scene.SignAsync(
                north.Finance,
                await _scene.EnterAsync(west, new(NewId(), FundKind.Settle, Target: north.Id)),
                FundState.InTransit
            )
        );
        _scene.SetClock("2027-01-05");
        Done(await _scene.Get<Closing>().Close(west.Finance, Committee.Id, new(NewId(), June, 0)));

        foreach (
            var (books, keeper, bank) in new[] { (Committee, west, 0), (west, west, 100_00), (north, north, 50_00) }
        )
        {
            var view = (await _scene.Funds.Read(keeper.Finance, books.Id))!.Books!;
            Assert.All(view.Accounts, it => Assert.Equal(it.Account == FundAccount.Bank ? bank : 0, it.Fen));
            Assert.Equal(
                (0, bank / 5, books == Committee ? July : June),
                (view.Debts.Length, view.Remittance?.Fen ?? 0, view.OpenMonth)
            );
        }
    }

    private static MakeFundEntry Spending(long fen) =>
        new(NewId(), FundKind.Spend, FundSource.Company, FundAccount.Training, fen, "培训", "发票 1", June);

    private Task<CommandOutcome> MakeAsync(DuesUnit at, MakeFundEntry entry) => _scene.MakeAsync(at, entry);

    private Task<string> IncomeAsync(DuesUnit at, long fen, FundSource source = FundSource.Company) =>
        _scene.EnterAsync(at, new(NewId(), FundKind.Income, source, FundAccount.Other, fen));
}
