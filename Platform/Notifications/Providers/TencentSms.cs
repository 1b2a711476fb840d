using System.Globalization;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Platform.Notifications;

/// <summary>SMS through 腾讯云: its API of 2021-01-11, signed with TC3-HMAC-SHA256.</summary>
internal sealed partial class TencentSms(SmsOptions options, TimeProvider clock) : ISmsSender
{
    private const string Algorithm = "TC3-HMAC-SHA256";
    private const string MediaType = "application/json";
    private const int Usable = 0;
    private const int Mainland = 0;
    private static readonly HttpClient Http = ProviderCalls.Create();

    public async Task<string?> Send(string id, string phone, SmsText text)
    {
        var answer = await Call(
            "SendSms",
            new
            {
                PhoneNumberSet = new[] { $"+86{phone}" },
                SmsSdkAppId = options.App,
                SignName = options.Sign,
                TemplateId = text.Template(options),
                TemplateParamSet = new[] { text.ShortValue },
            }
        );
        // The call succeeds even if its one number is refused.
        var code = (string?)Items(answer, "SendStatusSet").FirstOrDefault()?["Code"] ?? throw new JsonException();
        if (code != "Ok")
        {
            throw Refused(code, answer);
        }

        return null;
    }

    public async Task<ProbeResult> Examine()
    {
        var signs = await Call("DescribeSmsSignList", new { International = Mainland, Limit = 100 });
        if (
            !Items(signs, "DescribeSignListStatusSet")
                .Any(sign => (string?)sign["SignName"] == options.Sign && (int?)sign["StatusCode"] == Usable)
        )
        {
            return new ProbeResult(
                new Bilingual(
                    "Sms:Sign 中的签名不存在或未通过审核",
                    "the signature in Sms:Sign is unknown or not approved"
                )
            );
        }

        foreach (var (setting, id) in new[] { ("Summons", options.Summons), ("Code", options.Code) })
        {
            long[] ids = [long.Parse(id, CultureInfo.InvariantCulture)];
            var found = await Call("DescribeSmsTemplateList", new { International = Mainland, TemplateIdSet = ids });
            var template = Items(found, "DescribeTemplateStatusSet").FirstOrDefault();
            if ((int?)template?["StatusCode"] != Usable)
            {
                return new ProbeResult(
                    new Bilingual(
                        $"Sms:{setting} 中的模板不存在或未通过审核",
                        $"the template in Sms:{setting} is unknown or not approved"
                    )
                );
            }

            if (Variable().Count($"{template["TemplateContent"]}") != 1)
            {
                return new ProbeResult(
                    new Bilingual(
                        $"Sms:{setting} 中的模板必须有且只有一个变量：{{1}}",
                        $"the template in Sms:{setting} has to have one variable, {{1}}"
                    )
                );
            }
        }

        // Only a call that names the application shows whether it is this account's.
        await Call(
            "SmsPackagesStatistics",
            new
            {
                SmsSdkAppId = options.App,
                Limit = 1,
                Offset = 0,
                BeginTime = Hour(daysAgo: 2),
                EndTime = Hour(daysAgo: 1),
            }
        );
        return ProbeResult.Well;
    }

    private async Task<JsonNode> Call(string action, object parameters)
    {
        var (body, now) = (JsonSerializer.Serialize(parameters), clock.GetUtcNow());
        using var call = new HttpRequestMessage(HttpMethod.Post, options.Address)
        {
            Content = new StringContent(body, new MediaTypeHeaderValue(MediaType)),
            Headers =
            {
                { "X-TC-Action", action },
                { "X-TC-Version", "2021-01-11" },
                { "X-TC-Region", options.Region },
                { "X-TC-Timestamp", $"{now.ToUnixTimeSeconds()}" },
            },
        };
        call.Headers.TryAddWithoutValidation("Authorization", Authorization(call.RequestUri!, body, now));
        using var answer = await Http.SendAsync(call);
        if (!answer.IsSuccessStatusCode)
        {
            throw SmsErrors.OfStatus((int)answer.StatusCode);
        }

        var response = JsonNode.Parse(await answer.Content.ReadAsStringAsync())?["Response"]
            ?? throw new JsonException();
        return (string?)response["Error"]?["Code"] is { } code ? throw Refused(code, response) : response;
    }

    private string Authorization(Uri address, string body, DateTimeOffset now)
    {
        const string Signed = "content-type;host";
        var day = now.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        var scope = $"{day}/sms/tc3_request";
        var request =
            $"POST\n{address.AbsolutePath}\n\ncontent-type:{MediaType}\nhost:{address.Host}\n\n{Signed}\n{Hash(body)}";
        var key = scope.Split('/').Aggregate(Encoding.UTF8.GetBytes($"TC3{options.Secret}"), Hmac);
        var signature = Hmac(key, $"{Algorithm}\n{now.ToUnixTimeSeconds()}\n{scope}\n{Hash(request)}");
        return $"{Algorithm} Credential={options.KeyId}/{scope}, SignedHeaders={Signed}, Signature={Convert.ToHexStringLower(signature)}";
    }

    private string Hour(int daysAgo) =>
        clock.GetUtcNow().AddDays(-daysAgo).ToString("yyyyMMddHH", CultureInfo.InvariantCulture);

    private static SmsRefusedException Refused(string code, JsonNode response) =>
        new(code, $"{response["RequestId"]}", SmsErrors.OfTencent(code));

    private static IEnumerable<JsonNode> Items(JsonNode response, string list) =>
        (response[list] as JsonArray ?? []).OfType<JsonNode>();

    private static byte[] Hmac(byte[] key, string text) => HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(text));

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    [GeneratedRegex(@"\{\d+\}")]
    private static partial Regex Variable();
}
