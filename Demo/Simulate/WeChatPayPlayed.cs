using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Grains.Dues;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Demo.Simulate;

/// <summary>微信支付 APIv3.</summary>
internal static class WeChatPayPlayed
{
    public static void Map(IEndpointRouteBuilder app, PaymentsPlayed bank) =>
        app.Map("/v3/{**path}", async (string path, HttpRequest request) =>
        {
            var body = await PaymentsPlayed.BodyOf(request);
            var auth = request
                .Headers.Authorization.ToString()
                .Split(' ', ',')
                .Skip(1)
                .Select(static it => it.Split('=', 2))
                .ToLookup(static it => it[0], static it => it[^1].Trim('"'));
            string Auth(string name) => auth[name].FirstOrDefault("");
            return bank.IsSigned(
                $"{request.Method}\n{request.Path}{request.QueryString}\n{Auth("timestamp")}\n{Auth("nonce_str")}\n{body}\n",
                Auth("signature")
            )
                ? await Answer(
                    bank,
                    request,
                    path.Split('/'),
                    Auth("mchid"),
                    body.Length > 0 ? JsonNode.Parse(body)! : new JsonObject()
                )
                : Error(401, "SIGN_ERROR");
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
                spoiler
            )
            .ToContent();
    }

    private static async Task<IResult> Answer(
        PaymentsPlayed bank,
        HttpRequest request,
        string[] path,
        string merchant,
        JsonNode json
    )
    {
        switch (path)
        {
            case ["pay", "transactions", "h5"]:
                var created = new PlayedOrder(
                    PayChannel.WeChat,
                    merchant,
                    $"{json["out_trade_no"]}",
                    (long)json["amount"]!["total"]!,
                    (DateTimeOffset)json["time_expire"]!,
                    $"{json["notify_url"]}",
                    null
                );
                return Signed(bank, new { h5_url = await bank.Create(request.HttpContext, created) });
            case ["pay", "transactions", "out-trade-no", var id, .. var rest]:
                return bank.Find(PayChannel.WeChat, id) is not { } order ? Error(404, "ORDER_NOT_EXIST")
                    : rest is not ["close"] ? Signed(bank, Transaction(order))
                    : bank.Close(order) ? Results.NoContent()
                    : Error(400, "ORDERPAID");
            case ["refund", "domestic", "refunds"]:
                var refund = await bank.Refund(
                    bank.Find(PayChannel.WeChat, $"{json["out_trade_no"]}"),
                    $"{json["out_refund_no"]}",
                    (long)json["amount"]!["refund"]!
                );
                return refund == RefundAnswer.Failed
                    ? Error(403, "NOT_ENOUGH")
                    : Signed(bank, new { status = refund == RefundAnswer.Processing ? "PROCESSING" : "SUCCESS" });
            case ["bill", "tradebill"] or ["billdownload", "file"]:
                var day = DateOnly.Parse(request.Query["bill_date"]!, CultureInfo.InvariantCulture);
                return bank.Statement(PayChannel.WeChat, merchant, day) switch
                {
                    null => Error(400, "STATEMENT_CREATING"),
                    [] => Error(400, "NO_STATEMENT_EXIST"),
                    var lines when path[1] == "file" => Results.Bytes(Bill(lines)),
                    var lines => Signed(
                        bank,
                        new
                        {
                            hash_type = "SHA1",
                            hash_value = Convert.ToHexStringLower(
                                CryptographicOperations.HashData(new HashAlgorithmName("SHA1"), Bill(lines))
                            ),
                            download_url = $"{PaymentsPlayed.Origin(request)}/v3/billdownload/file?bill_date={day:O}",
                        }
                    ),
                };
            default:
                return Error(404, "NOT_FOUND");
        }
    }

    private static byte[] Bill(List<(string Order, ProviderLine Line)> lines) =>
        Encoding.UTF8.GetBytes(
            string.Join(
                "\r\n",
                [
                    "商户订单号,交易状态,货币种类,应结订单金额,商户退款单号,退款金额,手续费",
                    .. lines.Select(static it =>
                        it.Line.Fen < 0
                            ? $"`{it.Order},`REFUND,`CNY,`0.00,`{it.Line.Id},`{Money.Text(-it.Line.Fen)},`{Money.Text(it.Line.Fee)}000"
                            : $"`{it.Order},`SUCCESS,`CNY,`{Money.Text(it.Line.Fen)},`0,`0.00,`{Money.Text(it.Line.Fee)}000"
                    ),
                    "总交易单数,手续费总金额",
                    $"`{lines.Count},`{Money.Text(lines.Sum(static it => it.Line.Fee))}",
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

    private static IResult Error(int status, string code) => Results.Json(new { code }, statusCode: status);

    private static SignedJson Signed(PaymentsPlayed bank, object body, string spoiler = "")
    {
        var (json, time, nonce) = (
            JsonSerializer.Serialize(body),
            $"{bank.Now.ToUnixTimeSeconds()}",
            RandomNumberGenerator.GetHexString(32)
        );
        return new SignedJson(
            json,
            ("Wechatpay-Serial", "simulated"),
            ("Wechatpay-Timestamp", time),
            ("Wechatpay-Nonce", nonce),
            ("Wechatpay-Signature", bank.Sign($"{time}\n{nonce}\n{json}\n{spoiler}"))
        );
    }
}
