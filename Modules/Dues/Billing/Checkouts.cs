using System.Net;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Options;

namespace Modules.Dues;

/// <summary>Where to pay. With nothing but an id, nothing is left to pay: the receipt with this id is ready.</summary>
/// <param name="Id">Empty with <paramref name="Authorize"/>, because nothing is ordered yet.</param>
/// <param name="Url">The provider's page.</param>
/// <param name="QrCode">To be scanned with the provider's app.</param>
/// <param name="WeChat">Opens the cashier inside 微信.</param>
/// <param name="Authorize">Where 微信 gives the code with which to ask again.</param>
public sealed record Checkout(
    string Id,
    string? Url,
    string? QrCode = null,
    WeChatPayRequest? WeChat = null,
    string? Authorize = null
);

/// <summary>Who has come to pay, and from where.</summary>
/// <param name="Origin">Where they opened the hub. Empty stands for its own address.</param>
/// <param name="Page">The path to which the provider sends them back.</param>
internal sealed record PayerVisit(string Origin, string Page, string Address, PayDevice? Device, string? WeChatCode)
{
    public IPAddress Ip =>
        !IPAddress.TryParse(Address, out var ip) ? IPAddress.Loopback
        : ip.IsIPv4MappedToIPv6 ? ip.MapToIPv4()
        : ip;
}

