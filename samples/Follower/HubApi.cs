using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.SignalR.Client;

namespace Follower;

/// <summary>Trying again will not help.</summary>
internal sealed class RefusedException(string message) : Exception(message);

/// <summary>The two ways into a hub: HTTP and the live connection.</summary>
internal sealed class HubApi(Uri address, string token) : IDisposable
{
    // A redirect would drop the token.
    private readonly HttpClient _http = new(new HttpClientHandler { AllowAutoRedirect = false })
    {
        BaseAddress = address,
        Timeout = TimeSpan.FromSeconds(15),
        DefaultRequestHeaders = { Authorization = new("Bearer", token) },
    };

    public HubConnection CreateConnection() =>
        new HubConnectionBuilder()
            .WithUrl(new Uri(address, "/hub"), options =>
                options.AccessTokenProvider = () => Task.FromResult<string?>(token)
            )
            .Build();

    public async Task<T> GetAsync<T>(string path)
    {
        using var response = await _http.GetAsync(path);
        if (response.Headers.Location is { } other)
        {
            throw new RefusedException($"{address} redirects to {other}. Use that server's address.");
        }

        if (response.StatusCode is HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError)
        {
            throw new HttpRequestException($"The hub is busy or away (HTTP {(int)response.StatusCode}).");
        }

        var body = await response.Content.ReadAsByteArrayAsync();
        if (response.IsSuccessStatusCode && Parse<T>(body) is { } answer)
        {
            return answer;
        }

        throw new RefusedException(
            Parse<Refusal>(body) is { Rule: not null } refusal
                ? $"{path}: {refusal}"
                : $"{address} does not answer like a hub (HTTP {(int)response.StatusCode})."
        );
    }

    public void Dispose() => _http.Dispose();

    private static T? Parse<T>(byte[] json)
    {
        try
        {
            return JsonSerializer.Deserialize<T>(json, JsonSerializerOptions.Web);
        }
        catch (JsonException)
        {
            return default;
        }
    }
}
