using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.SignalR.Client;

namespace Bench.Releases;

/// <summary>
/// A member in the <see cref="Story"/>. It knows the hub by its wire alone, so it speaks to every release.
/// </summary>
internal sealed class Player : IAsyncDisposable
{
    public const string Password = "lantern walnut harbour 47";

    private readonly CookieContainer _cookies = new();
    private readonly HttpClient _http;
    private readonly string _url;
    private HubConnection? _live;

    private Player(string url, string number)
    {
        (_url, Number) = (url, number);
        _http = new HttpClient(new SocketsHttpHandler { CookieContainer = _cookies })
        {
            BaseAddress = new Uri(url),
            DefaultRequestHeaders = { { "X-Hub-Client", "1" }, { "Origin", url } },
        };
    }

    public string Number { get; }

    /// <summary>What the sign-in answered.</summary>
    public JsonNode Me { get; private set; } = new JsonObject();

    public string Id => $"{Me["member"]}";

    public string Name => $"{Me["name"]}";

    /// <param name="code">A first sign-in code, which is then replaced by <see cref="Password"/>.</param>
    public static async Task<Player> SignInAsync(string url, string number, string? code = null)
    {
        var player = new Player(url, number);
        player.Me = await player.PostAsync("/api/sign-in", new { number, password = code ?? Password });
        if (code is not null)
        {
            await player.PostAsync("/api/password", new { current = code, next = Password });
        }

        return player;
    }

    /// <exception cref="HttpRequestException">It was refused.</exception>
    public async Task<JsonNode> GetAsync(string path) => await ReadAsync(await _http.GetAsync(path));

    /// <exception cref="HttpRequestException">It was refused.</exception>
    public async Task<JsonNode> PostAsync(string path, object body) =>
        await ReadAsync(await _http.PostAsync(path, body as HttpContent ?? JsonContent.Create(body)));

    public Task<JsonNode> UploadAsync(string gathering, string kind, byte[] bytes) =>
        PostAsync(
            $"/api/media?gathering={gathering}",
            new MultipartFormDataContent
            {
                { new StringContent("2"), "seconds" },
                { new ByteArrayContent(bytes), kind, kind },
            }
        );

    /// <summary>False where the gathering is not for this member.</summary>
    public async Task<bool> JoinAsync(string gathering)
    {
        if (_live is null)
        {
            _live = HubClient.Create(_url, _cookies.GetCookieHeader(_http.BaseAddress!));
            await _live.StartAsync();
        }

        return (await _live.Ask("Join", gathering, null, null)).GetProperty("ok").GetBoolean();
    }

    /// <summary>Calls a method of the live hub, after <see cref="JoinAsync"/>.</summary>
    /// <exception cref="InvalidOperationException">It was refused.</exception>
    public async Task<JsonElement> CallAsync(string method, params object?[] arguments)
    {
        var answer = await _live!.Ask(method, arguments);
        return answer.TryGetProperty("refusal", out var refusal)
            ? throw new InvalidOperationException($"{method}: {refusal}")
            : answer;
    }

    public async Task HangUpAsync()
    {
        await (_live?.DisposeAsync() ?? ValueTask.CompletedTask);
        _live = null;
    }

    public async ValueTask DisposeAsync()
    {
        await HangUpAsync();
        _http.Dispose();
    }

    /// <summary>JSON as it is, anything else as its SHA-256.</summary>
    private static async Task<JsonNode> ReadAsync(HttpResponseMessage response)
    {
        using (response)
        {
            if (!response.IsSuccessStatusCode)
            {
                var told =
                    $"{response.RequestMessage!.RequestUri!.AbsolutePath}: {await response.Content.ReadAsStringAsync()}";
                throw new HttpRequestException(told, null, response.StatusCode);
            }

            var bytes = await response.Content.ReadAsByteArrayAsync();
            return response.Content.Headers.ContentType?.MediaType == "application/json"
                ? JsonNode.Parse(bytes)!
                : JsonValue.Create(Convert.ToHexStringLower(SHA256.HashData(bytes)));
        }
    }
}
