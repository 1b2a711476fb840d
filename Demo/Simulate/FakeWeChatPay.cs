using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Modules.Dues;

namespace Demo.Simulate;

/// <summary>
/// 微信支付 APIv3. The rules are those of github.com/wechatpay-apiv3/wechatpay-skills, under
/// wechatpay-basic-payment/references; comments name the file. The payer's side is <see cref="FakeWeChatCashier"/>.
/// </summary>
internal static class FakeWeChatPay
{
    public const string MerchantSerial = "5157F09EFDC096DE15EBE81A47057A7232F1B8E1";
    public const string PublicKeyId = "PUB_KEY_ID_0000000000000000000000000000000000";
    private static readonly TimeSpan MaxClockError = TimeSpan.FromMinutes(5);

    public static void Map(IEndpointRouteBuilder app, PaymentsPlayed bank) =>
        app.Map("/v3/{**path}", async (string path, HttpRequest request) =>
        {
            var body = await PaymentsPlayed.BodyOf(request);
            var auth = request
                .Headers.Authorization.ToString()
                .Split(' ', ',')
                .Skip(1)
                .Select(static field => field.Split('=', 2))
                .ToLookup(static field => field[0], static field => field[^1].Trim('"'));
            string Auth(string name) => auth[name].FirstOrDefault("");

            request.HttpContext.Response.Headers["Request-ID"] = $"{RandomNumberGenerator.GetHexString(40)}-0";
            // 排障手册.md, 268443699: the serial belongs to the key, and the clock is at most five minutes off.
            var isSigned =
                bank.Knows(Auth("mchid"))
                && Auth("serial_no") == MerchantSerial
                && long.TryParse(Auth("timestamp"), CultureInfo.InvariantCulture, out var seconds)
                && Math.Abs(bank.Now.ToUnixTimeSeconds() - seconds) <= MaxClockError.TotalSeconds
                && bank.IsSigned(
                    $"{request.Method}\n{request.Path}{request.QueryString}\n{seconds}\n{Auth("nonce_str")}\n{body}\n",
                    Auth("signature")
                );
            if (!isSigned)
            {
                return Results.Json(new { code = "SIGN_ERROR" }, statusCode: 401);
            }

            // SKIT.FlurlHttpClient.Wechat, Basic_Certificate2PublicKey.md: the request's serial picks the answer's key.
            var withCertificate =
                bank.IsOn(PaymentFault.KeyChanging) && request.Headers["Wechatpay-Serial"] != PublicKeyId;
            var json = body.Length > 0 ? JsonNode.Parse(body)! : new JsonObject();
            // 排障手册.md, 268447840.
            var answer = bank.IsOn(PaymentFault.Busy)
                ? new Error(429, "FREQUENCY_LIMITED")
                : await Answer(bank, request, path.Split('/'), Auth("mchid"), json);
            return answer switch
            {
                IResult unsigned => unsigned,
                Error error => Signed(bank, new { code = error.Code }, withCertificate, status: error.Status),
                _ => Signed(bank, answer, withCertificate),
            };
        });

    public static HttpContent Callback(PaymentsPlayed bank, PlayedOrder order, string spoiler)
    {
        var (plain, nonce) = (
            JsonSerializer.SerializeToUtf8Bytes(Transaction(order)),
            RandomNumberGenerator.GetHexString(12)
        );
        var ciphertext = new byte[plain.Length + 16];
        using var aes = new AesGcm(Encoding.ASCII.GetBytes(bank.Secret), 16);
        aes.Encrypt(
            Encoding.ASCII.GetBytes(nonce),
            plain,
            ciphertext.AsSpan(0, plain.Length),
            ciphertext.AsSpan(plain.Length),
            "transaction"u8
        );
        return Signed(
                bank,
                new
                {
                    id = Guid.NewGuid(),
                    event_type = "TRANSACTION.SUCCESS",
                    resource_type = "encrypt-resource",
                    resource = new
                    {
                        algorithm = "AEAD_AES_256_GCM",
                        ciphertext,
                        nonce,
                        associated_data = "transaction",
                    },
                },
                bank.IsOn(PaymentFault.KeyChanging),
                spoiler
            )
            .ToContent();
    }

    private static async Task<object> Answer(
        PaymentsPlayed bank,
        HttpRequest request,
        string[] path,
        string merchant,
        JsonNode json
    )
    {
        switch (path)
        {
            case ["pay", "transactions", ("h5" or "native" or "jsapi") and var product]:
                return await Create(bank, request, product, merchant, json);
            case ["pay", "transactions", "out-trade-no", var id, .. var rest]:
                return bank.Find(PayChannel.WeChat, id) is not { } order ? new Error(404, "ORDER_NOT_EXIST")
                    : rest is not ["close"] ? Transaction(order)
                    : bank.Close(order) ? Results.NoContent()
                    : new Error(400, "ORDERPAID");
            case ["refund", "domestic", "refunds"]:
                var paid = bank.Find(PayChannel.WeChat, $"{json["out_trade_no"]}");
                return Refund(await bank.Refund(paid, $"{json["out_refund_no"]}", (long)json["amount"]!["refund"]!));
            case ["refund", "domestic", "refunds", var refund]:
                var refunded = bank.Orders.Values.FirstOrDefault(one =>
                    one.Refunds.ContainsKey(refund) || one.UnpaidRefunds.ContainsKey(refund)
                );
                return refunded is null
                    ? new Error(404, "RESOURCE_NOT_EXISTS")
                    : Refund(await bank.Refund(refunded, refund, refunded.UnpaidRefunds.GetValueOrDefault(refund).Fen));
            case ["bill", "tradebill"] or ["billdownload", "file"]:
                var day = DateOnly.Parse(request.Query["bill_date"]!, CultureInfo.InvariantCulture);
                return bank.Statement(PayChannel.WeChat, merchant, day) switch
                {
                    null => new Error(400, "STATEMENT_CREATING"),
                    [] => new Error(400, "NO_STATEMENT_EXIST"),
                    var lines when path[1] == "file" => Results.Bytes(Bill(lines)),
                    var lines => new
                    {
                        hash_type = "SHA1",
                        hash_value = Convert.ToHexStringLower(
                            CryptographicOperations.HashData(new HashAlgorithmName("SHA1"), Bill(lines))
                        ),
                        download_url = $"{PaymentsPlayed.Origin(request)}/v3/billdownload/file?bill_date={day:O}",
                    },
                };
            default:
                return new Error(404, "NOT_FOUND");
        }
    }

