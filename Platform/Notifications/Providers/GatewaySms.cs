using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using StandardWebhooks;

namespace Platform.Notifications;

/// <summary>SMS through a program of the customer's. Its answer is only a status.</summary>
internal sealed class GatewaySms(SmsOptions options, TimeProvider clock) : ISmsSender
{
    private static readonly HttpClient Http = ProviderCalls.Create(statusOnly: true);

    public async Task<string?> Send(string id, string phone, SmsText text)
    {
        object values = text.IsCode ? new { code = text.Value } : new { time = text.Value, link = text.Link };
        var body = JsonSerializer.Serialize(
            new
            {
                id,
                phone,
                template = text.Template(options),
                values,
            }
        );
        var now = clock.Now();
        using var call = new HttpRequestMessage(HttpMethod.Post, options.Address)
        {
            Content = new StringContent(body, Encoding.UTF8, new MediaTypeHeaderValue("application/json")),
            Headers =
            {
                { "webhook-id", id },
                { "webhook-timestamp", $"{now.ToUnixTimeSeconds()}" },
                { "webhook-signature", new StandardWebhook(options.Secret).Sign(id, now, body) },
            },
        };
        using var answer = await Http.SendAsync(call);
        if (!answer.IsSuccessStatusCode)
        {
            throw SmsErrors.OfStatus((int)answer.StatusCode);
        }

        return null;
    }

    /// <summary>A gateway has no call that sends nothing.</summary>
    public Task<ProbeResult> Examine() => Task.FromResult(ProbeResult.Untried);
}
