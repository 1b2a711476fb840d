using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Platform.Core;

namespace Demo.Simulate;

/// <summary>
/// 阿里云's SMS service. Requests and answers follow its SDK, @alicloud/dysmsapi20170525, the signature
/// @alicloud/openapi-core (src/utils.ts), and the codes its list 国内消息API错误码.
/// </summary>
internal sealed class FakeAliyunSms(Simulator phones)
{
    public const string Path = $"{SmsPlayed.Path}/aliyun";
    public const string Key = "demo";
    public const string Sign = "党建平台";
    public const string Summons = "SMS_1";
    public const string Code = "SMS_2";

    /// <summary>A template that wants a link as a value, which no message can give it.</summary>
    public const string WithLink = "SMS_3";

    private static readonly TimeSpan Drift = TimeSpan.FromMinutes(15);
    private static readonly Dictionary<string, string> Templates = new()
    {
        [Summons] = "你有一条 ${time} 的提醒，请打开党建平台查看。",
        [Code] = "验证码 ${code}，5 分钟内有效。",
        [WithLink] = "你有一条 ${time} 的提醒：${link}",
    };

    private static readonly string[] Carriers = ["mobile", "unicom", "telecom"];

    private readonly HashSet<string> _nonces = [];
    private readonly Dictionary<(string Id, string Phone, string Day), bool> _delivered = [];

    public void Map(WebApplication app) =>
        app.MapPost(Path, (HttpRequest request) => phones.Take(() => CheckCaller(request) ?? Serve(request)));

    private IResult? CheckCaller(HttpRequest request)
    {
        var parts = request.Headers.Authorization.ToString().Split(' ', ',', '=');
        if (
            parts is not ["ACS3-HMAC-SHA256", "Credential", Key, "SignedHeaders", var names, "Signature", var signature]
        )
        {
            return Answer("InvalidAccessKeyId.NotFound", StatusCodes.Status404NotFound);
        }

        var query = request
            .Query.OrderBy(static pair => pair.Key, StringComparer.Ordinal)
            .Select(static pair => $"{pair.Key}={Uri.EscapeDataString($"{pair.Value}")}");
        var headers = names.Split(';').Select(name => $"{name}:{request.Headers[name]}\n");
        var canonical =
            $"POST\n{request.Path}\n{string.Join('&', query)}\n{string.Concat(headers)}\n{names}\n{Hash("")}";
        var expected = HMACSHA256.HashData(
            Encoding.UTF8.GetBytes(Key),
            Encoding.UTF8.GetBytes($"ACS3-HMAC-SHA256\n{Hash(canonical)}")
        );
        var at = DateTimeOffset.Parse($"{request.Headers["x-acs-date"]}", CultureInfo.InvariantCulture);
        var refusal =
            signature != Convert.ToHexStringLower(expected) ? "SignatureDoesNotMatch"
            : (phones.Now - at).Duration() > Drift ? "InvalidTimeStamp.Expired"
            : !_nonces.Add($"{request.Headers["x-acs-signature-nonce"]}") ? "SignatureNonceUsed"
            : null;
        return refusal is null ? null : Answer(refusal, StatusCodes.Status400BadRequest, text: canonical);
    }

    private IResult Serve(HttpRequest request)
    {
        var action = $"{request.Headers["x-acs-action"]}";
        var template = Templates.GetValueOrDefault($"{request.Query["TemplateCode"]}");
        if (phones.Get(DeliveryChannel.Sms).IsLacking($"dysms:{action}"))
        {
            return Answer("isp.RAM_PERMISSION_DENY");
        }

        if (action == "QuerySendDetails")
        {
            return Receipt(request.Query);
        }

        if (action != "GetSmsTemplate" && request.Query["SignName"] != Sign)
        {
            return Answer("isv.SMS_SIGNATURE_ILLEGAL");
        }

        return action switch
        {
            "GetSmsSign" => Json(
                new
                {
                    Code = "OK",
                    SignStatus = 1,
                    SignIspRegisterDetailList = Carriers
                        .Select(it => new { OperatorCode = it, RegisterStatus = StatusAt(it) })
                        .ToList(),
                }
            ),
            _ when template is null => Answer("isv.SMS_TEMPLATE_ILLEGAL"),
            "GetSmsTemplate" => Json(
                new
                {
                    Code = "OK",
                    TemplateStatus = "1",
                    TemplateContent = template,
                }
            ),
            _ => Send($"{request.Query["PhoneNumbers"]}", template, $"{request.Query["TemplateParam"]}"),
        };
    }

    private int StatusAt(string carrier) =>
        phones.Get(DeliveryChannel.Sms).Carriers?.GetValueOrDefault(carrier, 3) ?? 3;

    /// <summary>SendStatus 1 waits for the carrier, 2 has failed and 3 was delivered.</summary>
    private IResult Receipt(IQueryCollection query)
    {
        var isKnown = _delivered.TryGetValue(
            ($"{query["BizId"]}", $"{query["PhoneNumber"]}", $"{query["SendDate"]}"),
            out var isDelivered
        );
        var (status, code) =
            phones.Get(DeliveryChannel.Sms).Undecided ? (1, "")
            : isDelivered ? (3, "DELIVERED")
            : (2, "UNDELIV");
        object[] details = isKnown ? [new { SendStatus = status, ErrCode = code }] : [];
        return Json(
            new
            {
                Code = "OK",
                RequestId = phones.NextRequestId(),
                SmsSendDetailDTOs = new { SmsSendDetailDTO = details },
            }
        );
    }

    private IResult Send(string phone, string template, string parameters)
    {
        var faults = phones.Get(DeliveryChannel.Sms);
        var values = JsonSerializer.Deserialize<Dictionary<string, string>>(parameters)!;
        var text = values.Aggregate(template, static (text, value) => text.Replace($"${{{value.Key}}}", value.Value));
        var refusal =
            faults.Busy ? "Throttling.User"
            : phones.IsGone(DeliveryChannel.Sms, phone) ? "isv.MOBILE_NUMBER_ILLEGAL"
            : values.Values.Any(static value => value.Contains("://")) ? "isv.PARAM_NOT_SUPPORT_URL"
            : text.Contains("${") ? "isv.TEMPLATE_MISSING_PARAMETERS"
            : faults.CodeFor(phone);
        if (refusal is not null)
        {
            return Answer(refusal);
        }

        // Every phone here is with 中国移动.
        var (id, isDelivered) = ($"{_delivered.Count}^0", StatusAt("mobile") is 1 or 3);
        _delivered[(id, phone, $"{phones.Now.ToOffset(TimeSpan.FromHours(8)):yyyyMMdd}")] = isDelivered;
        if (isDelivered)
        {
            phones.Ring(DeliveryChannel.Sms, phone, $"【{Sign}】{text}", "");
        }

        return Json(
            new
            {
                Code = "OK",
                BizId = id,
                RequestId = phones.NextRequestId(),
            }
        );
    }

    /// <param name="text">A refused signature quotes the whole request, with the phone number and the values.</param>
    private IResult Answer(string code, int status = StatusCodes.Status200OK, string? text = null) =>
        Json(
            new
            {
                Code = code,
                Message = text ?? code,
                RequestId = phones.NextRequestId(),
            },
            status
        );

    private static IResult Json(object body, int status = StatusCodes.Status200OK) =>
        Results.Json(body, JsonSerializerOptions.Default, statusCode: status);

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
