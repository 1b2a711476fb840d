using System.Collections.Concurrent;
using Modules.Dues;

namespace Demo.Simulate;

/// <summary>
/// What can go wrong with a payment. A fault stays with the orders that were created while it was on.
/// </summary>
internal enum PaymentFault
{
    CallbackLost,
    CallbackLate,
    CallbackTenTimes,
    CallbackEarly,
    CallbackBadlySigned,

    /// <summary>The provider takes, and reports, one fen more than was ordered.</summary>
    CallbackWrongAmount,
    CallbackOtherOrder,
    CallbackAfterRefund,
    CreateUnanswered,
    PaidAfterClose,
    Cancelled,
    NoBalance,

    /// <summary>The first two requests are answered with "processing".</summary>
    RefundSlow,

    /// <summary>Until the faults are set again.</summary>
    RefundFailing,

    /// <summary>Until the faults are set again.</summary>
    StatementLate,
    StatementLineMissing,
    StatementExtraLine,
    StatementFenOff,

    /// <summary>No call is answered, until the faults are set again.</summary>
    Down,

    /// <summary>Every call is one too many, until the faults are set again.</summary>
    Busy,

    /// <summary>The merchant has contracted no product, until the faults are set again.</summary>
    NotContracted,

    /// <summary>The merchant's one contract with 支付宝 is 当面付, until the faults are set again.</summary>
    OnlyFaceToFace,

    /// <summary>微信支付 is moving the merchant from its certificate to its public key, until the faults are set again.</summary>
    KeyChanging,

    /// <summary>Refunds are accepted and stay in process, until the faults are set again.</summary>
    RefundProcessing,

    /// <summary>微信支付 closes each refund number that it gets, until the faults are set again.</summary>
    RefundClosed,

    /// <summary>The payer's card is frozen at 微信支付, or the trade is too old at 支付宝, until the faults are set again.</summary>
    RefundImpossible,

    /// <summary>支付宝 answers and notifies in GBK although UTF-8 was asked for, until the faults are set again.</summary>
    Gbk,
}

/// <summary>An order as the provider keeps it.</summary>
internal sealed record PlayedOrder(
    PayChannel Channel,
    string Merchant,
    string Id,
    long Ordered,
    DateTimeOffset Expires,
    string Callback,
    string? Back
)
{
    /// <summary>What the order was created with. The same number is taken again only with the same terms.</summary>
    public string Terms { get; init; } = "";

    /// <summary>The last part of the call that created it, such as <c>h5</c> or <c>alipay.trade.wap.pay</c>.</summary>
    public string Product { get; init; } = "";
    public PaymentFault[] Faults { get; init; } = [];
    public TradeState State { get; set; } = TradeState.Waiting;
    public DateTimeOffset? PaidAt { get; set; }
    public int RefundRequests { get; set; }

    /// <summary>Those that were paid out.</summary>
    public ConcurrentDictionary<string, PlayedRefund> Refunds { get; init; } = new();

    /// <summary>Those that were accepted and not paid out, with their amounts.</summary>
    public ConcurrentDictionary<string, (long Fen, RefundAnswer Answer)> UnpaidRefunds { get; init; } = new();

    public long Fen => Has(PaymentFault.CallbackWrongAmount) ? Ordered + 1 : Ordered;

    public bool Has(PaymentFault fault) => Faults.Contains(fault);
}

internal sealed record PlayedRefund(long Fen, DateTimeOffset At);

internal enum RefundAnswer
{
    Done,
    Repeated,
    Processing,

    /// <summary>The merchant's balance is too low.</summary>
    Failed,
    Closed,
    Impossible,
}