    private static async Task<object> Create(
        PaymentsPlayed bank,
        HttpRequest request,
        string product,
        string merchant,
        JsonNode json
    )
    {
        var order = new PlayedOrder(
            PayChannel.WeChat,
            merchant,
            $"{json["out_trade_no"]}",
            (long)json["amount"]!["total"]!,
            (DateTimeOffset)json["time_expire"]!,
            $"{json["notify_url"]}",
            null
        )
        {
            Product = product,
            Terms = $"{product} {json.ToJsonString()}",
        };
        var (openId, address) = ($"{json["payer"]?["openid"]}", $"{json["scene_info"]?["payer_client_ip"]}");
        // 排障手册.md: part 一, and the errors 268445527, 268501013, 268498689, 268447914 and 268498688.
        var refusal = bank.Find(PayChannel.WeChat, order.Id) switch
        {
            _ when bank.IsOn(PaymentFault.NotContracted) => new Error(403, "NO_AUTH"),
            _ when $"{json["appid"]}" != merchant => new Error(400, "APPID_MCHID_NOT_MATCH"),
            _ when (product, openId, address) is ("jsapi", "", _) or ("h5", _, "") => new Error(400, "PARAM_ERROR"),
            { State: TradeState.Paid } => new Error(400, "ORDERPAID"),
            { State: TradeState.Closed } => new Error(400, "ORDER_CLOSED"),
            { } first when first.Terms != order.Terms => new Error(400, "INVALID_REQUEST"),
            _ => null,
        };
        if (refusal is not null)
        {
            return refusal;
        }

        await bank.Create(request.HttpContext, order);
        var prepay = bank.WeChat.Issue(order, openId, address);
        var page = $"{bank.CashierOf(request)}/pay/{product}?prepay_id={prepay}";
        return product switch
        {
            "h5" => new { h5_url = page },
            // The real one begins with weixin://. This one can be scanned with any camera.
            "native" => new { code_url = page },
            _ => new { prepay_id = prepay },
        };
    }

    /// <summary>排障手册.md, part 五.</summary>
    private static object Refund(RefundAnswer answer) =>
        answer switch
        {
            RefundAnswer.Failed => new Error(403, "NOT_ENOUGH"),
            RefundAnswer.Processing => new { status = "PROCESSING" },
            RefundAnswer.Closed => new { status = "CLOSED" },
            RefundAnswer.Impossible => new { status = "ABNORMAL" },
            _ => new { status = "SUCCESS" },
        };

    private static byte[] Bill(List<(string Order, ProviderLine Line)> lines) =>
        Encoding.UTF8.GetBytes(
            string.Join(
                "\r\n",
                [
                    "商户订单号,交易状态,货币种类,应结订单金额,商户退款单号,退款金额,手续费",
                    .. lines.Select(static row =>
                        row.Line.Fen < 0
                            ? $"`{row.Order},`REFUND,`CNY,`0.00,`{row.Line.Id},`{Money.Text(-row.Line.Fen)},`{Money.Text(row.Line.Fee)}000"
                            : $"`{row.Order},`SUCCESS,`CNY,`{Money.Text(row.Line.Fen)},`0,`0.00,`{Money.Text(row.Line.Fee)}000"
                    ),
                    "总交易单数,手续费总金额",
                    $"`{lines.Count},`{Money.Text(lines.Sum(static row => row.Line.Fee))}",
                ]
            )
        );

    private static object Transaction(PlayedOrder order) =>
        new
        {
            appid = order.Merchant,
            mchid = order.Merchant,
            out_trade_no = order.Id,
            trade_state = order.State switch
            {
                TradeState.Paid => "SUCCESS",
                TradeState.Closed => "CLOSED",
                _ => "NOTPAY",
            },
            success_time = $"{order.PaidAt:yyyy-MM-ddTHH:mm:sszzz}",
            amount = new { total = order.Fen, currency = "CNY" },
        };

    private static SignedJson Signed(
        PaymentsPlayed bank,
        object body,
        bool withCertificate,
        string spoiler = "",
        int status = StatusCodes.Status200OK
    )
    {
        var (json, time, nonce) = (
            JsonSerializer.Serialize(body),
            $"{bank.Now.ToUnixTimeSeconds()}",
            RandomNumberGenerator.GetHexString(32)
        );
        return new SignedJson(
            json,
            ("Wechatpay-Serial", withCertificate ? bank.Certificate.SerialNumber : PublicKeyId),
            ("Wechatpay-Timestamp", time),
            ("Wechatpay-Nonce", nonce),
            ("Wechatpay-Signature", bank.Sign($"{time}\n{nonce}\n{json}\n{spoiler}", withCertificate))
        )
        {
            Status = status,
        };
    }

    private sealed record Error(int Status, string Code);
}
