using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using static Modules.Dues.ProviderLink;

namespace Modules.Dues;

/// <summary>支付宝's gateway: forms signed with RSA2 over their sorted fields, and amounts in yuan.</summary>
internal sealed class Alipay(ProviderLink link, Merchant merchant) : IPaymentProvider
{
    private const string TimeFormat = "yyyy-MM-dd HH:mm:ss";
    private static readonly Encoding Gbk = CodePagesEncodingProvider.Instance.GetEncoding("GBK")!;

    /// <summary>As 支付宝's own SDK writes it. The text is never part of a page.</summary>
    private static readonly JsonSerializerOptions Unescaped = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public PayProduct[] Products => merchant.Contracted();

    public async Task<Cashier> Create(NewTrade trade)
    {
        var content = new Dictionary<string, string>
        {
            ["out_trade_no"] = trade.Order,
            ["seller_id"] = merchant.Id,
            ["total_amount"] = Money.Text(trade.Fen),
            ["subject"] = NewTrade.Subject,
            ["time_expire"] = TextOf(trade.Expires),
        };
        var callback = KeyValuePair.Create("notify_url", trade.Callback.AbsoluteUri);
        if (trade.Product == PayProduct.FaceToFace)
        {
            return new Cashier((await Send("alipay.trade.precreate", content, callback)).Succeeded().Field("qr_code"));
        }

        // The payer's browser carries the order. Without this call, only the payer would see that the keys are wrong.
        await Query(trade.Order);
        var isWap = trade.Product == PayProduct.Wap;
        content["product_code"] = isWap ? "QUICK_WAP_WAY" : "FAST_INSTANT_TRADE_PAY";
        if (isWap)
        {
            content["quit_url"] = trade.Return.AbsoluteUri;
        }

        var form = Signed(
            isWap ? "alipay.trade.wap.pay" : "alipay.trade.page.pay",
            content,
            callback,
            new("return_url", trade.Return.AbsoluteUri)
        );
        var site = merchant.CashierPath ?? merchant.Gateway!.GetLeftPart(UriPartial.Authority);
        var query = string.Join('&', form.Select(static field => $"{field.Key}={Uri.EscapeDataString(field.Value)}"));
        return new Cashier($"{site}/gateway.do?{query}");
    }

    /// <summary>An order is unknown here until the payer has opened its cashier, and cannot be closed before that.</summary>
    public async Task<Trade> Query(string order)
    {
        var answer = await Send("alipay.trade.query", new { out_trade_no = order });
        return answer.SubCode == "ACQ.TRADE_NOT_EXIST"
            ? new Trade(order, TradeState.Unknown)
            : TradeOf(name => answer.Succeeded().Field(name), "send_pay_date");
    }

    public Task Close(string order) => Send("alipay.trade.close", new { out_trade_no = order });

    public async Task<bool> Refund(string order, string refund, long fen, long total)
    {
        var answer = await Send(
            "alipay.trade.refund",
            new
            {
                out_trade_no = order,
                out_request_no = refund,
                refund_amount = Money.Text(fen),
            }
        );
        if (answer.Json.Field("fund_change") == "Y")
        {
            return true;
        }

        // Whatever a repeated refund answers, only the query can tell whether the first went through.
        var known = await Send(
            "alipay.trade.fastpay.refund.query",
            new { out_trade_no = order, out_request_no = refund }
        );
        if (known.Json.Field("refund_status") == "REFUND_SUCCESS")
        {
            return true;
        }

        (known.IsBusy ? known : answer).Succeeded();
        return false;
    }

    public Trade ReadCallback(ProviderMessage callback)
    {
        var raw = AlipayText.RawFields(callback.Body);
        var signed = AlipayText.BytesOf(Canonical(raw.Where(static field => field.Key is not ("sign" or "sign_type"))));
        link.Verify(signed, raw["sign"]);
        var encoding = AlipayText.EncodingOf(signed);
        var form = raw.ToDictionary(
            static field => field.Key,
            field => encoding.GetString(AlipayText.BytesOf(field.Value))
        );
        link.RequireFresh(TimeOf(form["notify_time"]));
        Require(form["app_id"] == merchant.App && form["seller_id"] == merchant.Id, PaymentErrors.OtherMerchant);
        return TradeOf(name => form.GetValueOrDefault(name, ""), "gmt_payment");
    }

