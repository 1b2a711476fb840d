using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Platform.Notifications;

/// <summary>SMS through 阿里云: its API of 2017-05-25, signed with ACS3-HMAC-SHA256.</summary>
internal sealed partial class AliyunSms(SmsOptions options, TimeProvider clock) : ISmsSender
{
    private const string Algorithm = "ACS3-HMAC-SHA256";
    private const string Approved = "1";
    private static readonly TimeSpan China = TimeSpan.FromHours(8);
    private static readonly HttpClient Http = ProviderCalls.Create();

    public async Task<string?> Send(string id, string phone, SmsText text)
    {
        var answer = await Call(
            "SendSms",
            ("PhoneNumbers", phone),
            ("SignName", options.Sign),
            ("TemplateCode", text.Template(options)),
            ("TemplateParam", new JsonObject { [text.Name] = text.ShortValue }.ToJsonString())
        );
        return answer["BizId"]?.ToString();
    }

    public async Task<SmsResult?> Receipt(string id, string phone, DateTimeOffset sentAt)
    {
        var answer = await Call(
            "QuerySendDetails",
            ("BizId", id),
            ("PhoneNumber", phone),
            ("SendDate", sentAt.ToOffset(China).ToString("yyyyMMdd", CultureInfo.InvariantCulture)),
            ("CurrentPage", "1"),
            ("PageSize", "1")
        );
        var detail = answer["SmsSendDetailDTOs"]?["SmsSendDetailDTO"]?.AsArray().FirstOrDefault();
        return $"{detail?["SendStatus"]}" switch
        {
            "3" => new SmsResult(Outcome.Sent),
            "2" => new SmsResult(
                Outcome.Refused,
                SmsErrors.Undelivered($"{detail!["ErrCode"]}", $"{answer["RequestId"]}")
            ),
            _ => null,
        };
    }

    public async Task<ProbeResult> Examine()
    {
        var sign = await Call("GetSmsSign", ("SignName", options.Sign));
        if ($"{sign["SignStatus"]}" != Approved)
        {
            return new ProbeResult(
                new Bilingual("Sms:Sign 中的签名未通过审核", "the signature in Sms:Sign is not approved")
            );
        }

        foreach (
            var (setting, id, name) in new[] { ("Summons", options.Summons, "time"), ("Code", options.Code, "code") }
        )
        {
            var template = await Call("GetSmsTemplate", ("TemplateCode", id));
            if ($"{template["TemplateStatus"]}" != Approved)
            {
                return new ProbeResult(
                    new Bilingual($"Sms:{setting} 中的模板未通过审核", $"the template in Sms:{setting} is not approved")
                );
            }

            if (Variable().Matches($"{template["TemplateContent"]}") is not [var only] || only.Value != $"${{{name}}}")
            {
                return new ProbeResult(
                    new Bilingual(
                        $"Sms:{setting} 中的模板必须有且只有一个变量：${{{name}}}",
                        $"the template in Sms:{setting} has to have one variable, ${{{name}}}"
                    )
                );
            }
        }

        return AliyunCarriers.Judge(sign);
    }

    private async Task<JsonNode> Call(string action, params (string Name, string Value)[] parameters)
    {
        var query = string.Join(
            '&',
            parameters
                .OrderBy(static parameter => parameter.Name, StringComparer.Ordinal)
                .Select(static parameter => $"{parameter.Name}={Uri.EscapeDataString(parameter.Value)}")
        );
        // Without a body, a call that never left could not be told from one without an answer.
        using var call = new HttpRequestMessage(HttpMethod.Post, new Uri(options.Address!, $"?{query}"))
        {
            Content = new ByteArrayContent([]),
        };
        Sign(call, action, query);
        using var answer = await Http.SendAsync(call);
        if (answer.Content.Headers.ContentType?.MediaType != "application/json" && !answer.IsSuccessStatusCode)
        {
            throw SmsErrors.OfStatus((int)answer.StatusCode);
        }

        var body = JsonNode.Parse(await answer.Content.ReadAsStringAsync()) ?? throw new JsonException();
        var code = (string?)body["Code"] ?? throw new JsonException();
        return code == "OK"
            ? body
            : throw new SmsRefusedException(code, $"{body["RequestId"]}", SmsErrors.OfAliyun(code));
    }

    private void Sign(HttpRequestMessage call, string action, string query)
    {
        var payload = Hash("");
        // In the order of their names.
        (string Name, string Value)[] headers =
        [
            ("host", call.RequestUri!.Authority),
            ("x-acs-action", action),
            ("x-acs-content-sha256", payload),
            ("x-acs-date", clock.GetUtcNow().ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture)),
            ("x-acs-signature-nonce", RandomNumberGenerator.GetHexString(32, lowercase: true)),
            ("x-acs-version", "2017-05-25"),
        ];
        var names = string.Join(';', headers.Select(static header => header.Name));
        var lines = string.Concat(headers.Select(static header => $"{header.Name}:{header.Value}\n"));
        var request = $"POST\n{call.RequestUri.AbsolutePath}\n{query}\n{lines}\n{names}\n{payload}";
        var signature = HMACSHA256.HashData(
            Encoding.UTF8.GetBytes(options.Secret),
            Encoding.UTF8.GetBytes($"{Algorithm}\n{Hash(request)}")
        );
        foreach (var (name, value) in headers)
        {
            call.Headers.TryAddWithoutValidation(name, value);
        }

        call.Headers.Add("Accept", "application/json");
        call.Headers.TryAddWithoutValidation(
            "Authorization",
            $"{Algorithm} Credential={options.KeyId},SignedHeaders={names},Signature={Convert.ToHexStringLower(signature)}"
        );
    }

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    [GeneratedRegex(@"\$\{[^}]*\}")]
    private static partial Regex Variable();
}