/// <summary>Places orders and leads the payer to the cashier. An order is stored before the provider hears of it.</summary>
public sealed class Checkouts(
    CommandRunner commands,
    DuesAccounts accounts,
    Receipts receipts,
    Orders orders,
    Merchants merchants,
    IOptions<InboxOptions> address,
    TimeProvider clock
) : IFeature
{
    private const int MaxTries = 6;
    private const int MaxCodeLength = 256;

    /// <summary>支付宝 refuses an order with less than a minute left, and the payer needs some time too.</summary>
    private static readonly TimeSpan TimeToPay = TimeSpan.FromMinutes(2);

    private static readonly (PayDevice Device, string Zh, string En)[] Places =
    [
        (PayDevice.WeChat, "微信", "in WeChat"),
        (PayDevice.PhoneBrowser, "手机浏览器", "in your phone's browser"),
        (PayDevice.Computer, "电脑", "on a computer"),
    ];

    /// <param name="host">The branch that takes the money, if not the member's own.</param>
    internal async Task<(Refusal? Refusal, Checkout? Checkout)> Place(
        string member,
        PayChannel? channel,
        string? host,
        Func<DuesAccount, (Refusal?, DuesBill)> billOf,
        PayerVisit visit
    )
    {
        PaymentChannel? way = null;
        for (var tries = 0; tries < MaxTries; tries++)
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
                Orders.NewId(),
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

            // Only once, because 微信's code works only once.
            if (order.Fen > 0 && way is null)
            {
                (refusal, var detour, way) = await ChooseWay(order, visit);
                if (way is null)
                {
                    return (refusal, detour);
                }
            }

            if (await orders.OpenOf(member) is { } open)
            {
                if (await ResumeOrClose(open, order, way) is { } outcome)
                {
                    return outcome;
                }

                continue;
            }

            refusal = await commands.Run(
                order.Fen == 0
                    ? await receipts.Issue(account, order.Id, books, order.Node, PayChannel.Credit, bill, now)
                    : Insert(account, order with { Payer = way!.Fingerprint(order.Id) }),
                member
            );
            if (refusal != CommonRefusals.Overtaken)
            {
                return refusal is not null ? (refusal, null)
                    : order.Fen == 0 ? (null, new Checkout(order.Id, null))
                    : await LeadToCashier(order, way!);
            }
        }

        return (CommonRefusals.Overtaken, null);
    }

    private static Refusal RefusalOf(ProviderError? error) =>
        error?.Kind switch
        {
            ProviderErrorKind.Lasting => DuesRefusals.Merchant,
            ProviderErrorKind.Individual => DuesRefusals.PayAgain,
            _ => DuesRefusals.Provider,
        };

    private static Refusal Elsewhere(PayProduct[] products)
    {
        var places = Array.FindAll(Places, place => products.For(place.Device) is not null);
        return DuesRefusals.Device.And(
            $"请用{List([.. places.Select(static place => place.Zh)], "、", "或")}打开后再付。",
            $"Please pay {List([.. places.Select(static place => place.En)], ", ", " or ")}."
        );

        static string List(string[] words, string comma, string or) =>
            words is [_, .., var last] ? $"{string.Join(comma, words[..^1])}{or}{last}" : string.Concat(words);
    }

    private static Changes Insert(DuesAccount account, Order order) =>
        DuesAccounts
            .Save(account)
            .Must(
                $"""
                insert into dues_order (id, member, books, node, channel, fen, bill, state, payer, at, next_at)
                values ({order.Id}, {order.Member}, {order.Books}, {order.Node}, {order.Channel}, {order.Fen},
                    {order.Bill}, {order.State}, {order.Payer}, {order.At}, {Orders.NextQuery(order, order.At)})
                """
            )
            .May(
                $"""
                insert into statement_due (books, channel, day, next_at)
                values ({order.Books}, {order.Channel}, {account.Today}, 0) on conflict do nothing
                """
            );

    /// <summary>Returns one of three: why there is no way, the detour through 微信, or the way.</summary>
    private async Task<(Refusal? Refusal, Checkout? Detour, PaymentChannel? Way)> ChooseWay(
        Order order,
        PayerVisit visit
    )
    {
        var (provider, error) = await merchants.Call(order.Books, order.Channel, Purpose.Settings, Task.FromResult);
        if (provider is null)
        {
            return (RefusalOf(error), null, null);
        }

        if (provider.Products.For(visit.Device ?? PayDevice.PhoneBrowser) is not { } product)
        {
            return (await WithOtherChannel(Elsewhere(provider.Products), order, visit), null, null);
        }

        if (product != PayProduct.Jsapi || provider is not WeChatPay { OpenIds: var openIds })
        {
            return (null, null, new PaymentChannel(visit, product));
        }

        if (visit.WeChatCode is not { Length: > 0 and <= MaxCodeLength } code)
        {
            var back = AtHub(visit, CallbackPaths.WeChatPayer);
            return (null, new Checkout("", null, Authorize: openIds.AuthorizeUrl(back)), null);
        }

        (var openId, error) = await merchants.Call(order.Books, order.Channel, Purpose.OpenId, weChat =>
            ((WeChatPay)weChat).OpenIds.Redeem(code)
        );
        return openId is null
            ? (RefusalOf(error), null, null)
            : (null, null, new PaymentChannel(visit, product, openId));
    }

    /// <summary>Adds a channel that does work on this device, if the books have one.</summary>
    private async Task<Refusal> WithOtherChannel(Refusal refusal, Order order, PayerVisit visit)
    {
        foreach (var channel in merchants.ChannelsOf(order.Books))
        {
            var (provider, _) = await merchants.Call(order.Books, channel, Purpose.Settings, Task.FromResult);
            if (provider?.Products.For(visit.Device ?? PayDevice.PhoneBrowser) is not null)
            {
                var (zh, en) = Merchants.NameOf(channel);
                return refusal.And($"也可以在这里改用{zh}。", $"Or choose {en}, which works here.");
            }
        }

        return refusal;
    }

    /// <summary>Null once the open order is closed, and the wanted one can be placed.</summary>
    private async Task<(Refusal?, Checkout?)?> ResumeOrClose(Order open, Order wanted, PaymentChannel? way)
    {
        if (
            (open.Channel, open.Node, open.Bill) == (wanted.Channel, wanted.Node, wanted.Bill)
            && open.Payer is not null
            && open.Payer == way?.Fingerprint(open.Id)
            && wanted.At + TimeToPay < open.Expires
            && await LeadToCashier(open, way) is var resumed
            && resumed.Refusal != DuesRefusals.PayAgain
        )
        {
            return resumed;
        }

        var (state, error) = await orders.Query(open, close: true);
        if (state != OrderState.Open)
        {
            return state == OrderState.Paid ? (null, new Checkout(open.Id, null)) : null;
        }

        // A short outage is waited out, because the order may be paid. Anything longer must not block the other ways.
        if (open.Channel != wanted.Channel && (error?.Kind == ProviderErrorKind.Lasting || wanted.At >= open.Expires))
        {
            return await orders.Abandon(open) is { } refusal ? (refusal, null) : null;
        }

        return (RefusalOf(error), null);
    }

    private async Task<(Refusal? Refusal, Checkout? Checkout)> LeadToCashier(Order order, PaymentChannel way)
    {
        var trade = new NewTrade(
            order.Id,
            way.Product,
            order.Fen,
            order.Expires,
            new Uri(address.Value.Url, $"{CallbackPaths.Payments}/{order.Id}"),
            AtHub(way.Visit, $"{way.Visit.Page}?order={order.Id}"),
            way.Visit.Ip,
            way.OpenId
        );
        // A wallet's page lasts as long as its order. An H5 link lasts five minutes.
        var (cashier, error) = order is { Channel: PayChannel.Wallet, Url: { } page }
            ? (new Cashier(page), null)
            : await merchants.Call(order.Books, order.Channel, Purpose.Order(way.Product), provider =>
                provider.Create(trade)
            );
        var checkout = cashier is null ? null : CheckoutOf(order, way, cashier);
        var refusal = checkout is null
            ? RefusalOf(error)
            : await commands.Run(
                new Changes()
                    .May($"update dues_order set url = {cashier!.Link} where id = {order.Id}")
                    .Push(order.Member, DuesAccounts.Place, order.Member)
            );
        // The callback can be faster than the answer, and so can the member's other phone.
        return (await orders.Find(order.Id))!.State switch
        {
            OrderState.Paid => (null, new Checkout(order.Id, null)),
            OrderState.Open when refusal is null => (null, checkout),
            _ => (refusal ?? DuesRefusals.Changed, null),
        };
    }

    /// <summary>Null for a link that a browser must not be sent to.</summary>
    private Checkout? CheckoutOf(Order order, PaymentChannel way, Cashier cashier)
    {
        // The demo's simulator answers with a path, because each device knows the hub by another address.
        var link =
            cashier.Link is ['/', ..] && merchants.IsSimulated(order.Books)
                ? AtHub(way.Visit, cashier.Link).AbsoluteUri
                : cashier.Link;
        return cashier.WeChat is not null ? new Checkout(order.Id, null, WeChat: cashier.WeChat)
            : way.IsScanned ? new Checkout(order.Id, null, QrCode: link)
            : Uri.TryCreate(link, UriKind.Absolute, out var page) && page.Scheme is "https" or "http"
                ? new Checkout(order.Id, link)
            : null;
    }

    private Uri AtHub(PayerVisit visit, string path) => new(address.Value.Url, visit.Origin + path);

    private sealed record PaymentChannel(PayerVisit Visit, PayProduct Product, string? OpenId = null)
    {
        public bool IsScanned =>
            Visit.Device == PayDevice.Computer && Product is PayProduct.Native or PayProduct.FaceToFace;

        /// <summary>
        /// 微信支付 takes an order's number again only with the same parameters, and from the same account. Who has
        /// scanned a code cannot be known, so such an order is never handed out twice.
        /// </summary>
        public string? Fingerprint(string order)
        {
            var payer = Product == PayProduct.H5 ? $"{Visit.Ip}" : OpenId;
            var terms = Encoding.UTF8.GetBytes($"{order} {Product} {Visit.Origin}{Visit.Page} {payer}");
            return Product == PayProduct.Native ? null : Convert.ToHexStringLower(SHA256.HashData(terms));
        }
    }
}
