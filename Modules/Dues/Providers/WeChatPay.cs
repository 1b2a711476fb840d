using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using static Modules.Dues.ProviderLink;

namespace Modules.Dues;

/// <summary>微信支付 APIv3: RSA-signed headers, and callbacks encrypted with AES-GCM.</summary>
internal sealed class WeChatPay(ProviderLink link, Merchant merchant) : IPaymentProvider
{
    public const int SecretBytes = 32;
    private const string OrdersPath = "/v3/pay/transactions/out-trade-no";
    private const string RefundsPath = "/v3/refund/domestic/refunds";
    private const string RequestId = "Request-ID";
    private const string Signature = "Wechatpay-Signature";
    private const int TagBytes = 16;

    /// <summary>A day's statement is there at ten the next morning.</summary>
    private const int StatementHour = 10;

    public PayProduct[] Products => merchant.Contracted();

    public WeChatOpenIds OpenIds { get; } = new(link, merchant);

    public async Task<Cashier> Create(NewTrade trade)
    {
        var order = new Dictionary<string, object?>
        {
            ["appid"] = merchant.App,
            ["mchid"] = merchant.Id,
            ["description"] = NewTrade.Subject,
            ["out_trade_no"] = trade.Order,
            ["notify_url"] = trade.Callback,
            ["time_expire"] = $"{trade.Expires.ToOffset(China):yyyy-MM-ddTHH:mm:sszzz}",
            ["amount"] = new { total = trade.Fen, currency = Money.Currency },
        };
        switch (trade.Product)
        {
            case PayProduct.Native:
                return new Cashier(await Order("native", "code_url"));
            case PayProduct.Jsapi:
                order["payer"] = new { openid = trade.OpenId };
                var package = $"prepay_id={await Order("jsapi", "prepay_id")}";
                return new Cashier(package, PayRequest(package));
            default:
                // The order would be taken, and the payer then turned away at the cashier.
                Require(
                    trade.Return.IsLoopback || !IPAddress.IsLoopback(trade.PayerAddress),
                    PaymentErrors.PayerAddress
                );
                order["scene_info"] = new { payer_client_ip = $"{trade.PayerAddress}", h5_info = new { type = "Wap" } };
                var page = await Order("h5", "h5_url");
                return new Cashier($"{page}&redirect_url={Uri.EscapeDataString(trade.Return.AbsoluteUri)}");
        }

        async Task<string> Order(string product, string field) =>
            Verified(await Send($"/v3/pay/transactions/{product}", order)).GetProperty(field).GetString()!;
    }

    public async Task<Trade> Query(string order)
    {
        var answer = await Send($"{OrdersPath}/{order}?mchid={merchant.Id}");
        if (ErrorOf(answer) != "ORDER_NOT_EXIST")
        {
            return TradeOf(Verified(answer));
        }

        // This is the one answer from which hub check can tell that ProviderKey is wrong.
        if (answer.Header(Signature) is not null)
        {
            RequireSigned(answer);
        }

        return new Trade(order, TradeState.Unknown);
    }

    public Task Close(string order) => Send($"{OrdersPath}/{order}/close", new { mchid = merchant.Id });

    public async Task<bool> Refund(string order, string refund, long fen, long total)
    {
        var answer = await Send($"{RefundsPath}/{refund}");
        if (answer.Status == 404)
        {
            var amount = new
            {
                refund = fen,
                total,
                currency = Money.Currency,
            };
            answer = await Send(
                RefundsPath,
                new
                {
                    out_trade_no = order,
                    out_refund_no = refund,
                    amount,
                }
            );
        }

        return Verified(answer).Field("status") switch
        {
            "SUCCESS" => true,
            "CLOSED" => throw new ProviderException(PaymentErrors.RefundClosed, answer.Header(RequestId)),
            "ABNORMAL" => throw new ProviderException(PaymentErrors.RefundAbnormal, answer.Header(RequestId)),
            _ => false,
        };
    }

