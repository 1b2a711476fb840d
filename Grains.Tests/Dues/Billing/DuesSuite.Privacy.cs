using System.Text.Json;
using Modules.Dues;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;
using static Testing.DuesFixture;

namespace Grains.Tests.Dues;

/// <summary>Indirect ways to learn or change what somebody pays.</summary>
public abstract partial class DuesSuite
{
    private static readonly DateOnly July = June.AddMonths(1);

    [Fact]
    public async Task The_count_is_live_and_every_figure_of_a_secretary_who_sees_names_moves_only_with_each_fifth_payer()
    {
        await IncomeAsync(Committee, 1_00, FundSource.Dues);
        var leader = await LeaderOfAllAsync();
        foreach (var (nth, member) in (await MembersAsync(11)).Index())
        {
            await _scene.CashAsync(member);
            long? released =
                nth < 4 ? null
                : nth < 9 ? 300_00
                : 500_00;
            foreach (
                var (reader, level) in new[] { (Branch.Secretary, Branch), (leader, Committee), (leader, _scene.Root) }
            )
            {
                var sum = (await _scene.Get<DuesOverviews>().Read(reader, level.Id, June))!.Sums[0];
                Assert.Equal((nth + 1, released, true), (sum.Paid, sum.Fen, sum.Batched));
            }

            Assert.Equal(
                (1_00 + released, 1_00 + released),
                (await BalanceAsync(leader), (await _scene.Funds.Read(leader, _scene.Root.Id))!.Balances[1].Dues)
            );
            Assert.Equal(1_00 + ((nth + 1) * 50_00), await BalanceAsync(Committee.Finance));
        }
    }

    [Fact]
    public async Task From_the_fifth_payer_on_each_payment_is_at_once_in_the_sums_balances_and_reports_of_the_levels_above()
    {
        foreach (var (nth, member) in (await MembersAsync(7)).Index())
        {
            await _scene.CashAsync(member, 100_00, July);
            long? month = nth < 4 ? null : (nth + 1) * 50_00;
            foreach (var level in new[] { Committee, _scene.Root })
            {
                Assert.All((await _scene.Get<DuesOverviews>().Read(level.Secretary, level.Id, June))!.Sums, it =>
                    Assert.Equal((month, false), (it.Fen, it.Batched))
                );
                Assert.Equal(2 * month, await BalanceAsync(level.Secretary));
                Assert.DoesNotContain((await _scene.Funds.Read(level.Secretary, level.Id))!.Balances, static it =>
                    it.Batched
                );
                Assert.False((await _scene.Funds.Report(level.Secretary, Committee.Id, 2026))!.Reports[0].Batched);
            }
        }

        await _scene.EnterAsync(
            Committee,
            new(NewId(), FundKind.Spend, FundSource.Dues, FundAccount.Materials, 700_00, "买书", "发票", June)
        );
        Assert.Equal((0, 0), (await BalanceAsync(Committee.Secretary), await BalanceAsync(_scene.Root.Secretary)));
    }

    [Fact]
    public async Task A_live_sum_over_fewer_than_five_payers_joins_the_next_level_and_cannot_be_found_by_subtraction()
    {
        await PayersAsync(3, Branch);
        Assert.Equal([null, null], await SumsAsync(Committee, June));
        await PayersAsync(5, await _scene.UnitAsync(Committee, name: "二支部"));
        Assert.Equal([400_00, null, null], await SumsAsync(Committee, June));
        Assert.Equal([400_00, 400_00, null, null], await SumsAsync(_scene.Root, June));
        await PayersAsync(2, Branch);
        Assert.Equal([500_00, 250_00, 250_00], await SumsAsync(Committee, June));
    }

    [Fact]
    public async Task One_unpaid_member_blanks_no_sum_above_and_their_secretary_cannot_subtract_the_months()
    {
        var (debtor, members) = (await _scene.MemberAsync(4_321_00), await MembersAsync(9));
        await _scene.CashAsync(debtor, 43_21);
        await Task.WhenAll(members.Select(it => _scene.CashAsync(it)));
        await _scene.OnAsync("2026-07-02");
        await Task.WhenAll(members.Select(it => _scene.CashAsync(it, 50_00, July)));
        await _scene.OnAsync("2026-08-02");

        Assert.Equal([493_21, 493_21], await SumsAsync(Committee, June));
        Assert.Equal([450_00, 450_00], await SumsAsync(Committee, July));
        Assert.Equal((500_00, 300_00), (await SumAsync(June), await SumAsync(July)));
    }

