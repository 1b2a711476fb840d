using System.Security.Cryptography;
using Dapper;
using Microsoft.Extensions.Options;
using Storage;

namespace Grains.Dues;

/// <summary>An order only moves down this list. The names are stored.</summary>
public enum OrderState
{
    Open,
    Closed,
    Paid,

    /// <summary>Money arrived that fits no bill. It is on the worklist.</summary>
    Unmatched,
    Resolved,
}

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
    long Paid = 0
)
{
    public DateTimeOffset Expires => At.AddMinutes(15);
}

/// <summary>Where to pay.</summary>
/// <param name="Url">The provider's page. Absent where nothing is left to pay: the receipt with this id is ready.</param>
public sealed record Checkout(string Id, string? Url);

/// <summary>
/// Orders at providers. An order is stored before the provider hears of it, and only the provider's verified word
/// settles it.
/// </summary>
public sealed class Orders(
    CommandRunner commands,
    HubDatabase database,
    DuesAccounts accounts,
    Receipts receipts,
    BooksDirectory directory,
    Merchants merchants,
    IOptions<InboxOptions> address,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const int Attempts = 6;
    private static readonly int[] QuerySeconds = [3, 6, 15, 60];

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
        && await merchants.Call(order.Books, order.Channel, it => Task.FromResult(it.ReadCallback(callback)))
            is { } trade
        && trade.Order == id
            ? (await Settle(trade), order.Channel)
            : (DuesRefusals.Callback, default);

    /// <summary>
    /// The payer's browser is back. That proves nothing, but it is a good moment to ask the provider.
    /// </summary>
    public async Task Check(string member)
    {
        if (await OpenOf(member) is { } order)
        {
            await Query(order, close: false);
        }
    }

    internal Task<Order?> Find(string? id) => database.First<Order>($"select * from dues_order where id = {id ?? ""}");

    internal Task<Order?> OpenOf(string member) =>
        database.First<Order>($"select * from dues_order where member = {member} and state = 'Open'");

    /// <param name="host">The branch that takes the money, if not the member's own.</param>
    /// <param name="back">The page to which the provider sends the payer back, given the order's id.</param>
    internal async Task<(Refusal? Refusal, Checkout? Checkout)> Place(
        string member,
        PayChannel? channel,
        string? host,
        Func<DuesAccount, (Refusal?, DuesBill)> billOf,
        Func<string, string> back,
        string payerAddress
    )
    {
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            var now = clock.Now();
            if (
                await accounts.Load(member, now) is not { Home: { } home } account
                || account.Map.Books(host ?? home.Id) is not { Id: var books }
            )
            {
                return (DuesRefusals.Nothing, null);
            }

            var (refusal, bill) = billOf(account);
            var order = new Order(
                NewId(),
                member,
                books,
                host ?? home.Id,
                channel ?? PayChannel.Cash,
                bill.Total(),
                bill.ToJson(),
                OrderState.Open,
                now
            );
            if (refusal is not null || (order.Fen > 0 && !merchants.ChannelsOf(books).Contains(order.Channel)))
            {
                return (refusal ?? DuesRefusals.Channel, null);
            }

            if (await OpenOf(member) is { } open)
            {
                if (
                    (open.Channel, open.Node, open.Bill) == (order.Channel, order.Node, order.Bill)
                    && now < open.Expires
                )
                {
                    return await PageOf(open, back, payerAddress);
                }

                switch (await Query(open, close: true))
                {
                    case OrderState.Paid:
                        return (null, new Checkout(open.Id, null));
                    case OrderState.Open:
                        return (DuesRefusals.Provider, null);
                    default:
                        continue;
                }
            }

            refusal = await commands.Run(
                order.Fen == 0
                    ? await receipts.Issue(account, order.Id, books, order.Node, PayChannel.Credit, bill, now)
                    : Insert(account, order),
                member
            );
            if (refusal != Rulebook.Overtaken)
            {
                return refusal is not null ? (refusal, null)
                    : order.Fen == 0 ? (null, new Checkout(order.Id, null))
                    : await PageOf(order, back, payerAddress);
            }
        }

        return (Rulebook.Overtaken, null);
    }

    /// <summary>Queries the orders whose turn has come, or all open ones after a restart.</summary>
    internal async Task QueryDue(PayChannel channel, bool all = false)
    {
        var due = await database.Query<Order>(
            $"select * from dues_order where next_at <= {(all ? DateTimeOffset.MaxValue : clock.Now())} and channel = {channel} order by next_at"
        );
        await Parallel.ForEachAsync(due, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (order, _) =>
        {
            if (await Query(order, close: clock.Now() >= order.Expires) == OrderState.Open)
            {
                await commands.Run(
                    new Changes().May(
                        $"update dues_order set next_at = {NextQuery(order, clock.Now())} where id = {order.Id} and state = 'Open'"
                    )
                );
            }
        });
    }

    /// <summary>Asks the provider, records what it says and returns the order's state.</summary>
    internal async Task<OrderState> Query(Order order, bool close)
    {
        var trade = await merchants.Call(order.Books, order.Channel, async provider =>
        {
            await (close ? provider.Close(order.Id) : Task.CompletedTask);
            return await provider.Query(order.Id);
        });
        // Nobody can pay an order whose page was never handed out, so it needs no answer to be closed.
        if (close && (trade is null ? order.Url is null : trade.State == TradeState.Unknown))
        {
            trade = new Trade(order.Id, TradeState.Closed);
        }

        if (trade?.Order == order.Id)
        {
            await Settle(trade);
        }

        return (await Find(order.Id))!.State;
    }

    private static Changes Insert(DuesAccount account, Order it) =>
        DuesAccounts
            .Save(account)
            .Must(
                $"""
                insert into dues_order (id, member, books, node, channel, fen, bill, state, at, next_at)
                values ({it.Id}, {it.Member}, {it.Books}, {it.Node}, {it.Channel}, {it.Fen}, {it.Bill}, {it.State}, {it.At}, {NextQuery(
                    it,
                    it.At
                )})
                """
            )
            .May(
                $"insert into statement_due (books, channel, day, next_at) values ({it.Books}, {it.Channel}, {account.Today}, 0) on conflict do nothing"
            );

    private async Task<(Refusal?, Checkout?)> PageOf(Order order, Func<string, string> back, string payerAddress)
    {
        var hub = address.Value.Url;
        var trade = new NewTrade(
            order.Id,
            order.Fen,
            order.Expires,
            new Uri(hub, $"{CallbackPaths.Payments}/{order.Id}"),
            new Uri(hub, back(order.Id)),
            payerAddress
        );
        var url = order.Url ?? await merchants.Call(order.Books, order.Channel, it => it.Create(trade));
        // The demo's simulator answers with a path, because each device knows the hub by another address.
        var page =
            url is ['/', ..] && merchants.IsSimulated(order.Books)
                ? trade.Return.GetLeftPart(UriPartial.Authority) + url
                : url;
        if (order.Url is not null)
        {
            return (null, new Checkout(order.Id, page));
        }

        var refusal =
            !Uri.TryCreate(page, UriKind.Absolute, out var parsed) || parsed.Scheme is not ("https" or "http")
                ? DuesRefusals.Provider
                : await commands.Run(
                    new Changes()
                        .May($"update dues_order set url = {url} where id = {order.Id}")
                        .Tell(order.Member, DuesAccounts.Place, order.Member)
                );
        // The callback can be faster than the answer, and so can the member's other phone.
        return (await Find(order.Id))!.State switch
        {
            OrderState.Paid => (null, new Checkout(order.Id, null)),
            OrderState.Open when refusal is null => (null, new Checkout(order.Id, page)),
            _ => (refusal ?? DuesRefusals.Changed, null),
        };
    }

    private async Task<Refusal?> Settle(Trade trade)
    {
        var refusal = Rulebook.Overtaken;
        for (var attempt = 0; attempt < Attempts && refusal == Rulebook.Overtaken; attempt++)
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
                            $"update dues_order set state = 'Closed', next_at = null where id = {order.Id} and state = 'Open'"
                        )
                        .Tell(order.Member, DuesAccounts.Place, order.Member)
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
                update dues_order set state = {(
                    fits ? OrderState.Paid : OrderState.Unmatched
                )}, paid = {trade.Fen}, paid_at = {at}, next_at = null
                where id = {order.Id} and state in ('Open', 'Closed')
                """
            )
            .Then(
                owed is null
                    ? DuesAccounts.Save(account).Then(await directory.TellDesks(account.Map, order.Node))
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
