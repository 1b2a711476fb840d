using System.Buffers.Text;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Grains.Organisation;

/// <summary>The company's OpenID Connect server. Without <see cref="Issuer"/> there is no such sign-in.</summary>
[Section("Oidc", Applies.OnServer)]
public sealed class OidcOptions : IChannelSettings
{
    /// <summary>As the server names itself in its discovery document. https, or this machine.</summary>
    public Uri? Issuer { get; set; }

    /// <summary>
    /// The issuer's host is in the own network. Unlike a host in <c>Outside:Trusted</c>, it is called for signing in
    /// and nothing else.
    /// </summary>
    public bool Inside { get; set; }

    /// <summary>The hub's client id at the server.</summary>
    public string Client { get; set; } = "";

    public string Secret { get; set; } = "";

    /// <summary>What the button on the sign-in page calls it.</summary>
    public string Title { get; set; } = "公司账号";

    public string Scopes { get; set; } = "openid profile phone";

    /// <summary>The claim that holds the 工号. Employees must not be able to change it themselves.</summary>
    public string StaffClaim { get; set; } = "employee_number";

    /// <summary>A part of the User-Agent of the employer's app. In that app the sign-in starts by itself.</summary>
    public string App { get; set; } = "";

    IEnumerable<string> IChannelSettings.Faults(string name) =>
        [
            .. Issuer is null || IsSafe(Issuer)
                ? []
                : (string[])[$"{name}:{nameof(Issuer)} has to begin with https://"],
            .. SettingFaults.Missing(
                name,
                (nameof(Issuer), Issuer is not null),
                (nameof(Client), Client.Length > 0),
                (nameof(Secret), Secret.Length > 0)
            ),
        ];

    internal static bool IsSafe(Uri address) =>
        address
            is { IsAbsoluteUri: true, Scheme: "https" }
                or { IsAbsoluteUri: true, IsLoopback: true, Scheme: "http" };
}

