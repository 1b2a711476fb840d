using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using static Grains.Dues.ProviderLink;

namespace Grains.Dues;

/// <summary>微信支付 APIv3, H5 payments: RSA-signed headers, and callbacks encrypted with AES-GCM.</summary>
internal sealed class WeChatPay(ProviderLink link, Merchant merchant) : IPaymentProvider
{
    private const string Orders = "/v3/pay/transactions/out-trade-no";
    private const int TagBytes = 16;

    public async Task<string> Create(NewTrade trade)
    {
        var answer = Verified(
            await Send(
                "/v3/pay/transactions/h5",
                new
                {
                    appid = merchant.App,
                    mchid = merchant.Id,
                    description = NewTrade.Subject,
                    out_trade_no = trade.Order,
                    notify_url = trade.Callback,
                    time_expire = $"{trade.Expires.ToOffset(China):yyyy-MM-ddTHH:mm:sszzz}",
                    amount = new { total = trade.Fen, currency = Money.Currency },
                    scene_info = new { payer_client_ip = trade.PayerAddress, h5_info = new { type = "Wap" } },
                }
            )
        );
        return $"{answer.GetProperty("h5_url")}&redirect_url={Uri.EscapeDataString(trade.Return.AbsoluteUri)}";
    }

    public async Task<Trade> Query(string order)
    {
        var answer = await Send($"{Orders}/{order}?mchid={merchant.Id}");
        return ErrorOf(answer) == "ORDER_NOT_EXIST" ? new Trade(order, TradeState.Unknown) : TradeOf(Verified(answer));
    }

    public Task Close(string order) => Send($"{Orders}/{order}/close", new { mchid = merchant.Id });

    public async Task<bool> Refund(string order, string refund, long fen, long total) =>
        Verified(
                await Send(
                    "/v3/refund/domestic/refunds",
                    new
                    {
                        out_trade_no = order,
                        out_refund_no = refund,
                        amount = new
                        {
                            refund = fen,
                            total,
                            currency = Money.Currency,
                        },
                    }
                )
            )
            .Field("status") == "SUCCESS";

    public Trade ReadCallback(ProviderMessage callback)
    {
        var resource = Verified(callback).GetProperty("resource");
        var cipher = resource.GetProperty("ciphertext").GetBytesFromBase64();
        Require(cipher.Length > TagBytes, "empty callback");
        var plain = new byte[cipher.Length - TagBytes];
        using var aes = new AesGcm(Encoding.UTF8.GetBytes(merchant.Secret), TagBytes);
        aes.Decrypt(
            Encoding.UTF8.GetBytes(resource.Field("nonce")),
            cipher.AsSpan(..^TagBytes),
            cipher.AsSpan(^TagBytes..),
            plain,
            Encoding.UTF8.GetBytes(resource.Field("associated_data"))
        );
        return TradeOf(JsonElement.Parse(plain));
    }

    public async Task<IReadOnlyList<ProviderLine>> Statement(DateOnly day)
    {
        var answer = await Send($"/v3/bill/tradebill?bill_date={day:yyyy-MM-dd}&bill_type=ALL");
        if (ErrorOf(answer) == "NO_STATEMENT_EXIST")
        {
            return [];
        }

        var bill = Verified(answer);
        var file = await Send(new Uri(bill.Field("download_url")).PathAndQuery);
        var hash = CryptographicOperations.HashData(new HashAlgorithmName(bill.Field("hash_type")), file.Body);
        Require(hash.AsSpan().SequenceEqual(Convert.FromHexString(bill.Field("hash_value"))), "damaged statement");
        return
        [
            .. Table(file.Text)
                .Select(static cell =>
                    cell("交易状态") == "REFUND"
                        ? new ProviderLine(cell("商户退款单号"), -Fen(cell("退款金额")), -Fen(cell("手续费")))
                        : new ProviderLine(cell("商户订单号"), Fen(cell("应结订单金额")), Fen(cell("手续费")))
                ),
        ];
    }

    private static string ErrorOf(ProviderMessage answer) =>
        answer.Status >= 400 ? JsonElement.Parse(answer.Body).Field("code") : "";

    private Trade TradeOf(JsonElement json)
    {
        Require(json.Field("mchid") == merchant.Id, "another merchant");
        var order = json.Field("out_trade_no");
        return json.Field("trade_state") switch
        {
            "SUCCESS" or "REFUND" => new Trade(
                order,
                TradeState.Paid,
                json.GetProperty("amount").GetProperty("total").GetInt64(),
                json.GetProperty("amount").Field("currency"),
                json.GetProperty("success_time").GetDateTimeOffset()
            ),
            "CLOSED" or "REVOKED" or "PAYERROR" => new Trade(order, TradeState.Closed),
            _ => new Trade(order, TradeState.Waiting),
        };
    }

    private JsonElement Verified(ProviderMessage message)
    {
        Require(message.Status == 200, $"status {message.Status}");
        var time = message.Header("Wechatpay-Timestamp");
        link.RequireFresh(time);
        link.Verify(
            $"{time}\n{message.Header("Wechatpay-Nonce")}\n{message.Text}\n",
            message.Header("Wechatpay-Signature")
        );
        return JsonElement.Parse(message.Body);
    }

    private Task<ProviderMessage> Send(string path, object? body = null)
    {
        var (json, time, nonce) = (
            body is null ? "" : JsonSerializer.Serialize(body),
            link.Now.ToUnixTimeSeconds(),
            RandomNumberGenerator.GetHexString(32)
        );
        var signature = link.Sign($"{(body is null ? "GET" : "POST")}\n{path}\n{time}\n{nonce}\n{json}\n");
        return link.Send(
            path,
            body is null ? null : new StringContent(json, Encoding.UTF8, "application/json"),
            ("Wechatpay-Serial", merchant.ProviderSerial),
            (
                "Authorization",
                $"WECHATPAY2-SHA256-RSA2048 mchid=\"{merchant.Id}\",nonce_str=\"{nonce}\",timestamp=\"{time}\",serial_no=\"{merchant.Serial}\",signature=\"{signature}\""
            )
        );
    }
}
