using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Demo.Simulate;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Modules.Dues;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Matrix;
using Web.Tests.Support;
using static Testing.DuesFixture;

namespace Web.Tests.Dues;

/// <summary>A hub and the simulator, on one clock.</summary>
public sealed class PayingHub : IAsyncLifetime
{
    private WebApplication? _providers;

    public HubServer Hub { get; } = new RecordingHub();

    internal PaymentsPlayed Bank { get; private set; } = null!;

    public Uri Providers => new(_providers!.Urls.First());

    public async Task InitializeAsync()
    {
        await Hub.InitializeAsync();
        var simulator = new Simulator(Hub.Clock);
        (Bank, _providers) = (simulator.Payments, await Simulator.StartAsync(simulator, 0, default));
        Hub.Services.GetRequiredService<IOptions<PaymentOptions>>().Value.Simulator = Providers;
        Hub.Services.GetRequiredService<IOptions<InboxOptions>>().Value.Url = new Uri(Hub.Origin);
        // The simulator makes its keys at the first call, which on a busy machine outlasts the hub's patience.
        using var http = new HttpClient { BaseAddress = Providers };
        await http.GetStringAsync("/pay/merchants/b-first");
        await http.GetStringAsync("/pay/certificate");
    }

    public async Task DisposeAsync()
    {
        await _providers!.StopAsync();
        await _providers.DisposeAsync();
        await Hub.DisposeAsync();
    }
}

/// <summary>
/// Payments through the three protocols, over real HTTP in both directions. Amounts are written as yuan_fen.
/// </summary>
[Trait("Database", "Both")]
public sealed class PaymentTests(PayingHub paying) : IClassFixture<PayingHub>, IAsyncLifetime
{
    private readonly DuesFixture _scene = new(paying.Hub.Services, paying.Hub.Clock);
    private Actor _member = null!;

    public static TheoryData<PayChannel> Channels => [PayChannel.WeChat, PayChannel.Alipay, PayChannel.Wallet];

    private PaymentsPlayed Bank => paying.Bank;

    private DuesUnit Books => _scene.Committee;

    public async Task InitializeAsync()
    {
        Bank.SetFaults([]);
        await _scene.SetAsync();
        _member = await _scene.MemberAsync();
    }

    public async Task DisposeAsync() => Assert.Empty(await LedgerCheck.FaultsAsync(_scene.Database));

