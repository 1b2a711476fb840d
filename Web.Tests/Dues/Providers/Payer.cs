using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Web;
using Web.Tests.Support;

namespace Web.Tests.Dues;

/// <summary>Somebody at a device, who orders at the hub as its page does and goes on to the simulator's cashier.</summary>
/// <param name="token">Of a relative's link. Without one, the caller is the member.</param>
/// <param name="account">Whose 微信 is on the phone.</param>
internal sealed partial class Payer(
    PayingHub paying,
    HubCaller caller,
    string? device,
    string? token = null,
    string account = "payer"
) : IDisposable
{
    /// <summary>What <see cref="OpenAsync"/> answers where the cashier shows its button.</summary>
    public const string Admitted = "admitted";

    private readonly HttpClient _browser = new(
        new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = false,
        }
    )
    {
        DefaultRequestHeaders =
        {
            { "User-Agent", device is "weChat" or "weCom" ? "Mozilla/5.0 MicroMessenger/8.0" : "Mozilla/5.0" },
            { "Cookie", $"wechat-account={account}" },
            { "Referer", paying.Hub.Origin },
        },
    };

    public Task<Reply> AskAsync(string channel, string? weChatCode = null) =>
        caller.PostAsync(
            token is null ? "/api/me/dues/orders" : "/api/dues/link/orders",
            JsonSerializer.Serialize(
                new
                {
                    token,
                    channel,
                    upTo = Testing.DuesFixture.June,
                    fen = 50_00,
                    device,
                    weChatCode,
                }
            )
        );

    /// <summary>Orders, with the detour through 网页授权 where the hub asks for it.</summary>
    public async Task<JsonElement> OrderAsync(string channel)
    {
        var checkout = (await AskAsync(channel)).Expect(HttpStatusCode.OK).Json;
        return checkout.Text("authorize") is { } authorize
            ? (await AskAsync(channel, await CodeAsync(authorize))).Expect(HttpStatusCode.OK).Json
            : checkout;
    }

    public async Task<string> CodeAsync(string authorize)
    {
        using var answer = await _browser.GetAsync(authorize);
        return HttpUtility.ParseQueryString(answer.Headers.Location!.Query)["code"]!;
    }

    /// <summary>Follows the link, scans the code or calls 微信's bridge. Returns what the cashier says.</summary>
    public async Task<string> OpenAsync(JsonElement checkout)
    {
        using var page = await _browser.GetAsync(
            checkout.Text("url") ?? checkout.Text("qrCode") ?? BridgeCall(checkout.GetProperty("weChat"))
        );
        return page.StatusCode == HttpStatusCode.Forbidden
                ? Refusal().Match(await page.Content.ReadAsStringAsync()).Groups[1].Value
            : page.Headers.Location is null ? $"{page.StatusCode}"
            : Admitted;
    }

    public async Task<string?> StateAsync(JsonElement checkout) =>
        (await caller.PostAsync($"/api/dues/orders/{checkout.Text("id")}/check")).Json.Text("state");

    public void Dispose()
    {
        _browser.Dispose();
        caller.Dispose();
    }

    private string BridgeCall(JsonElement fields) =>
        $"{paying.Providers}pay/jsapi?{fields.Text("package")}"
        + string.Concat(
            fields.EnumerateObject().Select(static field => $"&{field.Name}={Uri.EscapeDataString($"{field.Value}")}")
        );

    [GeneratedRegex("role=\"alert\"[^>]*>([^<]*)")]
    private static partial Regex Refusal();
}

internal static class CheckoutJson
{
    /// <summary>Null where the field is missing.</summary>
    public static string? Text(this JsonElement json, string name) =>
        json.TryGetProperty(name, out var value) ? value.GetString() : null;
}
