using System.Collections.Concurrent;
using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Web;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Primitives;
using Modules.Dues;
using Fields = System.Collections.Generic.Dictionary<string, string>;

namespace Demo.Simulate;

/// <summary>支付宝's gateway and its cashier. Comments name the repository on GitHub in which a rule was read.</summary>
internal static class FakeAlipay
{
    private const string FaceToFace = "alipay.trade.precreate";
    private static readonly Encoding Gbk = CodePagesEncodingProvider.Instance.GetEncoding("GBK")!;
    private static readonly JsonSerializerOptions Unescaped = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>alipay/alipay-sdk-java-all, AlipayTradeWapPayModel.java; alipay/ai, webpay-interface-contract.md.</summary>
    private static readonly Fields ProductCodes = new()
    {
        ["alipay.trade.wap.pay"] = "QUICK_WAP_WAY",
        ["alipay.trade.page.pay"] = "FAST_INSTANT_TRADE_PAY",
    };

    public static void Map(IEndpointRouteBuilder app, PaymentsPlayed bank)
    {
        var bills = new ConcurrentDictionary<Guid, byte[]>();
        app.MapGet("/downloadBillFile.resource", (Guid token) =>
            bills.TryRemove(token, out var zip) ? Results.Bytes(zip) : Results.NotFound()
        );
        app.MapPost("/gateway.do", async (HttpRequest request) =>
        {
            var form = FieldsOf(request.Query.Concat(await request.ReadFormAsync()));
            // alipay/alipay-sdk-nodejs-all, alipay.ts: the header trace_id, and error_response in place of the answer.
            request.HttpContext.Response.Headers["trace_id"] = Guid.NewGuid().ToString("N");
            // dedemao/alipay, issue 7: GBK unless Content-Type names a charset. smartwalle/alipay, 257: at times even then.
            var encoding =
                bank.IsOn(PaymentFault.Gbk) || request.GetTypedHeaders().ContentType?.Encoding is null
                    ? Gbk
                    : Encoding.UTF8;
            if (GatewayError(bank, form) is { } error)
            {
                return Json(JsonSerializer.Serialize(new { error_response = error }, Unescaped), encoding);
            }

            var answer = await Answer(bank, request, form, bills);
            answer.TryAdd("code", "10000");
            var json = JsonSerializer.Serialize(answer, Unescaped);
            return Json(
                $$"""{"{{form["method"].Replace('.', '_')}}_response":{{json}},"sign":"{{bank.Sign(encoding.GetBytes(json))}}"}""",
                encoding
            );
        });
    }

    /// <summary>
    /// 手机网站支付 and 电脑网站支付: the payer's browser brings the signed order, and until then a query finds nothing
    /// (Luncher/alipay, issue 14).
    /// </summary>
    public static void MapCashier(IEndpointRouteBuilder app, PaymentsPlayed bank) =>
        app.MapGet("/gateway.do", async (HttpRequest request) =>
            {
                var form = FieldsOf(request.Query);
                if (GatewayError(bank, form) is { } error)
                {
                    return PaymentsPlayed.Refuse(error["sub_code"]);
                }

                var order = OrderOf(form);
                if (CashierError(bank, request, form, order) is { } refusal)
                {
                    return PaymentsPlayed.Refuse(refusal);
                }

                await bank.Create(request.HttpContext, order);
                return PaymentsPlayed.Admit(request, order.Id);
            })
            .ExcludeFromDescription();

    public static HttpContent Callback(PaymentsPlayed bank, PlayedOrder order, string spoiler)
    {
        var encoding = bank.IsOn(PaymentFault.Gbk) ? Gbk : Encoding.UTF8;
        var form = new Fields(Trade(order, "gmt_payment"))
        {
            ["charset"] = NameOf(encoding),
            ["subject"] = "党费",
            ["app_id"] = order.Merchant,
            ["seller_id"] = order.Merchant,
            ["notify_type"] = "trade_status_sync",
            ["notify_time"] = $"{bank.Now:yyyy-MM-dd HH:mm:ss}",
        };
        var signed = new Fields(form)
        {
            ["sign"] = bank.Sign(encoding.GetBytes(Sorted(form) + spoiler)),
            ["sign_type"] = "RSA2",
        };
        return new StringContent(
            string.Join('&', signed.Select(field => $"{field.Key}={HttpUtility.UrlEncode(field.Value, encoding)}")),
            encoding,
            "application/x-www-form-urlencoded"
        );
    }