    [Theory]
    [MemberData(nameof(Channels))]
    public async Task Ten_callbacks_give_one_receipt_of_50_and_the_next_day_49_70_reach_the_bank_with_a_fee_of_0_30(
        PayChannel channel
    )
    {
        Bank.SetFaults([PaymentFault.CallbackTenTimes]);
        var placed = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => Task.Run(() => PlaceAsync(channel))));
        var order = Assert.Single(placed.Select(static it => it.Item2!.Id).Distinct());
        await ReachCashierAsync(channel, placed[0].Item2!);
        Assert.True(await Bank.CallBack(await Bank.Pay(order)));
        Assert.True(
            (await OwnAsync()).Receipts
                is [{ Number: 1, Fen: 50_00, Capitals: "伍拾元整", Name: "顾心萱", Branch: "一支部" }]
        );
        var everything = new MakeFundEntry(
            NewId(),
            FundKind.Spend,
            FundSource.Dues,
            FundAccount.Materials,
            50_00,
            "买书",
            "发票",
            June
        );
        Assert.Equal(FundsRefusals.Short, (await _scene.MakeAsync(Books, everything)).Refusal);

        _scene.SetClock("2026-06-11 10:00");
        Done(await FetchAsync());
        Done(await FetchAsync());
        Assert.Equal(
            [
                (11, FundAccount.Bank, 49_70),
                (11, FundAccount.Fees, 30),
                (11, FundAccount.Clearing, -50_00),
                (10, FundAccount.Clearing, 50_00),
                (10, FundAccount.Dues, -50_00),
            ],
            (await _scene.Funds.Vouchers(Books.Finance, Books.Id, June, 0))!.Items.Select(static it =>
                (it.Day.Day, it.Account, (int)it.Fen)
            )
        );
    }

    [Theory]
    [MemberData(nameof(Channels))]
    public async Task A_month_paid_on_two_channels_is_paid_once_and_refunded_once_and_clearing_ends_at_zero(
        PayChannel channel
    )
    {
        var first = await OrderAsync(
            channel,
            PaymentFault.PaidAfterClose,
            PaymentFault.RefundSlow,
            PaymentFault.CallbackAfterRefund
        );
        var second = await OrderAsync(channel == PayChannel.Wallet ? PayChannel.WeChat : PayChannel.Wallet);
        Assert.Equal(TradeState.Closed, Bank.Orders[first].State);
        await Bank.Pay(second);
        await Bank.Pay(first);
        await RefundsAsync(2);
        Assert.Null(Assert.Single((await OwnAsync()).Refunds).DoneAt);
        await RefundsAsync(2);
        Assert.True(
            await OwnAsync()
                is {
                    Receipts: [_],
                    Refunds: [{ Fen: 50_00, DoneAt: not null }],
                    Months: [{ State: DuesState.Paid, Paid: 50_00 }, ..]
                }
        );
        Assert.Equal(50_00, Assert.Single(Bank.Orders[first].Refunds).Value.Fen);

        _scene.SetClock("2026-06-11 10:00");
        Done(await FetchAsync());
        var books = await _scene.BalancesAsync();
        Assert.Equal(
            (0, 0, 49_70),
            (books.On(FundAccount.Clearing), books.On(FundAccount.HeldForPayer), books.On(FundAccount.Bank))
        );
        Assert.Empty((await _scene.WorklistAsync(Books.Finance)).Lines);
    }

    [Theory]
    [MemberData(nameof(Channels))]
    public async Task Forged_stale_and_misdirected_callbacks_pay_nothing_and_a_query_finds_the_payment(
        PayChannel channel
    )
    {
        var id = await OrderAsync(channel, PaymentFault.CallbackLost);
        await _scene.Get<Orders>().Check(_member.Member);
        var order = await Bank.Pay(id);
        foreach (
            var wrong in new[]
            {
                order with
                {
                    Faults = [PaymentFault.CallbackBadlySigned],
                },
                order with
                {
                    Faults = [PaymentFault.CallbackOtherOrder],
                },
                order with
                {
                    Merchant = "other",
                },
                order with
                {
                    Id = $"{id}0",
                    Callback = $"{order.Callback}0",
                },
            }
        )
        {
            Assert.False(await Bank.CallBack(wrong));
        }

        using var stale = channel switch
        {
            PayChannel.WeChat => FakeWeChatPay.Callback(Bank, order, ""),
            PayChannel.Alipay => FakeAlipay.Callback(Bank, order, ""),
            _ => WalletPlayed.Callback(Bank, order, ""),
        };
        _scene.SetClock("2026-06-10 00:06");
        using var caller = paying.Hub.Anonymous();
        (await caller.SendBareAsync(new(HttpMethod.Post, order.Callback) { Content = stale })).Expect(
            HttpStatusCode.BadRequest,
            "dues.callback"
        );
        Assert.True(await OwnAsync() is { Confirming: true, Receipts: [] });

        await _scene.Get<Orders>().QueryDue(channel);
        Assert.Equal(
            order.PaidAt!.Value.ToUnixTimeSeconds(),
            Assert.Single((await OwnAsync()).Receipts).At.ToUnixTimeSeconds()
        );
        Assert.True(await Bank.CallBack(order with { State = TradeState.Closed }));
        Assert.Equal(OrderState.Paid, (await _scene.Get<Orders>().Find(id))!.State);
    }

    [Fact]
    public void An_address_that_keeps_sending_bad_callbacks_is_throttled()
    {
        using var throttle = new CallbackThrottle();
        Assert.Contains(Enumerable.Range(0, 100), _ =>
        {
            throttle.Count("forger");
            return !throttle.Allows("forger");
        });
        Assert.True(throttle.Allows("provider"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_order_that_is_cancelled_or_lacks_a_balance_pays_nothing_and_is_gone_after_15_minutes(
        bool cancelled
    )
    {
        var first = await Bank.Pay(
            await OrderAsync(PayChannel.WeChat, cancelled ? PaymentFault.Cancelled : PaymentFault.NoBalance)
        );
        _scene.SetClock("2026-06-10 00:14");
        await _scene.Get<Orders>().Check(_member.Member);
        Assert.Equal(!cancelled, (await OwnAsync()).Confirming);
        _scene.SetClock("2026-06-10 00:16");
        await _scene.Get<Orders>().QueryDue(PayChannel.WeChat, all: true);
        Assert.True(await OwnAsync() is { Confirming: false, Receipts: [], Months: [{ State: DuesState.Due }, ..] });
        Assert.NotEqual(first.Id, await OrderAsync(PayChannel.WeChat));
    }

    [Fact]
    public async Task A_late_callback_changes_nothing_after_a_query_has_found_the_payment()
    {
        var order = await Bank.Pay(await OrderAsync(PayChannel.Wallet, PaymentFault.CallbackLate));
        await _scene.Get<Orders>().Check(_member.Member);
        Assert.Single((await OwnAsync()).Receipts);
        Assert.True(await Bank.CallBack(order));
        Assert.True(await OwnAsync() is { Receipts: [_], Refunds: [] });
    }

    [Fact]
    public async Task Choosing_another_channel_finds_that_the_first_order_was_paid()
    {
        var first = await Bank.Pay(await OrderAsync(PayChannel.WeChat, PaymentFault.CallbackLost));
        Bank.SetFaults([PaymentFault.Down]);
        Assert.Equal(DuesRefusals.Provider, (await PlaceAsync(PayChannel.Alipay)).Item1);
        Bank.SetFaults([]);
        Assert.Equal(new Checkout(first.Id, null), (await PlaceAsync(PayChannel.Alipay)).Item2);
    }

    [Fact]
    public async Task An_unanswered_create_is_repeated_as_the_same_order_and_a_callback_may_come_before_the_answer()
    {
        using var http = new HttpClient { BaseAddress = paying.Providers };
        (
            await http.PostAsync("/faults", HubCaller.Json("""{"payments":["createUnanswered"],"orders":1}"""))
        ).EnsureSuccessStatusCode();
        var before = Bank.Orders.Count;
        Assert.Equal(DuesRefusals.Provider, (await PlaceAsync(PayChannel.Wallet)).Item1);
        Assert.NotNull((await PlaceAsync(PayChannel.Wallet)).Item2!.Url);
        Assert.Equal(before + 1, Bank.Orders.Count);
        Bank.SetFaults([PaymentFault.CallbackEarly]);
        Assert.Null((await PlaceAsync(PayChannel.WeChat)).Item2!.Url);
        Assert.Single((await OwnAsync()).Receipts);
    }

    [Fact]
    public async Task An_order_keeps_its_amount_and_the_part_that_cash_paid_meanwhile_is_refunded()
    {
        Bank.SetFaults([PaymentFault.RefundFailing]);
        var (_, order) = await _scene.Dues.Pay(_member, new(PayChannel.Alipay, June.AddMonths(1), 100_00), "");
        await ReachCashierAsync(PayChannel.Alipay, order!);
        await _scene.CashAsync(_member);
        // Another kind of income counts at once, where a mere rise would wait for January.
        await _scene.BaseAsync(_member, 6_000_00, June.AddMonths(1), IncomeKind.Annual);
        await Bank.Pay(order!.Id);
        await RefundsAsync(3);
        Assert.Single((await _scene.WorklistAsync(Books.Finance)).Refunds);
        Bank.SetFaults([]);
        await RefundsAsync(1);
        Assert.True(
            await OwnAsync()
                is {
                    Refunds: [{ Fen: 50_00, DoneAt: not null }],
                    Months: [_, { State: DuesState.Paid }, _],
                    Bills: [{ Fen: 130_00 }]
                }
        );
    }

    [Fact]
    public async Task Voiding_a_receipt_sends_the_money_back_and_a_repeated_callback_does_not_pay_the_month_again()
    {
        var order = await Bank.Pay(await OrderAsync(PayChannel.WeChat, PaymentFault.CallbackAfterRefund));
        await _scene.EnterAsync(_scene.Branch, new(NewId(), FundKind.Void, Subject: order.Id));
        await RefundsAsync(2);
        Assert.Equal(50_00, Assert.Single(order.Refunds).Value.Fen);
        Assert.True(await OwnAsync() is { Receipts: [{ VoidedAt: not null }], Months: [{ State: DuesState.Due }, ..] });
        Assert.All((await _scene.BalancesAsync()).Totals, static it => Assert.Equal(0, it.Fen));
    }

    [Fact]
    public async Task Another_amount_and_an_unknown_order_go_to_the_worklist_and_two_people_refund_them()
    {
        await Bank.Pay(
            await OrderAsync(PayChannel.WeChat, PaymentFault.CallbackWrongAmount, PaymentFault.StatementExtraLine)
        );
        Done(await FetchAsync());
        var unmatched = (await _scene.WorklistAsync(Books.Finance)).Unmatched;
        Assert.Equal([50_00, 50_01], unmatched.Select(static it => it.Paid).Order());
        Assert.Empty((await OwnAsync()).Receipts);
        foreach (var payment in unmatched)
        {
            await _scene.EnterAsync(Books, new(NewId(), FundKind.Refund, Subject: payment.Id));
        }

        await RefundsAsync(1);
        Done(await FetchAsync());
        Assert.All((await _scene.BalancesAsync()).Totals, static it => Assert.Equal(0, it.Fen));
    }

    [Theory]
    [InlineData(StatementState.OnlyHub)]
    [InlineData(StatementState.Differs)]
    public async Task A_statement_that_disagrees_goes_to_a_person_holds_up_closing_and_unpays_nobody(
        StatementState state
    )
    {
        _scene.SetClock("2026-06-30 12:00");
        var order = await Bank.Pay(
            await OrderAsync(
                PayChannel.Alipay,
                PaymentFault.StatementLate,
                state == StatementState.Differs ? PaymentFault.StatementFenOff : PaymentFault.StatementLineMissing
            )
        );
        _scene.SetClock("2026-07-01 12:00");
        Assert.Equal(
            (DuesRefusals.StatementLate, FundsRefusals.Statements),
            (await FetchAsync(), await CloseJuneAsync())
        );
        Bank.SetFaults([]);
        Assert.Equal((null, FundsRefusals.Statements), (await FetchAsync(), await CloseJuneAsync()));
        Assert.Equal(state, Assert.Single((await _scene.WorklistAsync(Books.Finance)).Lines).State);
        await _scene.EnterAsync(Books, new(NewId(), FundKind.Adjust, Account: FundAccount.Bank, Subject: order.Id));
        Done(await CloseJuneAsync());
        Assert.Equal(
            (DuesState.Paid, 0),
            ((await _scene.MonthAsync(_member)).State, (await _scene.BalancesAsync()).On(FundAccount.Clearing))
        );
    }

    [Fact]
    public async Task A_line_that_comes_with_the_next_statement_is_banked_once_even_if_an_adjustment_waits()
    {
        var order = await Bank.Pay(await OrderAsync(PayChannel.Wallet, PaymentFault.StatementLineMissing));
        _scene.SetClock("2026-06-11 12:00");
        Done(await FetchAsync());
        var adjustment = await _scene
            .Get<FundService>()
            .Make(
                Books.Finance,
                Books.Id,
                new(NewId(), FundKind.Adjust, Account: FundAccount.Bank, Memo: "漏记", Subject: order.Id)
            );
        Assert.True(
            await _scene
                .Get<Statements>()
                .Match(Books.Id, PayChannel.Wallet, June.AddDays(10), [new(order.Id, 50_00, 30)])
        );
        Assert.Equal(FundState.Refused, (await _scene.Funds.Entry(adjustment.Result))!.State);
        Assert.Equal(FundsRefusals.State, await _scene.SignAsync(Books.Secretary, adjustment.Result));
        var books = await _scene.BalancesAsync();
        Assert.Equal((49_70, 0), (books.On(FundAccount.Bank), books.On(FundAccount.Clearing)));
    }

    [Fact]
    public async Task The_statement_finds_money_for_a_closed_order_whose_callback_was_lost()
    {
        var order = await OrderAsync(PayChannel.Wallet, PaymentFault.PaidAfterClose, PaymentFault.CallbackLost);
        _scene.SetClock("2026-06-10 00:16");
        await _scene.Get<Orders>().QueryDue(PayChannel.Wallet);
        Assert.Equal(TradeState.Closed, Bank.Orders[order].State);
        await Bank.Pay(order);
        _scene.SetClock("2026-06-11 10:00");
        await _scene.Get<Statements>().FetchDue(PayChannel.Wallet);
        Assert.Single((await OwnAsync()).Receipts);
    }

    [Fact]
    public async Task An_order_paid_after_its_month_closed_is_booked_with_its_true_date_and_the_closed_bytes_stay_the_same()
    {
        await _scene.EnterAsync(Books, new(NewId(), FundKind.Income, Account: FundAccount.Interest, Fen: 1));
        _scene.SetClock("2026-06-30 23:50");
        var (id, then) = (
            await OrderAsync(PayChannel.WeChat, PaymentFault.PaidAfterClose, PaymentFault.CallbackLost),
            Bank.Now
        );
        _scene.SetClock("2026-07-01 10:00");
        Assert.Equal(FundsRefusals.Unclear, await CloseJuneAsync());
        await _scene.Get<Orders>().QueryDue(PayChannel.WeChat);
        Done(await FetchAsync() ?? await CloseJuneAsync());
        var closed = await _scene.Get<Closing>().File(Books.Finance, Books.Id, June);
        Assert.NotNull(closed);

        Assert.True(await Bank.CallBack(await Bank.Pay(id) with { PaidAt = then }));
        Assert.Contains(
            (await _scene.Funds.Vouchers(Books.Finance, Books.Id, June.AddMonths(1), 0))!.Items,
            static it => it is { Account: FundAccount.Dues, Fen: -50_00, Day: { Month: 6, Day: 30 } }
        );
        Done(await CloseJuneAsync());
        Assert.Equal(closed, await _scene.Get<Closing>().File(Books.Finance, Books.Id, June));
    }

    [Fact]
    public async Task A_relatives_link_shows_the_surname_and_the_amount_and_works_once_within_24_hours()
    {
        using var relative = paying.Hub.Anonymous();
        var old = await LinkAsync();
        _scene.SetClock("2026-06-11 00:01");
        (await relative.PostAsync("/api/dues/link", old)).Expect(HttpStatusCode.NotFound);
        var link = await LinkAsync();
        Assert.Equal(
            """{"surname":"顾","fen":5000,"channels":["weChat","alipay","wallet"],"simulated":true}""",
            (await relative.PostAsync("/api/dues/link", link)).Text
        );
        await Bank.Pay((await relative.PostAsync("/api/dues/link/orders", link)).Json.GetProperty("id").GetString()!);
        Assert.Equal("顾心萱", Assert.Single((await OwnAsync()).Receipts).Name);
        (await relative.PostAsync("/api/dues/link/orders", link)).Expect(HttpStatusCode.NotFound);

        async Task<string> LinkAsync() =>
            $$"""{"token":"{{(await _scene.Dues.MakeLink(_member, new(June))).Item2!.Token}}","channel":"weChat","fen":5000}""";
    }

    [Fact]
    public async Task A_hub_that_was_not_told_to_does_not_take_the_simulator_for_a_provider()
    {
        using var http = new HttpClient { BaseAddress = paying.Providers };
        var merchant = (await http.GetFromJsonAsync<Merchant>("/pay/merchants/b-1"))!;
        merchant.Books = "b-1";
        foreach (var simulator in new[] { null, paying.Providers })
        {
            using var merchants = new Merchants(
                Options.Create(new PaymentOptions { Merchants = { merchant }, Simulator = simulator }),
                paying.Hub.Services.GetRequiredService<RestoreHold>(),
                _scene.Get<ProviderErrors>(),
                paying.Hub.Clock
            );
            Assert.Equal(
                simulator is null,
                (await merchants.Call("b-1", PayChannel.WeChat, Purpose.Query, static it => it.Query("order"))).Answer
                    is null
            );
        }
    }

    [Fact]
    public async Task No_answer_export_audit_line_or_log_shows_a_secretary_a_base_or_one_members_amount()
    {
        await _scene.BaseAsync(_member, 43_217_50, June);
        var order = await Bank.Pay(
            (await _scene.Dues.Pay(_member, new(PayChannel.WeChat, June, 864_35), "")).Item2!.Id
        );
        await _scene.CashAsync(_member, 864_35, June.AddMonths(1));
        await _scene.EnterAsync(_scene.Branch, new(NewId(), FundKind.Deposit));
        await _scene.EnterAsync(
            _scene.Branch,
            new(NewId(), FundKind.Void, Subject: (await _scene.MonthAsync(_member, 7)).Receipt)
        );
        Done(
            await _scene
                .Get<DuesRequests>()
                .Request(
                    _member,
                    new(
                        NewId(),
                        DuesRequestKind.Base,
                        June,
                        Note: "应为 43217.50",
                        Income: IncomeKind.Monthly,
                        Fen: 43_217_50
                    )
                )
        );
        const string Secret = @"(?<![\w.])(864\.?35|43217\.?50?)(?!\w)";

        Assert.Matches(Secret, await EverythingAsync(Books.Finance));
        foreach (var unit in new[] { _scene.Branch, Books, _scene.Root })
        {
            Assert.DoesNotMatch(Secret, await EverythingAsync(unit.Secretary));
        }

        var audit = string.Join(
            ' ',
            await _scene.Database.Query<string>(
                $"select subject || ' ' || detail from audit where action like 'dues.%' or action like 'funds.%'"
            )
        );
        Assert.DoesNotMatch($"{Secret}|{_member.Member}|{_scene.Branch.Id}", audit);
        using var auditor = await SignInAsync(_scene.Root.Secretary);
        foreach (var kind in new[] { "dues", "funds" })
        {
            var entries = (await auditor.GetAsync($"/api/audit?kind={kind}"))
                .Json.GetProperty("entries")
                .EnumerateArray()
                .ToList();
            Assert.NotEmpty(entries);
            Assert.All(entries, static it =>
                Assert.DoesNotMatch(
                    "Finance|Secretary|党委|支部",
                    $"{it.GetProperty("actor")} {it.GetProperty("place")}"
                )
            );
        }

        Assert.DoesNotMatch($"{Secret}|{_member.Name}", paying.Hub.Logs.Text);
        Assert.DoesNotMatch($"{_member.Member}|{_scene.Branch.Id}|{Books.Id}", JsonSerializer.Serialize(order));

        async Task<string> EverythingAsync(Actor officer)
        {
            using var caller = await SignInAsync(officer);
            (await caller.GetAsync($"/api/me/dues/receipts/{order.Id}")).Expect(HttpStatusCode.NotFound);
            var seen = new List<string>
            {
                (await caller.PostAsync($"/api/members/{_member.Member}/dues/look")).Text,
                (await caller.GetAsync("/api/desk")).Expect(HttpStatusCode.OK).Text,
            };
            foreach (
                var row in AuthorizationMatrix
                    .Load()
                    .Rows.Where(static it =>
                        it.Split('/') is ["GET ", _, "books", ..] or ["GET ", _, "nodes", _, "dues" or "funds", ..]
                    )
            )
            {
                foreach (var unit in new[] { _scene.Branch, Books, _scene.Root })
                {
                    var reply = await caller.GetAsync(
                        $"{row[4..].Replace("{id}", unit.Id, StringComparison.Ordinal)}?only=all"
                    );
                    Assert.True(reply.Status is HttpStatusCode.OK or HttpStatusCode.NotFound, $"{row}: {reply.Text}");
                    seen.AddRange(
                        reply.Bytes is [(byte)'P', ..] ? Sheets(reply).SelectMany(static it => it) : [reply.Text]
                    );
                }
            }

            return string.Join(' ', seen);
        }
    }

    [Fact]
    public async Task Opening_plus_income_less_use_is_the_closing_and_the_ledger_in_the_report_and_the_workbook()
    {
        _scene.SetClock("2026-12-31");
        await _scene.EnterAsync(Books, new(NewId(), FundKind.Income, Account: FundAccount.Interest, Fen: 100_00));
        _scene.SetClock("2027-01-10");
        await _scene.CashAsync(_member, 50_00, June.AddMonths(1));
        await _scene.EnterAsync(
            Books,
            new(NewId(), FundKind.Spend, FundSource.Dues, FundAccount.Materials, 20_01, "买书", "发票", June)
        );
        Assert.True(
            (await _scene.Funds.Report(Books.Finance, Books.Id, 2027))!.Reports[0].Sources[0]
                is { Opening: 100_00, Income: 50_00, Use: 20_01, Closing: 129_99 }
        );
        var funds = (await _scene.Funds.Read(Books.Finance, Books.Id))!;
        Assert.Equal((129_99, 129_99), (funds.Balances[0].Dues, funds.Books!.Accounts.Sum(static it => it.Fen)));

        using var caller = await SignInAsync(Books.Finance);
        var sheets = Sheets(await caller.GetAsync($"/api/nodes/{Books.Id}/funds/report.xlsx?year=2027"));
        Assert.Matches(@"^东区党委 党费 100(\.00)? 50(\.00)? 20.01 129.99 ?$", sheets[0][1]);
        Assert.Equal("日期 凭证号 摘要 科目 借方 贷方 单位 来源", sheets[2][0]);
        Assert.StartsWith("2027-01-10 202701-0002 买书 教育资料 20.01 0", sheets[2][3], StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_workbook_of_a_secretary_who_sees_names_adds_up_and_says_which_figures_are_rough()
    {
        for (var payers = 0; payers < 7; payers++)
        {
            await _scene.CashAsync(await _scene.MemberAsync(at: Books));
        }

        await _scene.EnterAsync(
            Books,
            new(NewId(), FundKind.Spend, FundSource.Dues, FundAccount.Materials, 20_01, "买书", "发票", June)
        );
        using var caller = await SignInAsync(Books.Secretary);
        var sheets = Sheets(await caller.GetAsync($"/api/nodes/{Books.Id}/funds/report.xlsx"));
        Assert.Matches(@"^东区党委 党费 0(\.00)? 300(\.00)? 20.01 279.99 收入、期末结余是约数$", sheets[0][1]);
        Assert.Contains("年度结账后就是准确数", sheets[0][^1], StringComparison.Ordinal);
        Assert.Equal(
            [true, false],
            sheets[1].Skip(1).Select(static it => it.EndsWith("约数", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task The_template_names_the_members_of_the_finance_officers_own_books_and_holds_no_base()
    {
        await _scene.MemberAsync(at: _scene.Root, name: "别人");
        using var caller = await SignInAsync(Books.Finance);
        var rows = Sheets(await caller.GetAsync($"/api/nodes/{Books.Id}/dues/template.xlsx"))[0];
        Assert.Equal("登记号码 组织路径 姓名 类别 基数 币种 起始月份 已交至", rows[0]);
        Assert.Matches("^ *市委/东区党委/一支部 顾心萱 +CNY 2026-06$", Assert.Single(rows.Skip(1)));
    }

    [Fact]
    public async Task A_guest_pays_the_host_by_phone_and_the_month_is_booked_at_home()
    {
        var (host, card, cards) = (
            await _scene.UnitAsync(_scene.Root, NodeKind.Branch, "二支部"),
            $"c-{NewId()[..22]}",
            _scene.Get<CardService>()
        );
        var requested = new PayDues(PayChannel.Wallet, June, 50_00, Host: host.Id);
        Assert.Equal(CommonRefusals.NotFound, (await _scene.Dues.Pay(_member, requested, "")).Item1);
        Done(await cards.Request(_member, new(NewId(), card, host.Id, June.AddMonths(3))));
        Done(await cards.Give(_scene.Branch.Secretary, card, new(NewId())));
        await Bank.Pay((await _scene.Dues.Pay(await _scene.ActorAsync(_member.Member), requested, "")).Item2!.Id);
        Assert.True(
            await OwnAsync() is { LastChannel: PayChannel.Wallet, Receipts: [{ Branch: "二支部", Fen: 50_00 }] }
        );
        Assert.Equal(
            (50_00, -50_00),
            (
                (await _scene.BalancesAsync()).DuesOf(2026),
                (await _scene.BalancesAsync(_scene.Root)).On(FundAccount.HeldForBooks, Books.Id)
            )
        );
    }

    [Fact]
    public async Task Spending_cites_signed_minutes_and_keeps_its_uploaded_document_for_the_officers_who_oversee_it()
    {
        var (branch, meeting, pdf) = (_scene.Branch, TestGatherings.NewId(), "%PDF-1.7 发票"u8.ToArray());
        using var finance = await SignInAsync(branch.Finance);
        using var secretary = await SignInAsync(branch.Secretary);
        using var member = await SignInAsync(_member);
        await _scene.Database.Execute(
            $"""
            insert into gathering (id, node, node_path, node_name, subtree, type, topic, activists, summoner, summoner_name, opens_at, summoned_at, state, opened_at, closes_at,
                closed_at, slow_seconds, epoch, head, fence, alive_at, frozen)
            values ({meeting}, {branch.Id}, {branch.Node.Path}, '一支部', 0, 'Flash', '培训经费', 0, '', '', 0, 0, 'Closed', {Bank.Now}, 0, {Bank.Now}, 0, '', 0, 0, 0, 1)
            """
        );
        await _scene.Database.Execute(
            $"insert into minutes (gathering, version, at, body) values ({meeting}, 1, 0, '')"
        );
        Assert.Empty(await MinutesAsync(branch.Secretary));
        await _scene.Database.Execute($"update minutes set signed_at = {Bank.Now} where gathering = {meeting}");
        Assert.NotEmpty(Assert.Single(await MinutesAsync(branch.Secretary)).Topic);
        Assert.Empty(Assert.Single(await MinutesAsync(branch.Finance)).Topic);

        (await UploadAsync("<script>"u8.ToArray())).Expect(HttpStatusCode.BadRequest, "funds.document");
        var (used, unused) = (
            (await UploadAsync(pdf)).Json.GetProperty("id").GetString(),
            (await UploadAsync(Pictures.Png(8, 8))).Json.GetProperty("id").GetString()
        );
        await _scene.EnterAsync(branch, new(NewId(), FundKind.Income, FundSource.Company, FundAccount.Other, 1));
        var entry = await _scene.EnterAsync(
            branch,
            new(
                NewId(),
                FundKind.Spend,
                FundSource.Company,
                FundAccount.Training,
                1,
                Minutes: meeting,
                Attachment: used
            )
        );
        Assert.True(await _scene.Funds.Entry(entry) is { DecidedOn: { Month: 6, Day: 10 }, Minutes: not null });
        Assert.Equal(pdf, (await secretary.GetAsync($"/api/funds/entries/{entry}/document")).Bytes);
        (await member.GetAsync($"/api/funds/entries/{entry}/document")).Expect(HttpStatusCode.NotFound);
        (await member.GetAsync($"/api/media/{used}")).Expect(HttpStatusCode.NotFound);
        Assert.Equal(
            [unused],
            new[] { used, unused }.Intersect(
                await _scene.Get<CleanUp>().OrphansAsync(DateTimeOffset.UnixEpoch, Bank.Now.AddDays(1), 100)
            )
        );

        Task<Reply> UploadAsync(byte[] file) =>
            finance.SendAsync(
                new(HttpMethod.Post, $"/api/nodes/{branch.Id}/funds/documents") { Content = new ByteArrayContent(file) }
            );

        async Task<IReadOnlyList<CitableMinutes>> MinutesAsync(Actor reader) =>
            (await _scene.Get<SpendingEvidence>().Minutes(reader, branch.Id))!;
    }

    private static List<List<string>> Sheets(Reply workbook)
    {
        using var file = TableFile.Open(new MemoryStream(workbook.Bytes));
        return
        [
            .. file.Tables.Select(static sheet =>
                sheet.Rows.Select(static row => string.Join(' ', row.Cells)).ToList()
            ),
        ];
    }

    private async Task<HubCaller> SignInAsync(Actor person)
    {
        var caller = paying.Hub.Anonymous();
        caller.Token = SessionToken.Create();
        await _scene
            .Get<AccountService>()
            .Open(
                person.Member,
                new NewSession(SessionToken.IdOf(caller.Token), "test", Bank.Now, Bank.Now.AddDays(1)),
                "none",
                "none",
                default
            );
        return caller;
    }

    private Task<DuesView> OwnAsync() => _scene.Dues.Own(_member);

    private Task<(Refusal?, Checkout?)> PlaceAsync(PayChannel channel) =>
        _scene.Dues.Pay(_member, new(channel, June, 50_00), "127.0.0.1");

    private async Task<string> OrderAsync(PayChannel channel, params PaymentFault[] faults)
    {
        Bank.SetFaults(faults);
        var (refusal, checkout) = await PlaceAsync(channel);
        Done(refusal);
        await ReachCashierAsync(channel, checkout!);
        return checkout!.Id;
    }

    private static Task ReachCashierAsync(PayChannel channel, Checkout checkout) =>
        channel == PayChannel.Alipay ? PaymentsPlayed.Open(checkout.Url!) : Task.CompletedTask;

    private async Task RefundsAsync(int turns)
    {
        for (var turn = 0; turn < turns; turn++)
        {
            paying.Hub.Clock.Advance(TimeSpan.FromMinutes(10));
            await Task.WhenAll(Merchants.Channels.Select(_scene.Get<Refunds>().SendDue));
        }
    }

    private Task<Refusal?> FetchAsync() => _scene.Get<Statements>().Fetch(Books.Finance, Books.Id);

    private Task<Refusal?> CloseJuneAsync() =>
        _scene.Get<Closing>().Close(Books.Finance, Books.Id, new(NewId(), June, 0));
}
