using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.WebUtilities;
using static Grains.Dues.ProviderLink;

namespace Grains.Dues;

/// <summary>支付宝's gateway: forms signed with RSA2 over their sorted fields, and amounts in yuan.</summary>
internal sealed class Alipay(ProviderLink link, Merchant merchant) : IPaymentProvider
{
    private const string TimeFormat = "yyyy-MM-dd HH:mm:ss";
    private static readonly Encoding Gbk = CodePagesEncodingProvider.Instance.GetEncoding("GBK")!;

    public async Task<string> Create(NewTrade trade) =>
        Succeeded(
                await Send(
                    "alipay.trade.precreate",
                    new
                    {
                        out_trade_no = trade.Order,
                        seller_id = merchant.Id,
                        total_amount = Money.Text(trade.Fen),
                        subject = NewTrade.Subject,
                        time_expire = TextOf(trade.Expires),
                    },
                    new("notify_url", trade.Callback.AbsoluteUri),
                    new("return_url", trade.Return.AbsoluteUri)
                )
            )
            .Field("qr_code");

    public async Task<Trade> Query(string order)
    {
        var answer = await Send("alipay.trade.query", new { out_trade_no = order });
        return answer.Field("sub_code") == "ACQ.TRADE_NOT_EXIST"
            ? new Trade(order, TradeState.Unknown)
            : TradeOf(name => Succeeded(answer).Field(name), "send_pay_date");
    }

    public Task Close(string order) => Send("alipay.trade.close", new { out_trade_no = order });

    // A repeated refund answers fund_change=N whether or not the first went through, so only the query can tell.
    public async Task<bool> Refund(string order, string refund, long fen, long total) =>
        (
            await Send(
                "alipay.trade.refund",
                new
                {
                    out_trade_no = order,
                    out_request_no = refund,
                    refund_amount = Money.Text(fen),
                }
            )
        ).Field("fund_change") == "Y"
        || (
            await Send("alipay.trade.fastpay.refund.query", new { out_trade_no = order, out_request_no = refund })
        ).Field("refund_status") == "REFUND_SUCCESS";

    public Trade ReadCallback(ProviderMessage callback)
    {
        var form = QueryHelpers
            .ParseQuery(callback.Text)
            .ToDictionary(static it => it.Key, static it => it.Value.ToString());
        link.Verify(Canonical(form.Where(static it => it.Key is not ("sign" or "sign_type"))), form["sign"]);
        link.RequireFresh(TimeOf(form["notify_time"]));
        Require(form["app_id"] == merchant.App && form["seller_id"] == merchant.Id, "another merchant");
        return TradeOf(name => form.GetValueOrDefault(name, ""), "gmt_payment");
    }

    public async Task<IReadOnlyList<ProviderLine>> Statement(DateOnly day)
    {
        var answer = await Send(
            "alipay.data.dataservice.bill.downloadurl.query",
            new { bill_type = "trade", bill_date = day }
        );
        if (HadNoTrades(answer.Field("sub_code"), day, link.Now))
        {
            return [];
        }

        var file = await link.Send(Succeeded(answer).Field("bill_download_url"), null);
        using var zip = new ZipArchive(new MemoryStream(file.Body), ZipArchiveMode.Read, leaveOpen: false, Gbk);
        using var details = new StreamReader(
            zip.Entries.First(static it => it.Name.EndsWith("业务明细.csv", StringComparison.Ordinal)).Open(),
            Gbk
        );
        return
        [
            .. Table(await details.ReadToEndAsync())
                .Select(static cell =>
                    cell("业务类型") == "退款"
                        ? new ProviderLine(
                            cell("退款批次号/请求号"),
                            -Fen(cell("商家实收（元）")),
                            -Fen(cell("服务费（元）"))
                        )
                        : new ProviderLine(cell("商户订单号"), Fen(cell("商家实收（元）")), Fen(cell("服务费（元）")))
                ),
        ];
    }

    /// <summary>
    /// "Does not exist" is also the answer while the statement is being made, so it counts only once the next day is
    /// over.
    /// </summary>
    internal static bool HadNoTrades(string code, DateOnly day, DateTimeOffset now) =>
        code == "NO_BILL_DATA"
        || (
            code is "isp.bill_not_exist" or "BILL_NOT_EXIST"
            && now >= new DateTimeOffset(day.AddDays(2), TimeOnly.MinValue, China)
        );

    private static Trade TradeOf(Func<string, string> field, string paidAt) =>
        field("trade_status") switch
        {
            "TRADE_SUCCESS" or "TRADE_FINISHED" => new Trade(
                field("out_trade_no"),
                TradeState.Paid,
                Fen(field("total_amount")),
                field("trans_currency") is { Length: > 0 } other ? other : Money.Currency,
                TimeOf(field(paidAt))
            ),
            "TRADE_CLOSED" => new Trade(field("out_trade_no"), TradeState.Closed),
            _ => new Trade(field("out_trade_no"), TradeState.Waiting),
        };

    private static JsonElement Succeeded(JsonElement answer) =>
        answer.Field("code") == "10000" ? answer : throw new ProviderException(answer.Field("sub_code"));

    /// <summary>Empty fields are signed too, as in 支付宝's own SDK.</summary>
    private static string Canonical(IEnumerable<KeyValuePair<string, string>> form) =>
        string.Join(
            '&',
            form.OrderBy(static it => it.Key, StringComparer.Ordinal).Select(static it => $"{it.Key}={it.Value}")
        );

    private static string TextOf(DateTimeOffset at) =>
        at.ToOffset(China).ToString(TimeFormat, CultureInfo.InvariantCulture);

    private static DateTimeOffset TimeOf(string text) =>
        new(DateTime.ParseExact(text, TimeFormat, CultureInfo.InvariantCulture), China);

    private async Task<JsonElement> Send(string method, object content, params KeyValuePair<string, string>[] more)
    {
        var form = new Dictionary<string, string>(more)
        {
            ["app_id"] = merchant.App,
            ["method"] = method,
            ["charset"] = "utf-8",
            ["sign_type"] = "RSA2",
            ["timestamp"] = TextOf(link.Now),
            ["version"] = "1.0",
            ["biz_content"] = JsonSerializer.Serialize(content),
        };
        form["sign"] = link.Sign(Canonical(form));
        var json = JsonElement.Parse(
            (await link.Send("/gateway.do?charset=utf-8", new FormUrlEncodedContent(form))).Body
        );
        var answer = json.GetProperty($"{method.Replace('.', '_')}_response");
        link.Verify(answer.GetRawText(), json.Field("sign"));
        return answer;
    }
}
