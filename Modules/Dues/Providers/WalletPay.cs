using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using static Modules.Dues.ProviderLink;

namespace Modules.Dues;

/// <summary>An enterprise's own wallet: JSON, with an HMAC over the time and the body in both directions.</summary>
internal sealed class WalletPay(ProviderLink link, Merchant merchant) : IPaymentProvider
{
    public PayProduct[] Products => merchant.Contracted();

    public async Task<Cashier> Create(NewTrade trade) =>
        new(
            (
                await Send(
                    "create",
                    new
                    {
                        merchant = merchant.Id,
                        order = trade.Order,
                        fen = trade.Fen,
                        currency = Money.Currency,
                        expires = trade.Expires,
                        callback = trade.Callback,
                        back = trade.Return,
                    }
                )
            ).Field("url")
        );

    public async Task<Trade> Query(string order) => TradeOf(await Send("query", new { merchant = merchant.Id, order }));

    public Task Close(string order) => Send("close", new { merchant = merchant.Id, order });

    public async Task<bool> Refund(string order, string refund, long fen, long total) =>
        (
            await Send(
                "refund",
                new
                {
                    merchant = merchant.Id,
                    order,
                    refund,
                    fen,
                }
            )
        ).Field("state") switch
        {
            "refunded" => true,
            "waiting" => false,
            _ => throw new ProviderException(PaymentErrors.WalletRefund),
        };

    public Trade ReadCallback(ProviderMessage callback) => TradeOf(Verified(callback));

    public async Task<IReadOnlyList<ProviderLine>?> Statement(DateOnly day)
    {
        var answer = await Post("statement", new { merchant = merchant.Id, day });
        // A wallet has a day to make it. After that, a refusal is an error.
        return answer.Status is >= 400 and < 500 && !link.IsOver(day, hours: 24)
            ? null
            : Verified(answer).GetProperty("lines").Deserialize<ProviderLine[]>(JsonSerializerOptions.Web)!;
    }

    private Trade TradeOf(JsonElement json)
    {
        Require(json.Field("merchant") == merchant.Id, PaymentErrors.OtherMerchant);
        var trade = new Trade(json.Field("order"), Enum.Parse<TradeState>(json.Field("state"), ignoreCase: true));
        return trade.State != TradeState.Paid
            ? trade
            : trade with
            {
                Fen = json.GetProperty("fen").GetInt64(),
                Currency = json.Field("currency"),
                PaidAt = json.GetProperty("paidAt").GetDateTimeOffset(),
            };
    }

    private byte[] Mac(string? time, string body) =>
        HMACSHA256.HashData(Encoding.UTF8.GetBytes(merchant.Secret), Encoding.UTF8.GetBytes($"{time}.{body}"));

    private JsonElement Verified(ProviderMessage message)
    {
        Require(message.Status == 200, PaymentErrors.OfStatus(message.Status));
        var time = message.Header("Wallet-Time");
        link.RequireFresh(time);
        Require(
            CryptographicOperations.FixedTimeEquals(
                Mac(time, message.Text),
                Convert.FromHexString(message.Header("Wallet-Signature") ?? "")
            ),
            PaymentErrors.BadSignature
        );
        return JsonElement.Parse(message.Body);
    }

    private async Task<JsonElement> Send(string action, object body) => Verified(await Post(action, body));

    private Task<ProviderMessage> Post(string action, object body)
    {
        var (json, time) = (JsonSerializer.Serialize(body), $"{link.Now.ToUnixTimeSeconds()}");
        return link.Send(
            $"/wallet/{action}",
            new StringContent(json, Encoding.UTF8, "application/json"),
            ("Wallet-Time", time),
            ("Wallet-Signature", Convert.ToHexStringLower(Mac(time, json)))
        );
    }
}
