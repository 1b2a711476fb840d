using System.Net;
using System.Net.Sockets;
using Platform.Http;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>People sign in and are live over HTTPS, behind nginx as <c>deploy/nginx.conf</c> sets it up.</summary>
[Trait("Category", "Browser")]
public sealed class ProxyTests(ProxiedHub hub) : IClassFixture<ProxiedHub>
{
    [Fact]
    public Task People_sign_in_and_are_live_behind_a_proxy_with_tls() => TlsStory.PlayAsync(hub);

    [Fact]
    public async Task Behind_the_nginx_sample_a_forged_address_changes_nothing()
    {
        Tools.RequireLinux();
        using var forger = From("127.0.0.2");
        using var neighbour = From("127.0.0.3");
        // The limit is 30 a minute, and a minute may end on the way.
        var tries = 0;
        while (await AskAsync(forger, $"192.0.2.{++tries}") != HttpStatusCode.TooManyRequests)
        {
            Assert.True(tries < 200, "Each forged address had a limit of its own.");
        }

        Assert.NotEqual(HttpStatusCode.TooManyRequests, await AskAsync(neighbour, "127.0.0.2"));
    }

    [Fact]
    public async Task The_nginx_sample_logs_nothing_of_a_reporter_not_even_an_error()
    {
        Tools.RequireLinux();
        using var reporter = From("127.0.0.7");
        foreach (
            var path in new[]
            {
                "/box",
                "/box/",
                "/BOX/none.js",
                "/sw.js",
                "/api/box/open",
                "/api/sealed/key",
                "/org/sealed",
            }
        )
        {
            (await reporter.GetAsync(path)).Dispose();
        }

        // Too large for nginx, which says so in its error log.
        using var large = new HttpRequestMessage(HttpMethod.Post, "/api/box/picture")
        {
            Content = new StreamContent(Stream.Null),
            Headers = { ExpectContinue = true },
        };
        large.Content.Headers.ContentLength = 300_000_000;
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, (await reporter.SendAsync(large)).StatusCode);

        // One worker answers in turn, and logs a request before it reads the next.
        using var other = From("127.0.0.8");
        (await other.GetAsync("/boxes")).Dispose();
        (await other.GetAsync("/health/ready")).Dispose();
        Assert.Contains("127.0.0.8", hub.Logged, StringComparison.Ordinal);
        Assert.DoesNotContain("127.0.0.7", hub.Logged, StringComparison.Ordinal);
    }

    private static async Task<HttpStatusCode> AskAsync(HttpClient client, string claimed)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/declarations/status")
        {
            Content = HubCaller.Json("""{"receipt":""}"""),
            Headers = { { "X-Forwarded-For", claimed }, { OwnOrigin.Header, "1" } },
        };
        using var answer = await client.SendAsync(request);
        return answer.StatusCode;
    }

    /// <summary>A client at another address of this machine than the proxy's.</summary>
    private HttpClient From(string address) =>
        new(
            new SocketsHttpHandler
            {
                UseProxy = false,
                SslOptions =
                {
                    RemoteCertificateValidationCallback = static (_, certificate, _, _) =>
                        certificate?.Subject == "CN=hub",
                },
                ConnectCallback = async (context, cancellation) =>
                {
                    var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                    socket.Bind(new IPEndPoint(IPAddress.Parse(address), 0));
                    await socket.ConnectAsync(context.DnsEndPoint, cancellation);
                    return new NetworkStream(socket, ownsSocket: true);
                },
            }
        )
        {
            BaseAddress = new Uri(hub.Origin),
        };
}

/// <summary>The same where the hub holds the certificate itself.</summary>
[Trait("Category", "Browser")]
public sealed class OwnTlsTests(TlsHub hub) : IClassFixture<TlsHub>
{
    [Fact]
    public Task People_sign_in_and_are_live_where_the_hub_speaks_https_itself() => TlsStory.PlayAsync(hub);
}

internal static class TlsStory
{
    public static async Task PlayAsync(DemoHub hub)
    {
        Assert.StartsWith("https://", hub.Origin, StringComparison.Ordinal);
        await using var desk = await hub.VisitAsync("tls-desk", phone: false);
        await using var phone = await hub.VisitAsync("tls-phone", phone: true);
        await desk.SignInAsync(hub.SignIns[0]);
        await phone.SignInAsync(hub.SignIns[1]);
        Assert.True((await phone.Context.CookiesAsync()).Single(static cookie => cookie.Name == "hub-session").Secure);
        await desk.Page.GotoAsync("/summon");
        await desk.At("summon-topic").FillAsync("加密连接");
        await desk.SummonAsync();
        await desk.Page.GotoAsync("/room/" + desk.Page.Url.Split('/')[^1]);
        await phone.At("now-live-enter").First.ClickAsync();
        await phone.SayAsync("听得到吗？");
        await Expect(desk.MessageWith("听得到吗？")).ToHaveCountAsync(1);
    }
}

/// <summary>A hub that speaks HTTPS with a certificate of its own making.</summary>
public class TlsHub : DemoHub
{
    private protected TemporaryFolder Files { get; } = new();

    private protected string Certificate => Files["hub.pem"];

    private protected string Key => Files["hub.key"];

    protected override IReadOnlyDictionary<string, string> Settings =>
        new Dictionary<string, string> { ["HUB__Tls__Certificate"] = Certificate, ["HUB__Tls__Key"] = Key };

    public override Task InitializeAsync()
    {
        TestCertificates.Write(Certificate, Key, "hub", TimeProvider.System.GetUtcNow().AddDays(1));
        return base.InitializeAsync();
    }

    public override async Task DisposeAsync()
    {
        await base.DisposeAsync();
        Files.Dispose();
    }
}

/// <summary>
/// A hub behind a real nginx that runs the site of <c>deploy/nginx.conf</c>, with addresses and files of the test's.
/// </summary>
public sealed class ProxiedHub : TlsHub
{
    private readonly string _open = $"127.0.0.1:{FreePort.Find()}";

    internal string Logged => File.ReadAllText(Files["access.log"]) + File.ReadAllText(Files["error.log"]);

    protected override IReadOnlyDictionary<string, string> Settings =>
        new Dictionary<string, string> { ["HUB__Url"] = $"https://{_open}", ["HUB__Proxies"] = "127.0.0.1" };

    public override async Task InitializeAsync()
    {
        await base.InitializeAsync();
        var site = await File.ReadAllTextAsync(Path.Combine(Screenshots, "..", "..", "deploy", "nginx.conf"));
        foreach (
            var (shipped, here) in new[]
            {
                ("listen 443 ssl", $"listen {_open} ssl"),
                ("listen 80;", $"listen 127.0.0.1:{FreePort.Find()};"),
                ("/etc/ssl/hub/fullchain.pem", Certificate),
                ("/etc/ssl/hub/privkey.pem", Key),
                ("127.0.0.1:5080", new Uri(Origin).Authority),
            }
        )
        {
            Assert.Contains(shipped, site, StringComparison.Ordinal);
            site = site.Replace(shipped, here, StringComparison.Ordinal);
        }

        await Nginx.StartAsync(Files, site);
        Origin = $"https://{_open}";
    }

    public override async Task DisposeAsync()
    {
        await Nginx.StopAsync(Files);
        await base.DisposeAsync();
    }
}
