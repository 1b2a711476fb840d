using System.Net.Security;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Modules.Admin;
using Platform.Core;
using Platform.Http;
using Platform.Sockets;
using Web.Hosting;
using Web.Live;

namespace Silo.Hosting;

/// <summary>Has the hub's port speak HTTPS: with the files that are set, or else with what the database holds.</summary>
internal sealed class HttpsHost(RunSettings settings)
{
    private readonly ServerCertificate? _files = settings.Certificate is null
        ? null
        : new ServerCertificate(settings.Certificate, settings.Key, TimeProvider.System);

    private bool IsOn => _files is not null || settings.UsesStoredCertificate;

    public void Listen(ListenOptions listen)
    {
        if (IsOn && settings.Roles.HasFlag(Roles.Web))
        {
            SharedPort.Use(listen, secure =>
            {
                HandshakeLine.Use(secure);
                Encrypt(secure);
            });
        }
        else if (IsOn)
        {
            Encrypt(listen);
        }
    }

    /// <summary>Follows renewals, and keeps the operators' alarm told how long the certificate lasts.</summary>
    public void AddWatch(IServiceCollection services)
    {
        if (IsOn)
        {
            NodeJob.Add(services, NodeJobs.Certificate, (provider, _) => WatchAsync(provider));
        }
    }

    /// <summary>Has to be done once before the port opens.</summary>
    public async Task LoadAsync(IServiceProvider services)
    {
        if (settings.UsesStoredCertificate)
        {
            await services.GetRequiredService<StoredCertificates>().Follow();
        }
        else if (IsOn)
        {
            Current(services);
        }
    }

    private ServedCertificate Current(IServiceProvider services)
    {
        var https = services.GetRequiredService<OwnHttps>();
        if (
            _files?.Current(services.GetRequiredService<ILogger<ServerCertificate>>()) is { } read
            && read != https.Served?.Context.Value
        )
        {
            https.Served = StoredCertificates.Serve(CertificateSource.Files, read, host: null);
        }

        return https.Served!;
    }

    private async Task WatchAsync(IServiceProvider services)
    {
        await LoadAsync(services);
        var (served, watch) = (Current(services), services.GetRequiredService<CertificateWatch>());
        var node = $"{Environment.MachineName}:{settings.Port}";
        if (served.Source == CertificateSource.SelfMade)
        {
            await watch.Forget(node);
        }
        else
        {
            await watch.Note(node, served.ExpiresAt, TimeProvider.System.GetUtcNow(), served.Own.NotBefore);
        }
    }

    private void Encrypt(ListenOptions listen)
    {
        // With HTTP/1.1 a browser opens six connections for one page.
        listen.Protocols = HttpProtocols.Http1AndHttp2;
        TlsShortcut.Offer(listen);
        listen.UseHttps(
            new TlsHandshakeCallbackOptions
            {
                OnConnection = _ =>
                    ValueTask.FromResult(
                        new SslServerAuthenticationOptions
                        {
                            ServerCertificateContext = Current(listen.ApplicationServices).Context.Value,
                        }
                    ),
            }
        );
        Http2Pages.Use(listen);
    }
}