/// <summary>
/// OpenID Connect, by the code flow with PKCE. What a sign-in has to remember stays in the browser, so it may come back to any web node.
/// Every address that the server names is called under the rules of <see cref="Outside"/>.
/// </summary>
public sealed partial class Oidc(
    IOptions<OidcOptions> options,
    IOptions<OutsideOptions> listed,
    IOptions<InboxOptions> hub,
    TimeProvider clock,
    ILogger<Oidc> log
) : IFeature, IProvider, ITriable, IDisposable
{
    /// <summary>
    /// How long the server's addresses and keys are believed. A token under an unknown key has them read again at once.
    /// </summary>
    private static readonly TimeSpan Fresh = TimeSpan.FromHours(1);
    private static readonly TimeSpan Drift = TimeSpan.FromMinutes(5);

    private readonly OidcOptions _app = options.Value;
    private readonly Lazy<Outside> _outside = new(() =>
        new Outside(
            Options.Create(
                new OutsideOptions
                {
                    Trusted = options.Value.Inside
                        ? $"{listed.Value.Trusted},{options.Value.Issuer!.Host}"
                        : listed.Value.Trusted,
                }
            )
        )
    );

    private Server? _server;

    public Provider Provider => Provider.Oidc;

    public bool IsOn => _app is { Issuer: not null, Secret.Length: > 0 };

    public string Title => _app.Title;

    public string Secret => _app.Secret;

    public string Entrance => "/api/sign-in/oidc";

    private string Back => new Uri(hub.Value.Url, $"{Entrance}/back").AbsoluteUri;

    public bool IsOwnApp(string browser) =>
        _app.App.Length > 0 && browser.Contains(_app.App, StringComparison.OrdinalIgnoreCase);

    public Task<Uri?> Ask(string state, string verifier, bool inApp) =>
        Try<Uri>(async () =>
        {
            var page = (await Discover(again: false)).Authorization;
            return new Uri(
                $"{page.AbsoluteUri}{(page.Query.Length > 0 ? '&' : '?')}response_type=code&response_mode=query&client_id={Uri.EscapeDataString(_app.Client)}"
                    + $"&redirect_uri={Uri.EscapeDataString(Back)}&scope={Uri.EscapeDataString(_app.Scopes)}&state={state}&nonce={Nonce(verifier)}"
                    + $"&code_challenge={Digest(verifier)}&code_challenge_method=S256"
            );
        });

    public Task<OutsidePerson?> Who(string code, string verifier) =>
        Try<OutsidePerson>(async () =>
        {
            var server = await Discover(again: false);
            var tokens = await Read(Redeem(server, code, verifier));
            var claims = await Verify(server, Text(tokens, "id_token") ?? "", verifier);
            var subject = Text(claims, "sub") ?? throw new InvalidDataException("the ID token names nobody");
            // Many servers put nothing but the subject into the token.
            if (
                claims[_app.StaffClaim] is null
                && server.UserInfo is { } userInfo
                && Text(tokens, "access_token") is { } access
            )
            {
                var more = await Read(
                    new HttpRequestMessage(HttpMethod.Get, userInfo)
                    {
                        Headers = { Authorization = new AuthenticationHeaderValue("Bearer", access) },
                    }
                );
                claims =
                    Text(more, "sub") == subject && (more[_app.StaffClaim] ?? more["phone_number"]) is not null
                        ? more
                        : claims;
            }

            return new OutsidePerson(
                $"{server.Issuer} {subject}",
                Text(claims, _app.StaffClaim),
                Text(claims, "phone_number_verified") == "true" ? Text(claims, "phone_number") : null
            );
        });

    /// <summary>
    /// Offers a code that nobody has. A server that knows the hub objects to the code, and not to the client.
    /// </summary>
    async Task<string?> ITriable.Try()
    {
        try
        {
            using var call = Redeem(await Discover(again: true), "check", Digest("check"));
            using var answer = await _outside.Value.Reading.SendAsync(call);
            var error =
                answer.StatusCode == HttpStatusCode.Unauthorized
                    ? "invalid_client"
                    : Text(await answer.Content.ReadFromJsonAsync<JsonObject>() ?? [], "error");
            return error is "invalid_client" or "unauthorized_client"
                ? "the server refuses Oidc:Client or Oidc:Secret"
                : null;
        }
        catch (Exception fault) when (Why(fault) is { } why)
        {
            return $"nobody could sign in: {why}";
        }
    }

    public void Dispose()
    {
        if (_outside.IsValueCreated)
        {
            _outside.Value.Dispose();
        }
    }

    private HttpRequestMessage Redeem(Server server, string code, string verifier)
    {
        Dictionary<string, string> form = new()
        {
            ["grant_type"] = "authorization_code",
            ["code"] = code,
            ["redirect_uri"] = Back,
            ["code_verifier"] = verifier,
        };
        var call = new HttpRequestMessage(HttpMethod.Post, server.Token);
        if (server.TakesBasic)
        {
            var pair = $"{Uri.EscapeDataString(_app.Client)}:{Uri.EscapeDataString(_app.Secret)}";
            call.Headers.Authorization = new AuthenticationHeaderValue(
                "Basic",
                Convert.ToBase64String(Encoding.UTF8.GetBytes(pair))
            );
        }
        else
        {
            (form["client_id"], form["client_secret"]) = (_app.Client, _app.Secret);
        }

        call.Content = new FormUrlEncodedContent(form);
        return call;
    }

    private async Task<JsonObject> Verify(Server server, string token, string verifier)
    {
        var verdict = await Check(server);
        verdict =
            verdict.Exception is SecurityTokenSignatureKeyNotFoundException
                ? await Check(await Discover(again: true))
                : verdict;
        if (verdict is not { IsValid: true, SecurityToken: JsonWebToken valid })
        {
            throw new InvalidDataException($"the ID token is not valid ({verdict.Exception?.GetType().Name})");
        }

        var claims = JsonNode.Parse(Base64Url.DecodeFromChars(valid.EncodedPayload))!.AsObject();
        return Text(claims, "nonce") == Nonce(verifier) && (Text(claims, "azp") ?? _app.Client) == _app.Client
            ? claims
            : throw new InvalidDataException("the ID token was made for another sign-in");

        Task<TokenValidationResult> Check(Server by) =>
            new JsonWebTokenHandler().ValidateTokenAsync(
                token,
                new TokenValidationParameters
                {
                    ValidIssuer = by.Issuer,
                    ValidAudience = _app.Client,
                    IssuerSigningKeys = by.Keys,
                    LifetimeValidator = (_, expires, _, _) => expires + Drift > clock.Now().UtcDateTime,
                }
            );
    }

    private async Task<Server> Discover(bool again)
    {
        var issuer = _app.Issuer!.AbsoluteUri.TrimEnd('/');
        if (!again && _server is { } known && known.Issuer.TrimEnd('/') == issuer && clock.Now() < known.Until)
        {
            return known;
        }

        var found = await Read(
            new HttpRequestMessage(HttpMethod.Get, Allowed($"{issuer}/.well-known/openid-configuration"))
        );
        if (Text(found, "issuer") is not { } named || named.TrimEnd('/') != issuer)
        {
            throw new InvalidDataException("the server calls itself by another name than Oidc:Issuer");
        }

        var keys = await Read(new HttpRequestMessage(HttpMethod.Get, Allowed(Text(found, "jwks_uri"))));
        return _server = new Server(
            named,
            Allowed(Text(found, "authorization_endpoint")),
            Allowed(Text(found, "token_endpoint")),
            Text(found, "userinfo_endpoint") is { } userInfo ? Allowed(userInfo) : null,
            found["token_endpoint_auth_methods_supported"] is not JsonArray methods
                || methods.Any(static method => $"{method}" == "client_secret_basic"),
            new JsonWebKeySet(keys.ToJsonString()).GetSigningKeys(),
            clock.Now() + Fresh
        );
    }

    private Uri Allowed(string? address) =>
        _outside.Value.Read(address) is { } allowed && OidcOptions.IsSafe(allowed)
            ? allowed
            : throw new InvalidDataException(
                "an address of the server is not https, or is in the own network without Oidc:Inside"
            );

    private async Task<JsonObject> Read(HttpRequestMessage call)
    {
        using var _ = call;
        using var answer = await _outside.Value.Reading.SendAsync(call);
        return answer.IsSuccessStatusCode
            ? await answer.Content.ReadFromJsonAsync<JsonObject>() ?? []
            : throw new InvalidDataException($"{call.RequestUri!.AbsolutePath} answered {(int)answer.StatusCode}");
    }

    /// <summary>The log gets the hub's own words, never what the server answered.</summary>
    private async Task<T?> Try<T>(Func<Task<T>> work)
        where T : class
    {
        try
        {
            return await work();
        }
        catch (Exception fault) when (Why(fault) is { } why)
        {
            LogFailed(why);
            return null;
        }
    }

    /// <summary>Null for a fault that is not the server's.</summary>
    private static string? Why(Exception fault) =>
        fault switch
        {
            InvalidDataException => fault.Message,
            HttpRequestException call => call.HttpRequestError.ToString(),
            OperationCanceledException or JsonException or ArgumentException or FormatException => fault.GetType().Name,
            _ => null,
        };

    private static string? Text(JsonObject claims, string name) =>
        claims[name] is JsonValue value && $"{value}" is { Length: > 0 } text ? text : null;

    private static string Nonce(string verifier) => Digest($"nonce {verifier}");

    private static string Digest(string text) =>
        Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes(text)));

    [LoggerMessage(Level = LogLevel.Warning, Message = "A sign-in through OIDC failed: {Why}")]
    private partial void LogFailed(string why);

    private sealed record Server(
        string Issuer,
        Uri Authorization,
        Uri Token,
        Uri? UserInfo,
        bool TakesBasic,
        IList<SecurityKey> Keys,
        DateTimeOffset Until
    );
}
