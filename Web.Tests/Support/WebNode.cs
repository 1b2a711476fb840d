using System.Net;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Modules;
using Platform.Sockets;
using Platform.Storage;
using Web.Hosting;
using Web.Live;

namespace Web.Tests.Support;

/// <summary>
/// One more web node before the grains and the database of a hub that runs: what a cluster has several of.
/// </summary>
public sealed class WebNode : IAsyncDisposable
{
    private readonly WebApplication _app;

    private WebNode(WebApplication app) => _app = app;

    public IServiceProvider Services => _app.Services;

    public string Origin =>
        _app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First();

    /// <param name="certificate">With it, the node encrypts.</param>
    /// <param name="first">Sees each request before the hub does.</param>
    public static async Task<WebNode> StartAsync(
        HubServer hub,
        X509Certificate2? certificate = null,
        Action<HttpContext>? first = null
    )
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.ConfigureKestrel(kestrel =>
            kestrel.Listen(IPAddress.Loopback, 0, listen =>
                SocketHandover.Offer(
                    certificate is null
                        ? listen
                        : listen.UseHttps(
                            new TlsHandshakeCallbackOptions
                            {
                                OnConnection = _ =>
                                    ValueTask.FromResult(
                                        new SslServerAuthenticationOptions { ServerCertificate = certificate }
                                    ),
                            }
                        )
                )
            )
        );
        builder.Logging.ClearProviders();
        builder.Services.AddSingleton<TimeProvider>(hub.Clock);
        builder.Services.AddSingleton(hub.GrainFactory);
        builder.Services.AddHubStorage(hub.Services.GetRequiredService<HubDatabase>());
        builder.Services.AddHubGrains();
        builder.Services.AddHubWeb(hub.Settings);
        // Two nodes of one name would take a room's frames from each other.
        builder.Services.Configure<LiveOptions>(static live => live.Node = $"w-{Guid.NewGuid():N}");
        var app = builder.Build();
        app.Use(
            (context, next) =>
            {
                first?.Invoke(context);
                return next(context);
            }
        );
        app.UseHubWeb();
        app.MapHubWeb();
        await app.StartAsync();
        return new WebNode(app);
    }

    /// <summary>Stops in order, as under a supervisor: everyone is told to come back, then it leaves.</summary>
    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
    }
}
