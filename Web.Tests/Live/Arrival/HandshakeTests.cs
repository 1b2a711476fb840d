using System.Buffers;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Web.Hosting;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Live;

/// <summary>What stands before and behind the hub's own TLS. The greetings in the corpus are OpenSSL's.</summary>
public sealed class HandshakeTests : IAsyncLifetime
{
    private static readonly X509Certificate2 Certificate = TestCertificates.Create(
        "hub",
        TimeProvider.System.GetUtcNow().AddDays(1)
    );
    private static readonly byte[] Large = [.. Enumerable.Range(0, 3_000_000).Select(static nth => (byte)(nth % 251))];
    private readonly HeldAdmissions _door = new();
    private readonly HttpClient _browser = new(
        new SocketsHttpHandler
        {
            UseProxy = false,
            SslOptions = { RemoteCertificateValidationCallback = static (_, shown, _, _) => Certificate.Equals(shown) },
        }
    )
    {
        DefaultRequestVersion = HttpVersion.Version20,
    };
    private WebApplication _server = null!;

    private Uri Address => new(_server.Urls.First());

    public async Task InitializeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.Services.AddSingleton(_door.Turnstile);
        builder.WebHost.ConfigureKestrel(static kestrel => kestrel.Listen(IPAddress.Loopback, 0, static listen =>
            {
                HandshakeLine.Use(listen);
                listen.UseHttps(
                    new TlsHandshakeCallbackOptions
                    {
                        OnConnection = static _ =>
                            new(new SslServerAuthenticationOptions { ServerCertificate = Certificate }),
                    }
                );
                Http2Pages.Use(listen);
            }));
        _server = builder.Build();
        _server.UseWebSockets().Run(AnswerAsync);
        await _server.StartAsync();
    }

    public async Task DisposeAsync()
    {
        _browser.Dispose();
        await _server.DisposeAsync();
    }

    [Theory]
    [InlineData("page", Lane.New)]
    [InlineData("page-resumed", Lane.Returning)]
    [InlineData("page-tls12", Lane.New)]
    [InlineData("page-tls12-resumed", Lane.Returning)]
    [InlineData("socket", Lane.Socket)]
    public void A_greeting_gets_its_lane_once_it_is_whole(string name, Lane lane)
    {
        var greeting = new ReadOnlySequence<byte>(Greeting(name));

        Assert.Equal(lane, ClientHello.LaneOf(greeting));
        Assert.All(Enumerable.Range(0, (int)greeting.Length), part =>
            Assert.Null(ClientHello.LaneOf(greeting.Slice(0, part)))
        );
    }

    [Fact]
    public async Task Connections_that_stay_silent_do_not_hold_the_door()
    {
        var greeting = Greeting("page");
        var silent = new List<TcpClient>();
        _door.Hold();
        foreach (
            var said in Enumerable
                .Repeat<int[]>([0, 1, greeting.Length - 1, greeting.Length], 25)
                .SelectMany(static it => it)
        )
        {
            silent.Add(new TcpClient(Address.Host, Address.Port));
            await silent[^1].GetStream().WriteAsync(greeting.AsMemory(0, said));
        }

        var page = _browser.GetByteArrayAsync(Address);
        await _door.WaitingAsync(25 + 1);
        Assert.All(silent, static it => Assert.Equal(0, it.Available));
        _door.Release();

        Assert.Equal(Large.Length, (await page).Length);
        silent.ForEach(static it => it.Dispose());
    }

    [Fact]
    public async Task Pages_come_over_HTTP_2_and_a_socket_that_would_share_their_connection_gets_its_own()
    {
        using var page = await _browser.GetAsync(Address);
        using var socket = new ClientWebSocket
        {
            Options = { HttpVersion = HttpVersion.Version20, CollectHttpResponseDetails = true },
        };
        await socket.ConnectAsync(new UriBuilder(Address) { Scheme = "wss" }.Uri, _browser, default);

        Assert.Equal((HttpVersion.Version20, HttpStatusCode.SwitchingProtocols), (page.Version, socket.HttpStatusCode));
        Assert.True((await page.Content.ReadAsByteArrayAsync()).AsSpan().SequenceEqual(Large));
    }

    private static byte[] Greeting(string name) =>
        File.ReadAllBytes(Path.Combine(Repository.Root(), "Bench", "Fuzz", "corpus", "hello", $"{name}.bin"));

    private static Task AnswerAsync(HttpContext context) =>
        context.WebSockets.IsWebSocketRequest
            ? context.WebSockets.AcceptWebSocketAsync()
            : context.Response.Body.WriteAsync(Large).AsTask();
}
