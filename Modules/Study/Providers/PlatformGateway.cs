using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json;
using Microsoft.Extensions.Options;

namespace Modules.Study;

/// <summary>
/// The gateway that holds the organisation's accounts on other platforms. Without it, none are offered.
/// </summary>
[Section("Platforms", Applies.OnServer)]
internal sealed class PlatformOptions : IChannelSettings
{
    /// <summary>https, or this machine.</summary>
    public Uri? Gateway { get; set; }

    /// <summary>Sent as a bearer token.</summary>
    public string Secret { get; set; } = "";

    internal static bool IsSafe(Uri address) =>
        address is { IsAbsoluteUri: true } and ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true });

    IEnumerable<Bilingual> IChannelSettings.Faults(string name) =>
        SettingFaults
            .Missing(name, (nameof(Gateway), Gateway is not null), (nameof(Secret), Secret.Length > 0))
            .Concat(
                Gateway is null || IsSafe(Gateway)
                    ? []
                    :
                    [
                        new Bilingual(
                            $"{name}:{nameof(Gateway)} 须以 https:// 开头",
                            $"{name}:{nameof(Gateway)} has to begin with https://"
                        ),
                    ]
            );
}

/// <summary>The port over HTTP, as docs/api/integrations.md describes it.</summary>
internal sealed class PlatformGateway(IOptions<PlatformOptions> options) : IFeature, IPlatformPort
{
    private static readonly HttpClient Http = ProviderCalls.Create();

    public bool IsOn => options.Value.Gateway is not null;

    public Task<PlatformAnswer> Publish(ContentPlatform platform, string id, PlatformText text) =>
        Call(HttpMethod.Put, platform, id, JsonContent.Create(text));

    public Task<PlatformAnswer> Remove(ContentPlatform platform, string id) =>
        Call(HttpMethod.Delete, platform, id, null);

    private async Task<PlatformAnswer> Call(
        HttpMethod method,
        ContentPlatform platform,
        string id,
        HttpContent? content
    )
    {
        if (options.Value.Gateway is not { } gateway)
        {
            return new PlatformAnswer(PlatformOutcome.TryLater);
        }

        using var request = new HttpRequestMessage(method, $"{gateway.AbsoluteUri.TrimEnd('/')}/{platform}/{id}")
        {
            Content = content,
        };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", options.Value.Secret);
        try
        {
            using var response = await Http.SendAsync(request);
            var reply =
                response.Content.Headers.ContentType?.MediaType == "application/json"
                    ? await response.Content.ReadFromJsonAsync<Reply>()
                    : null;
            var outcome = response.StatusCode switch
            {
                HttpStatusCode.Conflict => PlatformOutcome.Locked,
                HttpStatusCode.UnprocessableEntity => PlatformOutcome.Refused,
                _ => response.IsSuccessStatusCode ? PlatformOutcome.Done : PlatformOutcome.TryLater,
            };
            return new PlatformAnswer(
                outcome,
                reply?.Url is { } url && PlatformOptions.IsSafe(url) ? url.AbsoluteUri : null,
                reply?.Note is { } note
                    ? string.Concat(PlainText.Clean(note).EnumerateRunes().Take(StudyRules.ReasonCodePoints))
                    : null,
                response.Headers.RetryAfter?.Delta
            );
        }
        catch (Exception fault) when (fault is HttpRequestException or OperationCanceledException or JsonException)
        {
            return new PlatformAnswer(PlatformOutcome.TryLater);
        }
    }

    private sealed record Reply(Uri? Url, string? Note);
}