    public async Task<IReadOnlyList<ProviderLine>?> Statement(DateOnly day)
    {
        var answer = await Send(
            "alipay.data.dataservice.bill.downloadurl.query",
            new { bill_type = "trade", bill_date = day }
        );
        if (HadNoTrades(answer.SubCode, day, link.Now))
        {
            return [];
        }

        if (IsMissing(answer.SubCode) || (answer.SubCode.Length > 0 && !link.IsOver(day)))
        {
            return null;
        }

        var file = await link.Send(answer.Succeeded().Field("bill_download_url"), null);
        using var zip = new ZipArchive(new MemoryStream(file.Body), ZipArchiveMode.Read, leaveOpen: false, Gbk);
        using var details = new StreamReader(
            zip.Entries.First(static entry => entry.Name.EndsWith("业务明细.csv", StringComparison.Ordinal)).Open(),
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
        || (IsMissing(code) && now >= new DateTimeOffset(day.AddDays(2), TimeOnly.MinValue, China));

    private static bool IsMissing(string code) => code is "isp.bill_not_exist" or "BILL_NOT_EXIST";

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

    /// <summary>Empty fields are signed too, as in 支付宝's own SDK.</summary>
    private static string Canonical(IEnumerable<KeyValuePair<string, string>> form) =>
        string.Join(
            '&',
            form.OrderBy(static field => field.Key, StringComparer.Ordinal)
                .Select(static field => $"{field.Key}={field.Value}")
        );

    private static string TextOf(DateTimeOffset at) =>
        at.ToOffset(China).ToString(TimeFormat, CultureInfo.InvariantCulture);

    private static DateTimeOffset TimeOf(string text) =>
        new(DateTime.ParseExact(text, TimeFormat, CultureInfo.InvariantCulture), China);

    private Dictionary<string, string> Signed(string method, object content, params KeyValuePair<string, string>[] more)
    {
        var form = new Dictionary<string, string>(more)
        {
            ["app_id"] = merchant.App,
            ["method"] = method,
            ["charset"] = "utf-8",
            ["sign_type"] = "RSA2",
            ["timestamp"] = TextOf(link.Now),
            ["version"] = "1.0",
            ["biz_content"] = JsonSerializer.Serialize(content, Unescaped),
        };
        form["sign"] = link.Keys.Sign(Canonical(form));
        return form;
    }

    private async Task<Answer> Send(string method, object content, params KeyValuePair<string, string>[] more)
    {
        using var form = new FormUrlEncodedContent(Signed(method, content, more));
        // Without it, the gateway falls back to GBK.
        form.Headers.ContentType!.CharSet = "utf-8";
        var message = await link.Send("/gateway.do?charset=utf-8", form);
        var traceId = message.Header("trace_id");
        Require(message.Status == 200, PaymentErrors.OfStatus(message.Status), traceId);
        // In GBK a character can end in the byte of a backslash, so the signed part is found in the text.
        var encoding = AlipayText.EncodingOf(message.Body);
        var json = JsonElement.Parse(encoding.GetString(message.Body));
        var isOwn = json.TryGetProperty($"{method.Replace('.', '_')}_response", out var body);
        var answer = new Answer(isOwn ? body : json.GetProperty("error_response"), traceId);
        // The gateway does not sign all of its refusals. Such a one is reported, and nothing is concluded from it.
        if (!isOwn || json.Field("sign").Length == 0)
        {
            answer.Succeeded();
        }

        var (signed, sign) = (answer.Json.GetRawText(), json.Field("sign"));
        if (link.Keys.Verify(encoding.GetBytes(signed), sign) is not null)
        {
            // 支付宝's own SDK verifies the text in the charset of the request, whichever the answer came in.
            link.Verify(signed, sign, requestId: traceId);
        }

        return answer;
    }

    private sealed record Answer(JsonElement Json, string? TraceId)
    {
        public string SubCode => Json.Field("sub_code");

        public bool IsBusy => Error?.Kind == ProviderErrorKind.Passing;

        private ProviderError? Error =>
            Json.Field("code") is not "10000" and var code ? PaymentErrors.OfAlipay(code, SubCode) : null;

        public JsonElement Succeeded() => Error is { } error ? throw new ProviderException(error, TraceId) : Json;
    }
}
