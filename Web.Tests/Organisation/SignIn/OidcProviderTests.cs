using System.Net;
using System.Web;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>Signing in at an OpenID Connect server that somebody else has written.</summary>
public sealed class OidcProviderTests : IAsyncLifetime
{
    private static readonly string Secret = $"{Guid.NewGuid():N}+/:%&=";
    private static readonly string Verifier = new('A', 64);
    private readonly SimulatedProviders _providers = new();

    public Task InitializeAsync() => _providers.StartAsync();

    public async Task DisposeAsync() => await _providers.DisposeAsync();

    [Theory]
    [InlineData("RS256", null)]
    [InlineData("HS256", null)]
    [InlineData("RS256", "RS256")]
    [InlineData("HS256", "HS256")]
    public async Task The_ID_token_and_the_user_info_may_be_signed_with_a_key_or_the_secret(
        string idToken,
        string? userInfo
    )
    {
        await using var server = new SecondOpinion("oidc.mjs");
        var (issuer, oidc) = await ConnectAsync(server, idToken, userInfo, Secret);

        var person = await oidc.Who(await CodeAsync(oidc), Verifier);

        Assert.True(person == new OutsidePerson($"{issuer} wang", "A17"), $"{person} {_providers.Logs.Text}");
    }

    [Fact]
    public async Task A_wrong_secret_is_logged_with_the_servers_code()
    {
        await using var server = new SecondOpinion("oidc.mjs");
        var (_, oidc) = await ConnectAsync(server, "RS256", null, "another");

        Assert.Null(await oidc.Who(await CodeAsync(oidc), Verifier));

        Assert.Matches("^Error .* error invalid_client: .*Oidc:Secret", _providers.Logs.Text);
    }

    private async Task<(string Issuer, Oidc Client)> ConnectAsync(
        SecondOpinion server,
        string idToken,
        string? userInfo,
        string hubsSecret
    )
    {
        var back = new Uri(new Platform.Core.InboxOptions().Url, "/api/sign-in/oidc/back");
        var issuer = (string)
            (
                await server.AskAsync(
                    new
                    {
                        secret = Secret,
                        back,
                        idToken,
                        userInfo,
                    }
                )
            )!;
        string[] settings =
        [
            $"Oidc:Issuer={issuer}",
            "Oidc:Inside=true",
            "Oidc:Client=hub",
            $"Oidc:Secret={hubsSecret}",
        ];
        return (issuer, _providers.Client<Oidc>(settings));
    }

    /// <summary>Follows the server's redirects as a browser would, up to the one that leads back to the hub.</summary>
    private static async Task<string> CodeAsync(Oidc oidc)
    {
        using var browser = new HttpClient(
            new SocketsHttpHandler { AllowAutoRedirect = false, CookieContainer = new CookieContainer() }
        );
        var place = (await oidc.BuildSignInUrl("s1", Verifier, inApp: false))!;
        while (!place.AbsolutePath.StartsWith("/api/", StringComparison.Ordinal))
        {
            using var answer = await browser.GetAsync(place);
            Assert.True(answer.Headers.Location is not null, await answer.Content.ReadAsStringAsync());
            place = new Uri(place, answer.Headers.Location);
        }

        return HttpUtility.ParseQueryString(place.Query)["code"]!;
    }
}