    private static IResult Json(string json, Encoding encoding) =>
        Results.Bytes(encoding.GetBytes(json), $"application/json;charset={NameOf(encoding)}");

    private static string NameOf(Encoding encoding) => encoding == Gbk ? "GBK" : "utf-8";

    /// <summary>What is refused before the call is looked at. These answers carry no signature.</summary>
    private static Fields? GatewayError(PaymentsPlayed bank, Fields form) =>
        !bank.Knows(form.GetValueOrDefault("app_id", "")) ? Error("isv.invalid-app-id", "40002")
        : !form.Remove("sign", out var sign) || !bank.IsSigned(Sorted(form), sign)
            ? Error("isv.invalid-signature", "40002")
        : bank.IsOn(PaymentFault.NotContracted) ? Error("isv.insufficient-isv-permissions", "40006")
        : bank.IsOn(PaymentFault.Busy) ? Error("isp.unknow-error", "20000")
        : null;

    private static string? CashierError(PaymentsPlayed bank, HttpRequest request, Fields form, PlayedOrder order) =>
        bank.Find(PayChannel.Alipay, order.Id) switch
        {
            // zoujingli/WeChatDeveloper, issue 50: 微信 blocks the cashier.
            _ when PaymentsPlayed.IsInWeChat(request) => "微信里打不开支付宝，请用浏览器打开",
            _ when bank.IsOn(PaymentFault.OnlyFaceToFace) => "isv.insufficient-isv-permissions",
            _ when ProductCodes.GetValueOrDefault(order.Product)
                    != $"{JsonNode.Parse(form["biz_content"])!["product_code"]}" => "ACQ.INVALID_PARAMETER",
            // AlipayTradeWapPayModel.java: time_expire lies at least a minute ahead.
            null when order.Expires < bank.Now.AddMinutes(1) => "ACQ.INVALID_PARAMETER",
            { State: TradeState.Closed } => "ACQ.TRADE_HAS_CLOSE",
            { State: TradeState.Paid } => "TRADE_HAS_SUCCESS",
            _ => null,
        };

    private static PlayedOrder OrderOf(Fields form)
    {
        var content = JsonNode.Parse(form["biz_content"])!;
        return new PlayedOrder(
            PayChannel.Alipay,
            form["app_id"],
            $"{content["out_trade_no"]}",
            Money.Parse($"{content["total_amount"]}")!.Value,
            DateTimeOffset.Parse($"{content["time_expire"]}+08:00", CultureInfo.InvariantCulture),
            form["notify_url"],
            form.GetValueOrDefault("return_url")
        )
        {
            Product = form["method"],
        };
    }

    private static Fields FieldsOf(IEnumerable<KeyValuePair<string, StringValues>> fields) =>
        fields
            .DistinctBy(static field => field.Key)
            .ToDictionary(static field => field.Key, static field => field.Value.ToString());

