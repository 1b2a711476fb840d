using System.Globalization;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Platform.Notifications;

/// <summary>What a messenger answered. The three put the same things into different places.</summary>
/// <param name="Code"><see cref="Ok"/>, its error code, or <c>HTTP 404</c> for an answer that has none.</param>
/// <param name="Wait">As long as the provider wants to be left alone.</param>
internal sealed partial record MessengerReply(
    string Code,
    HttpStatusCode Status,
    JsonObject Body,
    string RequestId,
    TimeSpan? Wait
)
{
    public const string Ok = "0";

    /// <summary>钉钉 blocks an address that calls too often for five minutes (调用频率限制).</summary>
    public const string Blocked = "punish";
    private static readonly TimeSpan BlockedFor = TimeSpan.FromMinutes(5);

    public bool IsOk => Code == Ok;

    /// <summary>The hub's address as the provider sees it, where a refusal quotes it.</summary>
    public string? CallerAddress => Address().Match(Text) is { Success: true } found ? found.Value : null;

    /// <summary>The permissions that a refusal asks for, with commas.</summary>
    public string Permissions =>
        Body["accessdenieddetail"]?["requiredScopes"] is JsonArray scopes
            ? string.Join(", ", scopes)
            : PermissionList().Match(Text).Groups[1].Value;

    private string Text => $"{Body["errmsg"] ?? Body["msg"] ?? Body["message"] ?? Body["sub_msg"]}";

    /// <exception cref="JsonException">A success that is not in the provider's format.</exception>
    public static async Task<MessengerReply> Read(Task<HttpResponseMessage> call)
    {
        using var answer = await call;
        var text = await answer.Content.ReadAsStringAsync();
        var body = answer.IsSuccessStatusCode
            ? JsonNode.Parse(text) as JsonObject ?? throw new JsonException()
            : Leniently(text);
        var code = (body["sub_code"] ?? body["errcode"] ?? body["code"])?.ToString();
        var hint = Hint().Match($"{body["errmsg"]}").Groups[1].Value;
        var requestId = (
            body["request_id"] ?? body["requestid"] ?? (body["error"] as JsonObject)?["log_id"]
        )?.ToString();
        var isBlocked = body[Blocked] is not null;
        return new MessengerReply(
            isBlocked ? Blocked : code ?? (answer.IsSuccessStatusCode ? Ok : $"HTTP {(int)answer.StatusCode}"),
            answer.StatusCode,
            body,
            requestId ?? Header(answer, "X-Tt-Logid") ?? hint,
            isBlocked ? BlockedFor
                : int.TryParse(Header(answer, "x-ogw-ratelimit-reset"), CultureInfo.InvariantCulture, out var seconds)
                    ? TimeSpan.FromSeconds(seconds)
                : null
        );
    }

    /// <exception cref="JsonException">The answer lacks it.</exception>
    public JsonNode Field(string name) => Body[name] ?? throw new JsonException();

    // Proxies and gateways refuse in HTML or plain text.
    private static JsonObject Leniently(string text)
    {
        try
        {
            return JsonNode.Parse(text) as JsonObject ?? [];
        }
        catch (JsonException)
        {
            return [];
        }
    }

    private static string? Header(HttpResponseMessage answer, string name) =>
        answer.Headers.TryGetValues(name, out var values) ? values.First() : null;

    [GeneratedRegex(@"\d{1,3}(\.\d{1,3}){3}")]
    private static partial Regex Address();

    [GeneratedRegex(@"\[([A-Za-z][\w.:, ]{0,200})\]")]
    private static partial Regex PermissionList();

    /// <summary>企业微信's id of the request.</summary>
    [GeneratedRegex(@"hint: ?\[([^\]]+)\]")]
    private static partial Regex Hint();
}
