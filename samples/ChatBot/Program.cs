// Posts one message into a chat, and repeats the request safely if its answer is lost.
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;

const int MaxAttempts = 3;

if (args is not [var address, var chat, var text])
{
    return Fail("Usage: HUB_TOKEN=hub_... ChatBot ADDRESS CHAT TEXT");
}

if (!Uri.TryCreate(address, UriKind.Absolute, out var hub) || hub.Scheme is not ("http" or "https"))
{
    return Fail($"{address} is not an address such as https://hub.example.cn.");
}

var token = Environment.GetEnvironmentVariable("HUB_TOKEN")?.Trim();
if (string.IsNullOrEmpty(token) || token.Any(letter => letter is < '!' or > '~'))
{
    return Fail("Set HUB_TOKEN to the bot's token.");
}

// A redirect would drop the token.
using var http = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false })
{
    BaseAddress = hub,
    Timeout = TimeSpan.FromSeconds(15),
    DefaultRequestHeaders = { Authorization = new("Bearer", token) },
};

// Every attempt has the same clientId, so the hub posts the message once.
var message = new { clientId = Guid.NewGuid().ToString(), text };
for (var attempt = 1; ; attempt++)
{
    var pause = TimeSpan.FromSeconds(attempt);
    try
    {
        using var response = await http.PostAsJsonAsync($"/api/chats/{Uri.EscapeDataString(chat)}/messages", message);
        var isBusy = response.StatusCode is HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError;
        if (!isBusy || attempt == MaxAttempts)
        {
            return await ReportAsync(response);
        }

        pause = response.Headers.RetryAfter?.Delta ?? pause;
    }
    catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
    {
        if (attempt == MaxAttempts)
        {
            return Fail($"Cannot reach {hub}: {error.GetBaseException().Message}");
        }
    }

    await Task.Delay(pause);
}

async Task<int> ReportAsync(HttpResponseMessage response)
{
    if (response.Headers.Location is { } other)
    {
        return Fail($"{hub} redirects to {other}. Use that server's address.");
    }

    switch (await ReadAsync(response))
    {
        case { Seq: { } seq }:
            Console.WriteLine($"Posted as #{seq}.");
            return 0;
        case { Rule: "request.not-found" }:
            return Fail($"There is no chat {chat} that this token may post into.");
        case { Rule: { } rule, En: var sentence }:
            return Fail($"{sentence} ({rule})");
        default:
            return Fail($"{hub} does not answer like a hub (HTTP {(int)response.StatusCode}).");
    }
}

static async Task<Answer?> ReadAsync(HttpResponseMessage response)
{
    try
    {
        return JsonSerializer.Deserialize<Answer>(
            await response.Content.ReadAsByteArrayAsync(),
            JsonSerializerOptions.Web
        );
    }
    catch (JsonException)
    {
        return null;
    }
}

static int Fail(string message)
{
    Console.Error.WriteLine(message);
    return 1;
}

/// <summary>The message's place in the chat, or a refusal.</summary>
internal sealed record Answer(long? Seq, string? Rule, string? En);
