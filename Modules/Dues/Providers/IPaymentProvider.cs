using System.Net;

namespace Modules.Dues;

/// <summary>How dues were paid. The names are stored; never rename one.</summary>
public enum PayChannel
{
    WeChat,
    Alipay,
    Wallet,
    Cash,

    /// <summary>No money moved: an earlier overpayment covered the bill.</summary>
    Credit,
}

internal enum TradeState
{
    Unknown,
    Waiting,
    Paid,
    Closed,
}

/// <summary>What a provider says about an order, after its signature and the merchant were verified.</summary>
internal sealed record Trade(
    string Order,
    TradeState State,
    long Fen = 0,
    string Currency = Money.Currency,
    DateTimeOffset? PaidAt = null
);

/// <summary>Everything a provider learns about an order: no name, no branch and no month.</summary>
/// <param name="OpenId">For JSAPI: the payer at 微信.</param>
internal sealed record NewTrade(
    string Order,
    PayProduct Product,
    long Fen,
    DateTimeOffset Expires,
    Uri Callback,
    Uri Return,
    IPAddress PayerAddress,
    string? OpenId = null
)
{
    public const string Subject = "缴费";
}

/// <summary>The arguments of 微信's <c>getBrandWCPayRequest</c>.</summary>
public sealed record WeChatPayRequest(
    string AppId,
    string TimeStamp,
    string NonceStr,
    string Package,
    string SignType,
    string PaySign
);

/// <summary>The way to a provider's cashier.</summary>
/// <param name="Link">A page, the content of a QR code, or for JSAPI the provider's name for the order.</param>
internal sealed record Cashier(string Link, WeChatPayRequest? WeChat = null);

/// <summary>A line of a daily statement: an order, or a refund with a negative amount.</summary>
internal sealed record ProviderLine(string Id, long Fen, long Fee);

/// <summary>A callback or an answer as it arrived.</summary>
public sealed record ProviderMessage(int Status, Func<string, string?> Header, byte[] Body)
{
    public string Text => System.Text.Encoding.UTF8.GetString(Body);
}

/// <summary>The provider did not answer, refused, or sent something that does not verify.</summary>
internal sealed class ProviderException(ProviderError error, string? requestId = null) : Exception(error.Code)
{
    // Through the constructor, which makes the id fit for the log.
    public ProviderError Error { get; } = new(error.Kind, error.Code, error.Zh, error.En, requestId ?? error.RequestId);
}

/// <summary>The payment port: one merchant at one provider. Every call can be repeated safely.</summary>
internal interface IPaymentProvider
{
    /// <summary>Those that the merchant has contracted.</summary>
    PayProduct[] Products { get; }

    /// <summary>Repeated with the same trade, it gives a fresh way to the same order.</summary>
    Task<Cashier> Create(NewTrade trade);

    Task<Trade> Query(string order);

    /// <summary>Asks for the order to be closed. Only <see cref="Query"/> tells whether it was paid first.</summary>
    Task Close(string order);

    /// <summary>True once the money is back with the payer, false while the provider works on it.</summary>
    Task<bool> Refund(string order, string refund, long fen, long total);

    Trade ReadCallback(ProviderMessage callback);

    /// <summary>Null while the provider has not made it yet.</summary>
    Task<IReadOnlyList<ProviderLine>?> Statement(DateOnly day);
}
