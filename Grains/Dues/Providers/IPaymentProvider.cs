namespace Grains.Dues;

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

public enum TradeState
{
    Unknown,
    Waiting,
    Paid,
    Closed,
}

/// <summary>What a provider says about an order, after its signature and the merchant were verified.</summary>
public sealed record Trade(
    string Order,
    TradeState State,
    long Fen = 0,
    string Currency = Money.Currency,
    DateTimeOffset? PaidAt = null
);

/// <summary>Everything a provider learns about an order: no name, no branch and no month.</summary>
public sealed record NewTrade(
    string Order,
    long Fen,
    DateTimeOffset Expires,
    Uri Callback,
    Uri Return,
    string PayerAddress
)
{
    public const string Subject = "缴费";
}

/// <summary>A line of a daily statement: an order, or a refund with a negative amount.</summary>
public sealed record ProviderLine(string Id, long Fen, long Fee);

/// <summary>A callback or an answer as it arrived.</summary>
public sealed record ProviderMessage(int Status, Func<string, string?> Header, byte[] Body)
{
    public string Text => System.Text.Encoding.UTF8.GetString(Body);
}

/// <summary>The provider did not answer, refused, or sent something that does not verify.</summary>
public sealed class ProviderException(string message) : Exception(message);

/// <summary>The payment port: one merchant at one provider. Every call can be repeated safely.</summary>
public interface IPaymentProvider
{
    /// <summary>Returns the page on which the order is paid.</summary>
    Task<string> Create(NewTrade trade);

    Task<Trade> Query(string order);

    /// <summary>Asks for the order to be closed. Only <see cref="Query"/> tells whether it was paid first.</summary>
    Task Close(string order);

    /// <summary>True once the money is back with the payer.</summary>
    Task<bool> Refund(string order, string refund, long fen, long total);

    Trade ReadCallback(ProviderMessage callback);

    Task<IReadOnlyList<ProviderLine>> Statement(DateOnly day);
}