    [Fact]
    public async Task A_committees_secretary_gets_no_names_from_below_and_gets_batches_once_an_objection_comes_up_to_them()
    {
        var deputy = await _scene.MemberAsync(name: "Objector", roles: Role.Deputy);
        await ChangeAsync(Branch.Secretary, Branch.Id, Category.Guest);
        await PayersAsync(6, Branch);
        await _scene.CashAsync(deputy);
        await _scene.MemberAsync();
        await _scene.OnAsync("2026-07-02");
        foreach (var filter in Enum.GetValues<PayerFilter>())
        {
            Assert.Null(
                await _scene.Get<DuesOverviews>().Payers(Committee.Secretary, Branch.Id, filter, June, null, 0)
            );
            Assert.Empty(
                (
                    await _scene.Get<DuesOverviews>().Payers(Committee.Secretary, Committee.Id, filter, June, null, 0)
                )?.Items
                    ?? []
            );
        }

        Assert.Equal(350_00, await BalanceAsync(Committee.Secretary));
        var receipt = (await _scene.MonthAsync(deputy)).Receipt;
        var objection = await AskAsync(deputy, new(NewId(), DuesRequestKind.Dispute, Receipt: receipt));
        Assert.Equal("Objector", Assert.Single((await _scene.WorklistAsync(Committee.Secretary)).Requests).Name);
        Assert.Equal([300_00, 300_00], await SumsAsync(Committee, June));
        Assert.Equal(
            (300_00, 350_00),
            (await BalanceAsync(Committee.Secretary), await BalanceAsync(_scene.Root.Secretary))
        );

        Done(await _scene.Get<DuesRequests>().Decide(Committee.Secretary, objection, new(NewId(), false, "收据无误")));
        Assert.Equal(300_00, await BalanceAsync(Committee.Secretary));
        _scene.SetClock("2026-10-02");
        Assert.Equal(350_00, await BalanceAsync(Committee.Secretary));
    }

    [Fact]
    public async Task A_committees_secretary_with_paying_members_of_their_own_gets_batches()
    {
        await PayersAsync(7, Committee);
        Assert.Equal([300_00], await SumsAsync(Committee, June));
        Assert.Equal(
            (300_00, 350_00),
            (await BalanceAsync(Committee.Secretary), await BalanceAsync(_scene.Root.Secretary))
        );
    }

    [Fact]
    public async Task Members_of_their_own_do_not_cost_a_secretary_the_exact_live_sums_of_other_books()
    {
        await PayersAsync(6, _scene.Root);
        await PayersAsync(7, Branch);
        Assert.Equal(
            [(700_00, true), (350_00, false), (350_00, false)],
            (await _scene.Get<DuesOverviews>().Read(_scene.Root.Secretary, _scene.Root.Id, June))!.Sums.Select(
                static it => ((int)it.Fen!, it.Rounded)
            )
        );
    }

    [Fact]
    public async Task Two_batches_in_the_balance_do_not_differ_by_the_extra_month_of_a_named_latecomer()
    {
        var (late, others) = (await _scene.MemberAsync(4_321_00, Committee), await MembersAsync(4, Committee));
        await Task.WhenAll(others.Select(it => _scene.CashAsync(it)).Append(_scene.CashAsync(late, 43_21)));
        Assert.Equal(
            (200_00, 243_21),
            (await BalanceAsync(Committee.Secretary), await BalanceAsync(Committee.Finance))
        );

        await _scene.OnAsync("2026-08-02");
        await Task.WhenAll(
            others
                .Select(it => _scene.CashAsync(it, 50_00, July))
                .Append(_scene.CashAsync(late, 86_42, July.AddMonths(1)))
        );
        await _scene.EnterAsync(
            Committee,
            Spending(1_72) with
            {
                Source = FundSource.Dues,
                Account = FundAccount.Fees,
            }
        );
        Assert.Equal(
            (498_00, 527_91),
            (await BalanceAsync(Committee.Secretary), await BalanceAsync(Committee.Finance))
        );
        Assert.True(
            (await _scene.Funds.Report(Committee.Secretary, Committee.Id, 2026))!.Reports[0].Sources[0].Rough
                is { Opening: false, Income: true, Use: true, Accounts: [FundAccount.Dues, FundAccount.Fees] }
        );

        _scene.SetClock("2027-01-05");
        Assert.True(
            (await _scene.Funds.Report(Committee.Secretary, Committee.Id, 2027))!.Reports[0].Sources[0]
                is { Opening: 498_00, Rough: { Opening: true, Income: false, Use: false } }
        );
    }