    public Trade ReadCallback(ProviderMessage callback)
    {
        var resource = Verified(callback).GetProperty("resource");
        var (cipher, secret) = (
            resource.GetProperty("ciphertext").GetBytesFromBase64(),
            Encoding.UTF8.GetBytes(merchant.Secret)
        );
        Require(secret.Length == SecretBytes && cipher.Length > TagBytes, PaymentErrors.Secret);
        var plain = new byte[cipher.Length - TagBytes];
        using var aes = new AesGcm(secret, TagBytes);
        try
        {
            aes.Decrypt(
                Encoding.UTF8.GetBytes(resource.Field("nonce")),
                cipher.AsSpan(..^TagBytes),
                cipher.AsSpan(^TagBytes..),
                plain,
                Encoding.UTF8.GetBytes(resource.Field("associated_data"))
            );
        }
        catch (AuthenticationTagMismatchException)
        {
            throw new ProviderException(PaymentErrors.Secret);
        }

        return TradeOf(JsonElement.Parse(plain));
    }

    public async Task<IReadOnlyList<ProviderLine>?> Statement(DateOnly day)
    {
        var answer = await Send($"/v3/bill/tradebill?bill_date={day:yyyy-MM-dd}&bill_type=ALL");
        if (ErrorOf(answer) == "STATEMENT_CREATING" || (answer.Status == 400 && !link.IsOver(day, StatementHour)))
        {
            return null;
        }

        if (ErrorOf(answer) == "NO_STATEMENT_EXIST")
        {
            return [];
        }

        var bill = Verified(answer);
        var file = await Send(new Uri(bill.Field("download_url")).PathAndQuery);
        var hash = CryptographicOperations.HashData(new HashAlgorithmName(bill.Field("hash_type")), file.Body);
        Require(
            hash.AsSpan().SequenceEqual(Convert.FromHexString(bill.Field("hash_value"))),
            ProviderError.Outage("DamagedStatement")
        );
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

    /// <summary>Empty also where a proxy on the way has answered with a page of its own.</summary>
    private static string ErrorOf(ProviderMessage answer) =>
        answer is { Status: >= 400, Body: [(byte)'{', ..] } ? JsonElement.Parse(answer.Body).Field("code") : "";

    private WeChatPayRequest PayRequest(string package)
    {
        var (time, nonce) = ($"{link.Now.ToUnixTimeSeconds()}", RandomNumberGenerator.GetHexString(32));
        var signature = link.Keys.Sign($"{merchant.App}\n{time}\n{nonce}\n{package}\n");
        return new WeChatPayRequest(merchant.App, time, nonce, package, "RSA", signature);
    }

    private Trade TradeOf(JsonElement json)
    {
        Require(json.Field("mchid") == merchant.Id, PaymentErrors.OtherMerchant);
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
        if (message.Status != 200)
        {
            throw new ProviderException(
                PaymentErrors.OfWeChat(message.Status, ErrorOf(message)),
                message.Header(RequestId)
            );
        }

        RequireSigned(message);
        return JsonElement.Parse(message.Body);
    }

    private void RequireSigned(ProviderMessage message)
    {
        var (time, signature) = (message.Header("Wechatpay-Timestamp"), message.Header(Signature) ?? "");
        Require(!signature.StartsWith("WECHATPAY/SIGNTEST/", StringComparison.Ordinal), PaymentErrors.SignatureTest);
        link.Verify(
            $"{time}\n{message.Header("Wechatpay-Nonce")}\n{message.Text}\n",
            signature,
            message.Header("Wechatpay-Serial"),
            message.Header(RequestId)
        );
        link.RequireFresh(time);
    }

    private Task<ProviderMessage> Send(string path, object? body = null)
    {
        var (json, time, nonce) = (
            body is null ? "" : JsonSerializer.Serialize(body),
            link.Now.ToUnixTimeSeconds(),
            RandomNumberGenerator.GetHexString(32)
        );
        var signature = link.Keys.Sign($"{(body is null ? "GET" : "POST")}\n{path}\n{time}\n{nonce}\n{json}\n");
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
