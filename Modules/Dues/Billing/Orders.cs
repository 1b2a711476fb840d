using System.Security.Cryptography;

namespace Modules.Dues;

/// <summary>An order only moves down this list. The names are stored.</summary>
internal enum OrderState
{
    Open,
    Closed,
    Paid,

    /// <summary>Money arrived that fits no bill. It is on the worklist.</summary>
    Unmatched,
    Resolved,
}

/// <param name="Url">The last way to the cashier that was handed out.</param>
/// <param name="Payer">While it is open: a hash of whom and how the provider expects. Null if it cannot be handed out again.</param>
[method: ExplicitConstructor]
internal sealed record Order(
    string Id,
    string Member,
    string Books,
    string Node,
    PayChannel Channel,
    long Fen,
    string Bill,
    OrderState State,
    DateTimeOffset At,
    string? Url = null,
    long Paid = 0,
    string? Payer = null
)
{
    public DateTimeOffset Expires => At.AddMinutes(15);
}

public enum PaymentState
{
    Waiting,
    Paid,
    Closed,
}

/// <summary>All that the page of a payer learns about an order.</summary>
public sealed record PaymentProgress(PaymentState State);

/// <summary>
/// What becomes of orders after <see cref="Checkouts"/> has placed them. Only the provider's verified word settles
/// one.
/// </summary>
public sealed class Orders(
    CommandRunner commands,
    HubDatabase database,
    DuesAccounts accounts,
    Receipts receipts,
    BooksDirectory directory,
    Merchants merchants,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const int Attempts = 6;
    private static readonly int[] QuerySeconds = [3, 6, 15, 60];

    /// <summary>A payment that began just before the order expired may end just after.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan ProgressShownFor = TimeSpan.FromHours(1);

    /// <summary>Providers take at most 32 letters and digits, and a refund's id is one longer.</summary>
    internal static string NewId() => RandomNumberGenerator.GetHexString(30, lowercase: true);

    /// <summary>After 3, 6, 15 and 60 s, then every ten minutes, and when the order expires.</summary>
    internal static DateTimeOffset NextQuery(Order order, DateTimeOffset now) =>
        QuerySeconds
            .Select(it => order.At.AddSeconds(it))
            .Append(now.AddMinutes(10))
            .Append(order.Expires)
            .Where(it => it > now)
            .Min();

    /// <summary>Returns the channel whose acknowledgement is due, once everything is committed.</summary>
    public async Task<(Refusal? Refusal, PayChannel Channel)> TakeCallback(string id, ProviderMessage callback) =>
        await Find(id) is { } order
        && await merchants.Call(order.Books, order.Channel, Purpose.Callback, provider =>
            Task.FromResult(provider.ReadCallback(callback))
        )
            is ({ } trade, _)
        && trade.Order == id
            ? (await Settle(trade), order.Channel)
            : (DuesRefusals.Callback, default);

    /// <summary>
    /// The payer's browser is back. That proves nothing, but it is a good moment to ask the provider.
    /// </summary>
    public async Task Check(string member)
    {
        foreach (
            var order in await database.Query<Order>(
                $"select * from dues_order where member = {member} and (state = 'Open' or recheck_at is not null)"
            )
        )
        {
            await Query(order, close: false);
        }
    }

    /// <summary>For a page that waits for a payment. Only the payer knows the id of an order that is this young.</summary>
    public async Task<PaymentProgress?> Progress(string id)
    {
        if (await Find(id) is not { Member.Length: > 0 } order || clock.Now() > order.At + ProgressShownFor)
        {
            return null;
        }

        var state = order.State <= OrderState.Closed ? (await Query(order, close: false)).State : order.State;
        return new PaymentProgress(
            state switch
            {
                OrderState.Open => PaymentState.Waiting,
                OrderState.Closed => PaymentState.Closed,
                _ => PaymentState.Paid,
            }
        );
    }

    internal Task<Order?> Find(string? id) => database.First<Order>($"select * from dues_order where id = {id ?? ""}");

    internal Task<Order?> OpenOf(string member) =>
        database.First<Order>($"select * from dues_order where member = {member} and state = 'Open'");

    /// <summary>Queries the orders whose turn has come, or all open ones after a restart.</summary>
    internal async Task QueryDue(PayChannel channel, bool all = false)
    {
        var due = await database.Query<Order>(
            $"select * from dues_order where next_at <= {(all ? DateTimeOffset.MaxValue : clock.Now())} and channel = {channel} order by next_at"
        );
        var watched = await database.Query<Order>(
            $"select * from dues_order where recheck_at <= {clock.Now()} and channel = {channel} order by recheck_at"
        );
        await JobTurn.All(due.Concat(watched), atOnce: 8, order =>
            order.State == OrderState.Open ? QueryOpen(order) : Recheck(order)
        );
    }

    /// <summary>Asks the provider, records what it says and returns the order's state.</summary>
    internal async Task<(OrderState State, ProviderError? Error)> Query(Order order, bool close)
    {
        var (trade, error) = await QueryTrade(order, close);
        // 支付宝 cannot close what it does not know yet, so its link can still be paid until the order expires.
        var staysPayable = trade?.State == TradeState.Unknown && order.Channel == PayChannel.Alipay;
        // Nobody can pay an order whose page was never handed out, so it needs no answer to be closed.
        if (close && (trade is null ? order.Url is null : trade.State == TradeState.Unknown))
        {
            trade = new Trade(order.Id, TradeState.Closed);
        }

        if (trade?.Order == order.Id)
        {
            await Settle(trade, staysPayable ? clock.Now().AddMinutes(1) : null);
        }

        return ((await Find(order.Id))!.State, error);
    }

    /// <summary>Closes an order without the provider's word. It stays watched, and money paid twice goes back.</summary>
    internal Task<Refusal?> Abandon(Order order) =>
        Settle(new Trade(order.Id, TradeState.Closed), recheckAt: clock.Now().AddMinutes(1));

    private Task<(Trade? Trade, ProviderError? Error)> QueryTrade(Order order, bool close) =>
        merchants.Call(order.Books, order.Channel, Purpose.Query, async provider =>
        {
            await (close ? provider.Close(order.Id) : Task.CompletedTask);
            return await provider.Query(order.Id);
        });

    private async Task QueryOpen(Order order)
    {
        if ((await Query(order, close: clock.Now() >= order.Expires)).State == OrderState.Open)
        {
            await commands.Run(
                new Changes().May(
                    $"update dues_order set next_at = {NextQuery(order, clock.Now())} where id = {order.Id} and state = 'Open'"
                )
            );
        }
    }

    /// <summary>Closes an order that has turned up at the provider since Hub closed it, or finds its payment.</summary>
    private async Task Recheck(Order order)
    {
        var (trade, _) = await QueryTrade(order, close: true);
        var isRecorded = trade?.Order == order.Id && await Settle(trade) is null;
        var now = clock.Now();
        // After a day without an answer, the statement has to find the money.
        DateTimeOffset? next =
            !isRecorded ? (now < order.Expires.AddDays(1) ? now.AddMinutes(10) : null)
            : trade!.State is TradeState.Unknown or TradeState.Waiting && now < order.Expires + Grace
                ? now.AddMinutes(1)
            : null;
        await commands.Run(new Changes().May($"update dues_order set recheck_at = {next} where id = {order.Id}"));
    }

    private async Task<Refusal?> Settle(Trade trade, DateTimeOffset? recheckAt = null)
    {
        var refusal = CommonRefusals.Overtaken;
        for (var attempt = 0; attempt < Attempts && refusal == CommonRefusals.Overtaken; attempt++)
        {
            var order = (await Find(trade.Order))!;
            refusal = (trade.State, order.State) switch
            {
                (TradeState.Paid, OrderState.Open or OrderState.Closed) => await commands.Run(
                    await Receive(order, trade)
                ),
                (TradeState.Closed, OrderState.Open) => await commands.Run(
                    new Changes()
                        .May(
                            $"""
                            update dues_order set state = 'Closed', next_at = null, payer = null, recheck_at = {recheckAt}
                            where id = {order.Id} and state = 'Open'
                            """
                        )
                        .Push(order.Member, DuesAccounts.Place, order.Member)
                ),
                _ => null,
            };
        }

        return refusal;
    }

    private async Task<Changes> Receive(Order order, Trade trade)
    {
        var (now, at) = (clock.Now(), trade.PaidAt!.Value);
        var account = (await accounts.Load(order.Member, now))!;
        var fits = trade.Fen == order.Fen && trade.Currency == Money.Currency;
        var owed = fits ? account.StillOwed(DuesBill.FromJson(order.Bill)) : null;
        var surplus = trade.Fen - (owed?.Total() ?? 0);
        return new Changes()
            .Must(
                $"""
                update dues_order set state = {(fits ? OrderState.Paid : OrderState.Unmatched)}, paid = {trade.Fen},
                    paid_at = {at}, next_at = null, payer = null, recheck_at = null
                where id = {order.Id} and state in ('Open', 'Closed')
                """
            )
            .Then(
                owed is null
                    ? DuesAccounts.Save(account).Then(await directory.NotifyDesks(account.Map, order.Node))
                    : await receipts.Issue(account, order.Id, order.Books, order.Node, order.Channel, owed, at)
            )
            .Then(
                new Voucher(
                    $"{order.Id}/held",
                    order.Books,
                    calendar.DateOf(at),
                    fits ? "重复交款，待退" : "金额不符，待查"
                )
                    .Move(surplus, FundAccount.Clearing, FundAccount.HeldForPayer)
                    .Post()
            )
            .Then(fits && surplus > 0 ? Refunds.Queue($"R{order.Id}", order.Id, surplus, now) : new Changes());
    }
}