    [Fact]
    public async Task The_secretary_who_granted_relief_cannot_subtract_its_month_from_another()
    {
        var (relieved, others) = (await _scene.MemberAsync(4_321_00), await MembersAsync(9));
        var waiver = await AskAsync(relieved, new(NewId(), DuesRequestKind.Relief, July, 1, 0, "生病"));
        Done(await DecideAsync(Branch.Secretary, waiver) ?? await DecideAsync(Committee.Secretary, waiver));
        await Task.WhenAll(
            others.Select(it => _scene.CashAsync(it, 100_00, July)).Append(_scene.CashAsync(relieved, 43_21))
        );
        await _scene.OnAsync("2026-12-01");

        Assert.Equal([493_21, 493_21], await SumsAsync(Committee, June));
        Assert.All((await _scene.Get<DuesOverviews>().Read(Committee.Secretary, Committee.Id, July))!.Sums, static it =>
            Assert.True(it is { Fen: 500_00, Rounded: true, Batched: false })
        );
        Assert.Equal([450_00, 450_00, 450_00], await SumsAsync(_scene.Root, July));
    }

    [Fact]
    public async Task A_member_withdraws_the_reason_for_relief_and_the_relief_stands()
    {
        var relieved = await _scene.MemberAsync(4_321_00);
        var waiver = await AskAsync(relieved, new(NewId(), DuesRequestKind.Relief, July, 1, 0, "生病"));
        Done(await DecideAsync(Branch.Secretary, waiver) ?? await DecideAsync(Committee.Secretary, waiver));

        Done(await _scene.Get<Consents>().Withdraw(relieved, new(NewId(), Sensitive.Hardship)));

        Assert.Equal(
            ("", DuesRequestState.Granted),
            await _scene
                .Get<Platform.Storage.HubDatabase>()
                .First<(string, DuesRequestState)>(
                    $"select note, state from dues_request where member = {relieved.Member}"
                )
        );
    }

    [Fact]
    public async Task A_live_sum_to_which_nobody_has_paid_is_zero()
    {
        await _scene.MemberAsync();
        Assert.Equal([0, 0], await SumsAsync(Committee, June));
    }

    [Fact]
    public async Task A_secretary_does_not_see_a_sum_grow_by_what_one_named_latecomer_pays()
    {
        var (late, others) = (await _scene.MemberAsync(4_321_00), await MembersAsync(9));
        await Task.WhenAll(others[..5].Select(it => _scene.CashAsync(it, 100_00, July)));
        await _scene.OnAsync("2026-07-01");
        await _scene.CashAsync(late, 86_42, July);
        Assert.Equal(
            (500_00, null, 500_00),
            (await SumAsync(June), await SumAsync(July), await BalanceAsync(await LeaderOfAllAsync()))
        );

        // The batch is not split by the months it pays for, or June would move by the latecomer's part.
        await Task.WhenAll(others[5..].Select(it => _scene.CashAsync(it, 100_00, July)));
        Assert.Equal(
            (500_00, 500_00, 1_000_00),
            (await SumAsync(June), await SumAsync(July), await BalanceAsync(await LeaderOfAllAsync()))
        );
    }

    [Fact]
    public async Task A_secretary_does_not_see_a_sum_fall_by_the_receipt_they_voided()
    {
        var members = await MembersAsync(11);
        await Task.WhenAll(members[..5].Select(it => _scene.CashAsync(it)));
        await _scene.CashAsync(members[5]);
        foreach (var member in new[] { members[0], members[5] })
        {
            await _scene.EnterAsync(
                Branch,
                new(NewId(), FundKind.Void, Subject: (await _scene.MonthAsync(member)).Receipt)
            );
        }

        // A payment that was voided while it waited hides nobody, so it does not count towards the five.
        await Task.WhenAll(members[6..9].Select(it => _scene.CashAsync(it)));
        Assert.Equal((300_00, 300_00), (await SumAsync(June), await BalanceAsync(await LeaderOfAllAsync())));
        await _scene.CashAsync(members[9]);
        Assert.Equal(
            (400_00, 400_00, 400_00),
            (await SumAsync(June), await BalanceAsync(await LeaderOfAllAsync()), await BalanceAsync(Committee.Finance))
        );
    }

