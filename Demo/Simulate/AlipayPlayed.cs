using System.Collections.Concurrent;
using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Grains.Dues;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Fields = System.Collections.Generic.Dictionary<string, string>;

namespace Demo.Simulate;

/// <summary>支付宝's gateway.</summary>
internal static class AlipayPlayed
{
    public static void Map(IEndpointRouteBuilder app, PaymentsPlayed bank)
    {
        var bills = new ConcurrentDictionary<Guid, byte[]>();
        app.MapGet("/downloadBillFile.resource", (Guid token) =>
            bills.TryRemove(token, out var zip) ? Results.Bytes(zip) : Results.NotFound()
        );
        app.MapPost("/gateway.do", async (HttpRequest request) =>
        {
            var form = (await request.ReadFormAsync()).ToDictionary(
                static it => it.Key,
                static it => it.Value.ToString()
            );
            var answer =
                form.Remove("sign", out var sign) && bank.IsSigned(Sorted(form), sign)
                    ? await Answer(bank, request, form, bills)
                    : Error("isv.invalid-signature");
            answer.TryAdd("code", "10000");
            var json = JsonSerializer.Serialize(answer);
            return Results.Text(
                $$"""{"{{form["method"].Replace('.', '_')}}_response":{{json}},"sign":"{{bank.Sign(json)}}"}""",
                "application/json"
            );
        });
    }

    public static HttpContent Callback(PaymentsPlayed bank, PlayedOrder order, string spoiler)
    {
        var form = new Fields(Trade(order, "gmt_payment"))
        {
            ["app_id"] = order.Merchant,
            ["seller_id"] = order.Merchant,
            ["notify_type"] = "trade_status_sync",
            ["notify_time"] = $"{bank.Now:yyyy-MM-dd HH:mm:ss}",
        };
        return new FormUrlEncodedContent(
            new Fields(form) { ["sign"] = bank.Sign(Sorted(form) + spoiler), ["sign_type"] = "RSA2" }
        );
    }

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
            case ("alipay.trade.precreate", _):
                var expires = DateTimeOffset.Parse($"{content["time_expire"]}+08:00", CultureInfo.InvariantCulture);
                var created = new PlayedOrder(
                    PayChannel.Alipay,
                    form["app_id"],
                    id,
                    Money.Parse($"{content["total_amount"]}")!.Value,
                    expires,
                    form["notify_url"],
                    form["return_url"]
                );
                return new() { ["qr_code"] = await bank.Create(request.HttpContext, created) };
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
                var answer = await bank.Refund(order, refund, Money.Parse($"{content["refund_amount"]}")!.Value);
                return answer == RefundAnswer.Failed
                    ? Error("ACQ.SELLER_BALANCE_NOT_ENOUGH")
                    : new() { ["fund_change"] = answer == RefundAnswer.Done ? "Y" : "N" };
            case ("alipay.trade.fastpay.refund.query", { } order):
                return order.Refunds.ContainsKey(refund) ? new() { ["refund_status"] = "REFUND_SUCCESS" } : [];
            default:
                return Error("ACQ.TRADE_NOT_EXIST");
        }
    }

    private static byte[] Bill(List<(string Order, ProviderLine Line)> lines)
    {
        var gbk = CodePagesEncodingProvider.Instance.GetEncoding(936)!;
        using var bytes = new MemoryStream();
        using (var zip = new ZipArchive(bytes, ZipArchiveMode.Create, leaveOpen: true, gbk))
        using (var csv = new StreamWriter(zip.CreateEntry("模拟_业务明细.csv").Open(), gbk))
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
                : order.State == TradeState.Closed || order.Refunds.Values.Sum(static it => it.Fen) == order.Fen
                    ? "TRADE_CLOSED"
                : "TRADE_SUCCESS",
            [paidAt] = $"{order.PaidAt:yyyy-MM-dd HH:mm:ss}",
        };

    private static Fields Error(string code) => new() { ["code"] = "40004", ["sub_code"] = code };

    private static string Sorted(Fields form) =>
        string.Join('&', form.Keys.Order(StringComparer.Ordinal).Select(key => $"{key}={form[key]}"));
}
