using System.Net;
using Demo.Simulate;
using Modules.Dues;
using Platform.Core;
using Web.Tests.Support;
using static Testing.DuesFixture;

namespace Web.Tests.Dues;

/// <summary>Refunds that are slow, closed or impossible.</summary>
[Trait("Database", "Both")]
public sealed class RefundTests(PayingHub paying) : PayingSuite(paying), IClassFixture<PayingHub>
{
    [Fact]
    public async Task A_refund_in_process_is_not_listed_as_stuck_for_three_working_days()
    {
        var order = await PayTwiceAsync("weChat", PaymentFault.RefundProcessing);
        await SendAsync(6);
        Assert.Empty(await ListedAsync());

        await SendAsync(6, TimeSpan.FromDays(1));
        Assert.Single(await ListedAsync());
        Bank.SetFaults([]);
        await SendAsync(1);
        Assert.Single(order.Refunds);
        Assert.Empty(await ListedAsync());
    }

    [Fact]
    public async Task A_refund_that_WeChat_closes_is_sent_under_a_new_number_and_matches_the_statement()
    {
        var order = await PayTwiceAsync("weChat", PaymentFault.RefundClosed);
        await SendAsync(1);
        Bank.SetFaults([]);
        await SendAsync(2);

        Assert.DoesNotContain(Assert.Single(order.Refunds).Key, order.UnpaidRefunds.Keys);
        Assert.NotEmpty(order.UnpaidRefunds);
        Assert.NotNull(Assert.Single((await OwnAsync()).Refunds).DoneAt);
        await AssertSettledAsync();
    }

    [Theory]
    [InlineData("weChat", nameof(PaymentFault.RefundClosed), "CLOSED")]
    [InlineData("weChat", nameof(PaymentFault.RefundImpossible), "ABNORMAL")]
    [InlineData("weChat", nameof(PaymentFault.RefundFailing), "NOT_ENOUGH")]
    [InlineData("alipay", nameof(PaymentFault.RefundImpossible), "ACQ.TRADE_HAS_FINISHED")]
    public async Task A_refund_that_cannot_succeed_ends_and_two_people_book_its_repayment(
        string channel,
        string fault,
        string code
    )
    {
        var order = await PayTwiceAsync(channel, Enum.Parse<PaymentFault>(fault));
        await SendAsync(1, TimeSpan.FromDays(1));
        Assert.Contains(await ErrorsAsync(), error => error.Code == code && error.RequestId.Length > 0);
        await SendAsync(7, TimeSpan.FromDays(1));
        Bank.SetFaults([]);
        await SendAsync(1);
        Assert.Empty(order.Refunds);
        using var finance = await SignInAsync(Books.Finance);
        var listed = (await finance.GetAsync($"/api/nodes/{Books.Id}/dues"))
            .Json.GetProperty("worklist")
            .GetProperty("refunds")[0];
        Assert.Equal(("failed", code), (listed.Text("state"), listed.Text("code")));

        await Scene.EnterAsync(Books, Repayment(listed.Text("id")!));

        Assert.NotNull(Assert.Single((await OwnAsync()).Refunds).DoneAt);
        (await RetryAsync(Books.Finance, listed.Text("id")!)).Expect(HttpStatusCode.Conflict);
        await AssertSettledAsync();
    }

    [Fact]
    public async Task A_finance_officer_has_a_failed_refund_tried_again_which_ends_a_waiting_repayment()
    {
        var order = await PayTwiceAsync("weChat", PaymentFault.RefundImpossible);
        await SendAsync(3);
        var id = Assert.Single(await ListedAsync()).Id;
        Bank.SetFaults([]);
        (await RetryAsync(Books.Secretary, id)).Expect(HttpStatusCode.NotFound);
        var waiting = await Scene.Get<FundService>().Make(Books.Finance, Books.Id, Repayment(id));

        (await RetryAsync(Books.Finance, id)).Expect(HttpStatusCode.NoContent);
        await SendAsync(1);

        Assert.Single(order.Refunds);
        Assert.Equal(FundsRefusals.State, await Scene.SignAsync(Books.Secretary, waiting.Result));
        await AssertSettledAsync();
    }

    [Fact]
    public async Task A_refund_whose_outcome_is_unknown_never_ends_and_cannot_be_repaid_by_hand()
    {
        var order = await PayTwiceAsync("weChat", PaymentFault.Down);
        await SendAsync(9, TimeSpan.FromDays(1));

        var repayment = Repayment(Assert.Single(await ListedAsync()).Id);
        Assert.Equal(FundsRefusals.State, (await Scene.MakeAsync(Books, repayment)).Refusal);
        Bank.SetFaults([]);
        await SendAsync(1);
        Assert.Single(order.Refunds);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_statement_line_of_a_repaid_refund_is_booked_once_or_goes_to_a_person(bool lineComesFirst)
    {
        await PayTwiceAsync("weChat", PaymentFault.RefundImpossible);
        await SendAsync(3);
        var id = Assert.Single(await ListedAsync()).Id;

        await (lineComesFirst ? MatchAsync() : Task.CompletedTask);
        await Scene.EnterAsync(Books, Repayment(id));
        await MatchAsync();

        if (lineComesFirst)
        {
            await AssertSettledAsync();
        }
        else
        {
            Assert.Equal(id, Assert.Single((await Scene.WorklistAsync(Books.Finance)).Lines).Id);
        }

        Task MatchAsync() =>
            Scene.Get<Statements>().Match(Books.Id, PayChannel.WeChat, June.AddDays(9), [new(id, -50_00, 0)]);
    }

    private static MakeFundEntry Repayment(string refund) =>
        new(NewId(), FundKind.Repay, Memo: "银行转账", Subject: refund);

    /// <summary>Cash pays the month while an order is open, so the order's money has to go back.</summary>
    private async Task<PlayedOrder> PayTwiceAsync(string channel, PaymentFault fault)
    {
        Bank.SetFaults([PaymentFault.CallbackLost]);
        using var payer = await MemberOnAsync("phoneBrowser");
        var checkout = await payer.OrderAsync(channel);
        await payer.OpenAsync(checkout);
        await Scene.CashAsync(Member);
        var order = await Bank.Pay(checkout.Text("id")!);
        Bank.SetFaults([fault]);
        Assert.True(await Bank.CallBack(order));
        return order;
    }

    private async Task SendAsync(int turns, TimeSpan? pause = null)
    {
        for (var turn = 0; turn < turns; turn++)
        {
            Paying.Hub.Clock.Advance(pause ?? TimeSpan.FromMinutes(10));
            await SendRefundsAsync();
        }
    }

    private async Task<IReadOnlyList<DuesRefund>> ListedAsync() => (await Scene.WorklistAsync(Books.Finance)).Refunds;

    private async Task<Reply> RetryAsync(Actor officer, string refund)
    {
        using var caller = await SignInAsync(officer);
        return await caller.PostAsync($"/api/dues/refunds/{refund}/retry");
    }

    private async Task AssertSettledAsync()
    {
        Scene.SetClock("2026-06-25 12:00");
        Done(await Scene.Get<Statements>().Fetch(Books.Finance, Books.Id));
        var books = await Scene.BalancesAsync();
        Assert.Equal((0, 0), (books.On(FundAccount.Clearing), books.On(FundAccount.HeldForPayer)));
        Assert.True(await Scene.WorklistAsync(Books.Finance) is { Lines: [], Refunds: [] });
    }
}