    [Fact]
    public async Task Two_paid_months_that_differ_by_one_member_do_not_show_what_that_member_pays()
    {
        var other = await _scene.UnitAsync(Committee, name: "二支部");
        var (newcomer, members) = (await _scene.MemberAsync(4_321_00, other), await MembersAsync(5));
        await Task.WhenAll(members.Select(it => _scene.CashAsync(it)));
        await ChangeAsync(newcomer, Branch.Id);
        await _scene.CashAsync(newcomer, 43_21);
        await _scene.OnAsync("2026-07-02");
        await Task.WhenAll(members.Select(it => _scene.CashAsync(it, 50_00, July)));
        await _scene.CashAsync(newcomer, 43_21, July);

        Assert.Equal(
            (300_00, 300_00, 500_00),
            (await SumAsync(June), await SumAsync(July), await BalanceAsync(await LeaderOfAllAsync()))
        );
        Assert.Equal(
            [293_21, 293_21],
            (await _scene.Get<DuesOverviews>().Read(Committee.Finance, Committee.Id, July))!.Sums.Select(static it =>
                it.Fen
            )
        );
    }

    [Fact]
    public async Task The_fee_on_a_lone_payment_does_not_show_in_a_secretarys_balance()
    {
        await PayersAsync(5, Branch);
        await _scene.Get<Statements>().Match(Committee.Id, PayChannel.Wallet, June, [new(NewId(), 93_00, 56)]);
        Assert.Equal(
            (300_00, 249_44),
            (await BalanceAsync(await LeaderOfAllAsync()), await BalanceAsync(Committee.Finance))
        );
    }

    [Fact]
    public async Task The_last_batch_of_a_year_has_five_payers_or_more_and_the_closed_year_equals_the_ledger_for_everybody()
    {
        var (members, december) = (await MembersAsync(11), June.AddMonths(6));
        await _scene.OnAsync("2026-12-10");
        await Task.WhenAll(members.Select(it => _scene.CashAsync(it, 350_00, december)));
        Assert.Equal((1_800_00, 1_800_00), (await SumAsync(december), await BalanceAsync(await LeaderOfAllAsync())));

        _scene.SetClock("2027-01-05");
        for (var month = June; month <= december; month = month.AddMonths(1))
        {
            Done(await _scene.Get<Closing>().Close(Committee.Finance, Committee.Id, new(NewId(), month, 3_850_00)));
        }

        Assert.Equal(
            (3_900_00, 3_850_00, 3_850_00),
            (
                await SumAsync(december),
                await BalanceAsync(await LeaderOfAllAsync()),
                await BalanceAsync(Committee.Finance)
            )
        );
        Assert.True(
            (await _scene.Funds.Read(await LeaderOfAllAsync(), Committee.Id))!.Balances[0]
                is { Rough: false, Batched: false }
        );
    }

    [Fact]
    public async Task The_giver_of_a_large_voluntary_payment_is_named_only_in_a_recorded_look()
    {
        var member = await _scene.MemberAsync(name: "Giver");
        await _scene.CashAsync(member, 1_050_00, extra: 1_000_00);
        Assert.DoesNotContain(
            "Giver",
            JsonSerializer.Serialize(await _scene.Funds.Read(Committee.Finance, Committee.Id)),
            StringComparison.Ordinal
        );
        Assert.Equal((CommonRefusals.NotFound, null), await _scene.Dues.LookAtGifts(Committee.Secretary, Committee.Id));
        Assert.Equal(
            "Giver",
            Assert.Single((await _scene.Dues.LookAtGifts(Committee.Finance, Committee.Id)).Item2!.Gifts).Name
        );
        Assert.Single((await _scene.Dues.Own(member)).Notices, static it => it.Kind == DuesNoticeKind.Look);
    }