    private static async Task<Fields> Answer(
        PaymentsPlayed bank,
        HttpRequest request,
        Fields form,
        ConcurrentDictionary<Guid, byte[]> bills
    )
    {
        var content = JsonNode.Parse(form["biz_content"])!;
        var (id, refund) = ($"{content["out_trade_no"]}", $"{content["out_request_no"]}");
        switch (form["method"], bank.Find(PayChannel.Alipay, id))
        {
            // alipay/ai, product-decision.md: a product for shop counters, which a web site has no contract for.
            case (FaceToFace, _):
                return bank.IsOn(PaymentFault.OnlyFaceToFace)
                    ? new() { ["qr_code"] = await bank.Create(request.HttpContext, OrderOf(form) with { Back = null }) }
                    : Error("ACQ.ACCESS_FORBIDDEN");
            case ("alipay.data.dataservice.bill.downloadurl.query", _):
                var (token, lines) = (
                    Guid.NewGuid(),
                    bank.Statement(
                        PayChannel.Alipay,
                        form["app_id"],
                        DateOnly.Parse($"{content["bill_date"]}", CultureInfo.InvariantCulture)
                    )
                );
                return lines is { Count: > 0 } && bills.TryAdd(token, Bill(lines))
                    ? new()
                    {
                        ["bill_download_url"] =
                            $"{PaymentsPlayed.Origin(request)}/downloadBillFile.resource?token={token}",
                    }
                    : Error(lines is null ? "BILL_NOT_EXIST" : "NO_BILL_DATA");
            case ("alipay.trade.query", { } order):
                return Trade(order, "send_pay_date");
            case ("alipay.trade.close", { } order):
                return bank.Close(order) ? [] : Error("ACQ.TRADE_STATUS_ERROR");
            case ("alipay.trade.refund", { } order):
                // alipay/ai, common-trade-contract.md: only fund_change=Y says that money has moved.
                return await bank.Refund(order, refund, Money.Parse($"{content["refund_amount"]}")!.Value) switch
                {
                    RefundAnswer.Failed => Error("ACQ.SELLER_BALANCE_NOT_ENOUGH"),
                    RefundAnswer.Impossible => Error("ACQ.TRADE_HAS_FINISHED"),
                    var answer => new() { ["fund_change"] = answer == RefundAnswer.Done ? "Y" : "N" },
                };
            case ("alipay.trade.fastpay.refund.query", { } order):
                return order.Refunds.ContainsKey(refund) ? new() { ["refund_status"] = "REFUND_SUCCESS" } : [];
            default:
                return Error("ACQ.TRADE_NOT_EXIST");
        }
    }

    private static byte[] Bill(List<(string Order, ProviderLine Line)> lines)
    {
        using var bytes = new MemoryStream();
        using (var zip = new ZipArchive(bytes, ZipArchiveMode.Create, leaveOpen: true, Gbk))
        using (var csv = new StreamWriter(zip.CreateEntry("模拟_业务明细.csv").Open(), Gbk))
        {
            csv.WriteLine("#支付宝业务明细查询\n商户订单号,业务类型,商家实收（元）,退款批次号/请求号,服务费（元）");
            foreach (var (order, (id, fen, fee)) in lines)
            {
                csv.WriteLine(
                    $"{order}\t,{(fen < 0 ? "退款" : "交易")}\t,{Money.Text(fen)},{(fen < 0 ? id : "")}\t,{Money.Text(-fee)}"
                );
            }

            csv.WriteLine("#业务明细列表结束");
        }

        return bytes.ToArray();
    }

    private static Fields Trade(PlayedOrder order, string paidAt) =>
        new()
        {
            ["out_trade_no"] = order.Id,
            ["total_amount"] = Money.Text(order.Fen),
            // A trade that was refunded in full is reported as closed.
            ["trade_status"] =
                order.State == TradeState.Waiting ? "WAIT_BUYER_PAY"
                : order.State == TradeState.Closed || order.Refunds.Values.Sum(static refund => refund.Fen) == order.Fen
                    ? "TRADE_CLOSED"
                : "TRADE_SUCCESS",
            [paidAt] = $"{order.PaidAt:yyyy-MM-dd HH:mm:ss}",
        };

    private static Fields Error(string subCode, string code = "40004") =>
        new()
        {
            ["code"] = code,
            ["sub_code"] = subCode,
            ["sub_msg"] = "业务处理失败",
        };

    private static string Sorted(Fields form) =>
        string.Join('&', form.Keys.Order(StringComparer.Ordinal).Select(key => $"{key}={form[key]}"));
}
