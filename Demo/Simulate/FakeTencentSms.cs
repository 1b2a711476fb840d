using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Platform.Core;

namespace Demo.Simulate;

/// <summary>
/// 腾讯云's SMS service. Requests, answers and the signature follow its SDK, tencentcloud-sdk-nodejs-sms (v20210111). The
/// codes are listed in TencentCloud/tencentcloud-sdk-go, tencentcloud/sms/v20210111/errors.go. Every answer has the status 200.
/// </summary>
internal sealed class FakeTencentSms(Simulator phones)
{
    public const string Path = $"{SmsPlayed.Path}/tencent";
    public const string Key = "demo";
    public const string App = "1400000001";
    public const string Sign = "党建平台";
    public const string Summons = "1";
    public const string Code = "2";

    /// <summary>A template that wants a link as a value, which no message can give it.</summary>
    public const string WithLink = "3";

    private static readonly Dictionary<string, string> Templates = new()
    {
        [Summons] = "你有一条 {1} 的提醒，请打开党建平台查看。",
        [Code] = "验证码 {1}，5 分钟内有效。",
        [WithLink] = "你有一条 {1} 的提醒：{2}",
    };

    public void Map(WebApplication app) => app.MapPost(Path, async (HttpRequest request) =>
        {
            using var reader = new StreamReader(request.Body);
            var body = await reader.ReadToEndAsync();
            return phones.Take(() =>
                CheckCaller(request, body) ?? Serve($"{request.Headers["X-TC-Action"]}", JsonNode.Parse(body)!)
            );
        });

    private IResult? CheckCaller(HttpRequest request, string body)
    {
        var authorization = request.Headers.Authorization.ToString();
        if (!authorization.StartsWith($"TC3-HMAC-SHA256 Credential={Key}/", StringComparison.Ordinal))
        {
            return Refused("AuthFailure.SecretIdNotFound");
        }

        var seconds = long.Parse($"{request.Headers["X-TC-Timestamp"]}", CultureInfo.InvariantCulture);
        var day = DateTimeOffset.FromUnixTimeSeconds(seconds).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        var canonical =
            $"POST\n{request.Path}\n\ncontent-type:{request.ContentType}\nhost:{request.Host.Host}\n\n"
            + $"content-type;host\n{Hash(body)}";
        string[] steps =
        [
            day,
            "sms",
            "tc3_request",
            $"TC3-HMAC-SHA256\n{seconds}\n{day}/sms/tc3_request\n{Hash(canonical)}",
        ];
        var signature = steps.Aggregate(Encoding.UTF8.GetBytes($"TC3{Key}"), static (key, step) =>
            HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(step))
        );
        return authorization.EndsWith($"Signature={Convert.ToHexStringLower(signature)}", StringComparison.Ordinal)
            ? null
            : Refused("AuthFailure.SignatureFailure");
    }

    private IResult Serve(string action, JsonNode request)
    {
        if (phones.Get(DeliveryChannel.Sms).IsLacking($"sms:{action}"))
        {
            return Refused("AuthFailure.UnauthorizedOperation");
        }

        if (request["SmsSdkAppId"] is { } app && $"{app}" != App)
        {
            return Refused("UnauthorizedOperation.SmsSdkAppIdVerifyFail");
        }

        return action switch
        {
            "DescribeSmsSignList" => Answer(
                "DescribeSignListStatusSet",
                new[] { new { SignName = Sign, StatusCode = 0 } }
            ),
            "DescribeSmsTemplateList" => Answer(
                "DescribeTemplateStatusSet",
                request["TemplateIdSet"]!
                    .AsArray()
                    .Where(static id => Templates.ContainsKey($"{id}"))
                    .Select(static id => new
                    {
                        TemplateId = (long)id!,
                        StatusCode = 0,
                        TemplateContent = Templates[$"{id}"],
                    })
            ),
            "SmsPackagesStatistics" => Answer("SmsPackagesStatisticsSet", Array.Empty<object>()),
            _ when phones.Get(DeliveryChannel.Sms).Busy => Refused("RequestLimitExceeded"),
            _ when (string?)request["SignName"] != Sign => Refused("FailedOperation.SignatureIncorrectOrUnapproved"),
            _ => Answer("SendStatusSet", new[] { new { Code = Send(request) } }),
        };
    }

    /// <summary>What concerns a number or its text is told in that number's status.</summary>
    private string Send(JsonNode request)
    {
        var phone = ((string)request["PhoneNumberSet"]![0]!)[^11..];
        var values = request["TemplateParamSet"].Deserialize<string[]>()!;
        var template = Templates.GetValueOrDefault((string)request["TemplateId"]!);
        var refusal =
            phones.IsGone(DeliveryChannel.Sms, phone) ? "InvalidParameterValue.IncorrectPhoneNumber"
            : values.Any(static value => value.Contains("://"))
                ? "InvalidParameterValue.ProhibitedUseUrlInTemplateParameter"
            : template?.Count('{') != values.Length ? "FailedOperation.TemplateIncorrectOrUnapproved"
            : phones.Get(DeliveryChannel.Sms).CodeFor(phone);
        if (refusal is null)
        {
            var text = string.Format(CultureInfo.InvariantCulture, template!, ["", .. values]);
            phones.Ring(DeliveryChannel.Sms, phone, $"【{Sign}】{text}", "");
        }

        return refusal ?? "Ok";
    }

    private IResult Refused(string code) => Answer("Error", new { Code = code, Message = code });

    private IResult Answer(string name, object value) =>
        Results.Json(
            new
            {
                Response = new Dictionary<string, object> { [name] = value, ["RequestId"] = phones.NextRequestId() },
            },
            JsonSerializerOptions.Default
        );

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