    [Fact]
    public async Task A_new_sign_in_code_shows_no_base_or_amount_until_another_officer_confirms_the_member()
    {
        var member = await _scene.MemberAsync();
        await _scene.CashAsync(member);
        var receipt = (await _scene.MonthAsync(member)).Receipt!;
        var check = await NewCodeAsync();
        Assert.Equal(
            (CommonRefusals.NotFound, CommonRefusals.NotFound),
            (await DecideAsync(Branch.Secretary, check), await DecideAsync(member, check))
        );
        Done(await DecideAsync(Branch.Finance, check, grant: false));

        Assert.True(await _scene.Dues.Own(member) is { Locked: true, Months: [], Bills: [], Receipts: [] });
        Assert.Null((await _scene.Dues.Price(member, June)).Price);
        Assert.Null(await _scene.Dues.Receipt(member, receipt));
        Assert.Equal(DuesRefusals.Locked, (await _scene.Dues.MakeLink(member, new(July))).Item1);
        Assert.Equal(DuesRefusals.Locked, (await _scene.Dues.Pay(member, new(PayChannel.WeChat, July, 1), "")).Item1);
        Assert.Equal(0, await ExportedBasesAsync());

        Done(await DecideAsync(Branch.Finance, await NewCodeAsync()));
        Assert.Equal((50_00, 1), ((await _scene.Dues.Receipt(member, receipt))!.Fen, await ExportedBasesAsync()));

        async Task<string> NewCodeAsync()
        {
            await TakeOverAsync(member, Branch.Secretary);
            Assert.True((await _scene.Dues.Own(member)).Locked);
            return Assert.Single((await _scene.WorklistAsync(Branch.Finance)).Requests).Id;
        }

        ValueTask<int> ExportedBasesAsync() =>
            _scene
                .Get<MyDataQueries>()
                .ReadAsync(_scene.Get<MyDataQueries>().Parts.Single(static it => it.Key == "duesBases"), member.Member)
                .Skip(1)
                .CountAsync();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_finance_officer_with_a_code_from_a_secretary_has_no_desk_and_no_look_whether_the_post_or_the_code_came_first(
        bool postFirst
    )
    {
        var (member, officer) = (
            await _scene.MemberAsync(),
            await _scene.MemberAsync(null, roles: postFirst ? [Role.Finance] : [])
        );
        await TakeOverAsync(officer, Committee.Secretary);
        await hub.Database.Execute(
            $"insert into office (member, node, role, since) values ({officer.Member}, {Committee.Id}, 'Finance', 0)"
        );
        officer = await _scene.ActorAsync(officer.Member);

        Assert.Equal((DuesRefusals.Locked, null), await _scene.Dues.Look(officer, member.Member));
        Assert.Equal(DuesRefusals.Locked, await _scene.Dues.TakeCash(officer, member.Member, new(NewId(), June, 1)));
        Assert.True(await _scene.Funds.Desks(officer) is { Desks: [], Locked: true });
        Assert.Null(await _scene.Get<DuesOverviews>().Read(officer, Committee.Id, June));
        Assert.Null(await _scene.Funds.Vouchers(officer, Committee.Id, June, 0));
        Assert.Null(await _scene.Get<BaseService>().People(officer, Committee.Id));

        Assert.Empty((await _scene.WorklistAsync(Committee.Secretary)).Requests);
        Done(
            await DecideAsync(
                _scene.Root.Secretary,
                Assert.Single((await _scene.WorklistAsync(_scene.Root.Secretary)).Requests).Id
            )
        );
        Assert.NotNull((await _scene.Dues.Look(officer, member.Member)).Item2);
    }

    [Fact]
    public async Task A_locked_account_signs_nothing_books_nothing_and_sets_no_policy()
    {
        await IncomeAsync(Branch, 100_00);
        var spending = (await MakeAsync(Branch, Spending(1))).Result;
        foreach (var officer in new[] { Branch.Secretary, Branch.Finance, _scene.Root.Secretary })
        {
            await TakeOverAsync(officer, Committee.Secretary);
        }

        Assert.Equal(DuesRefusals.Locked, await _scene.SignAsync(Branch.Secretary, spending));
        Assert.Equal(
            DuesRefusals.Locked,
            (
                await MakeAsync(Branch, new(NewId(), FundKind.Income, FundSource.Company, FundAccount.Other, 1, "说明"))
            ).Refusal
        );
        Assert.Equal(
            DuesRefusals.Locked,
            await _scene.Get<Closing>().Close(Branch.Finance, Committee.Id, new(NewId(), June, 0))
        );
        Assert.Equal(
            DuesRefusals.Locked,
            await _scene.Get<DuesPolicies>().SetRate(_scene.Root.Secretary, new(NewId(), "USD", June, 1))
        );
    }

    [Fact]
    public async Task A_secretary_cannot_confirm_a_code_that_they_issued_through_an_account_they_took_over()
    {
        var (member, deputy) = (await _scene.MemberAsync(), await _scene.OfficerAsync(Branch.Id, Role.Deputy));
        await TakeOverAsync(deputy, Branch.Secretary);
        await TakeOverAsync(member, deputy);
        var check = (await _scene.WorklistAsync(Branch.Finance)).Requests.Single(it => it.Member == member.Member).Id;
        Assert.Equal(
            (CommonRefusals.NotFound, DuesRefusals.Locked),
            (await DecideAsync(Branch.Secretary, check), await DecideAsync(deputy, check))
        );
    }

    [Fact]
    public async Task A_finance_officers_own_first_base_and_own_cash_need_a_second_officer()
    {
        var (officer, bases) = (await _scene.MemberAsync(null, roles: Role.Finance), _scene.Get<BaseService>());
        Assert.Equal(
            DuesRefusals.OwnBase,
            await bases.Enter(officer, officer.Member, new(NewId(), IncomeKind.Monthly, 5_000_00, Since: June))
        );
        Assert.False(await ImportsAsync());
        await _scene.BaseAsync(officer, 5_000_00, June);
        Assert.True(await ImportsAsync());

        Assert.Equal(
            CardRefusals.DuesOwnCash,
            await _scene.Dues.TakeCash(officer, officer.Member, new(NewId(), June, 50_00))
        );
        var request = await AskAsync(officer, new(NewId(), DuesRequestKind.OwnCash, June, Fen: 50_00));
        Assert.Equal(
            (CommonRefusals.NotFound, 0),
            (await DecideAsync(officer, request), (await _scene.MonthAsync(officer)).Paid)
        );
        Done(await DecideAsync(Branch.Secretary, request));
        var receipt = Assert.Single((await _scene.Dues.Own(officer)).Receipts);
        Assert.Equal(
            (50_00, PayChannel.Cash, Branch.Secretary.Member),
            (receipt.Fen, receipt.Channel, receipt.EnteredBy)
        );

        async Task<bool> ImportsAsync() =>
            (
                await bases.Import(
                    officer,
                    (await bases.People(officer, Branch.Id))!,
                    TableFile.From("姓名,基数,起始月份\n顾心萱,5000,2026-06"),
                    write: true
                )
            )
                .Item2!
                .Imported;
    }

    [Fact]
    public async Task The_first_code_of_a_roster_that_an_officer_imported_locks_and_is_checked_once_it_has_been_used()
    {
        var id = $"m-{NewId()[..22]}";
        await _scene
            .Get<RosterWriter>()
            .ImportAsync(
                RosterPlan.Empty with
                {
                    Members =
                    [
                        new(
                            id,
                            RegistrationNumber.Mint(330_106, 2012, 7, 1),
                            "顾心萱",
                            Category.Full,
                            Relation.Registered,
                            Branch.Id,
                            null,
                            null,
                            "code",
                            true
                        ),
                    ],
                },
                new RosterAct(Branch.Secretary.Member)
            );
        var member = await _scene.ActorAsync(id);
        await _scene.BaseAsync(member, 5_000_00, June);
        Assert.Empty((await _scene.WorklistAsync(Branch.Finance)).Requests);

        await _scene.Get<AccountService>().Change(id, "code", "password", "", default);
        Assert.Null((await _scene.Dues.Price(member, June)).Price);
        Assert.Empty((await _scene.WorklistAsync(Branch.Secretary)).Requests);
        Done(
            await DecideAsync(Branch.Finance, Assert.Single((await _scene.WorklistAsync(Branch.Finance)).Requests).Id)
        );
        Assert.NotNull((await _scene.Dues.Price(member, June)).Price);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_finance_officer_cannot_lower_their_own_base_alone(bool hasColleague)
    {
        var (officer, bases) = (await _scene.MemberAsync(roles: Role.Finance), _scene.Get<BaseService>());
        await (hasColleague ? Task.CompletedTask : ChangeAsync(Committee.Finance, Committee.Id, Category.Guest));
        Assert.Equal(
            DuesRefusals.OwnBase,
            await bases.Enter(officer, officer.Member, new(NewId(), IncomeKind.Monthly, 6_000_00, Since: June))
        );
        Assert.Equal(
            DuesRefusals.OwnBase,
            await bases.Enter(officer, officer.Member, new(NewId(), IncomeKind.Retired, 6_000_00, Since: July))
        );
        var file = TableFile.From("组织路径,姓名,基数,起始月份\n市委/东区党委/一支部,顾心萱,3000,2026-06");
        Assert.Equal(
            DuesRefusals.OwnBase.En,
            Assert
                .Single(
                    (await bases.Import(officer, (await bases.People(officer, Branch.Id))!, file, write: true))
                        .Item2!
                        .Problems
                )
                .En
        );

        var request = await AskAsync(
            officer,
            new(NewId(), DuesRequestKind.Base, June, Note: "应为 3000", Income: IncomeKind.Monthly, Fen: 3_000_00)
        );
        var second = hasColleague ? Committee.Finance : Branch.Secretary;
        Assert.Equal(CommonRefusals.NotFound, await DecideAsync(officer, request));
        Assert.Empty(Assert.Single((await _scene.WorklistAsync(second)).Requests).Note);
        Done(await DecideAsync(second, request));
        Assert.Equal(15_00, (await _scene.MonthAsync(officer)).Fen);
    }

    /// <summary>The officer issues a code, and somebody sets a password with it.</summary>
    private async Task TakeOverAsync(Actor account, Actor officer)
    {
        var accounts = _scene.Get<AccountService>();
        await accounts.Reset(
            account.Member,
            "code",
            new(hub.Clock.Now(), officer.Member, AccountActions.Code, account.Member, ""),
            default
        );
        await accounts.Change(account.Member, "code", "password", "", default);
    }

    private async Task<List<Actor>> MembersAsync(int count, DuesUnit? at = null)
    {
        var members = new List<Actor>();
        while (members.Count < count)
        {
            members.Add(await _scene.MemberAsync(at: at));
        }

        return members;
    }

    /// <summary>The branch's deputy, who is also deputy of both committees above it.</summary>
    private async Task<Actor> LeaderOfAllAsync()
    {
        var id = (await _scene.OfficerAsync(Branch.Id, Role.Deputy)).Member;
        await hub.Database.Execute(
            $"insert into office (member, node, role, since) values ({id}, {Committee.Id}, 'Deputy', 0), ({id}, {_scene.Root.Id}, 'Deputy', 0)"
        );
        return await _scene.ActorAsync(id);
    }

    private async Task<IEnumerable<long?>> SumsAsync(DuesUnit level, DateOnly month) =>
        (await _scene.Get<DuesOverviews>().Read(level.Secretary, level.Id, month))!.Sums.Select(static it => it.Fen);

    private async Task<long?> SumAsync(DateOnly month) =>
        (await _scene.Get<DuesOverviews>().Read(Branch.Secretary, Branch.Id, month))!.Sums[0].Fen;

    /// <summary>
    /// The committee's dues. The reader's balances and report have to agree, add up, and say so if they differ from the
    /// ledger.
    /// </summary>
    private async Task<long?> BalanceAsync(Actor reader)
    {
        var line = (await _scene.Funds.Read(reader, Committee.Id))!.Balances[0];
        var report = Array.Find(
            (await _scene.Funds.Report(reader, Committee.Id, 2026))!.Reports[0].Sources,
            static it => it.Source == FundSource.Dues
        );
        Assert.Equal(
            (line.Dues, line.Dues, line.Rough),
            (report?.Closing, report?.Opening + report?.Income - report?.Use, report?.Rough is not null)
        );
        Assert.True(
            line is { Dues: null } or { Rough: true }
                || line.Dues == (await _scene.BalancesAsync()).Get(Committee.Id, FundSource.Dues)
        );
        return line.Dues;
    }
}
