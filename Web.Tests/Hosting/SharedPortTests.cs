using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Logging;
using Platform.Sockets;
using Web.Hosting;

namespace Web.Tests.Hosting;

public sealed class SharedPortTests
{
    private static readonly SslServerAuthenticationOptions Tls = new()
    {
        ServerCertificate = TestCertificates.Create("hub", TimeProvider.System.GetUtcNow().AddDays(1)),
    };
    private readonly TaskCompletionSource<bool> _isDirect = new(TaskCreationOptions.RunContinuationsAsynchronously);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_a_plain_connection_is_written_to_directly(bool isPlain)
    {
        await using var server = await StartAsync(TimeSpan.FromHours(1));
        using var client = new TcpClient("127.0.0.1", new Uri(server.Urls.First()).Port);
        await using var tls = new SslStream(client.GetStream(), true, (_, shown, _, _) =>
            Tls.ServerCertificate!.Equals(shown)
        );

        await (isPlain ? client.Client.SendAsync("G"u8.ToArray()) : tls.AuthenticateAsClientAsync("hub"));

        Assert.Equal(isPlain, await _isDirect.Task);
    }

    [Fact]
    public async Task A_client_that_says_nothing_is_dropped()
    {
        await using var server = await StartAsync(TimeSpan.FromMilliseconds(1));
        using var client = new TcpClient("127.0.0.1", new Uri(server.Urls.First()).Port);

        Assert.Equal(0, await client.GetStream().ReadAsync(new byte[1]));
        Assert.False(_isDirect.Task.IsCompleted);
    }

    private async Task<WebApplication> StartAsync(TimeSpan patience)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, listen =>
            {
                kestrel.Limits.KeepAliveTimeout = patience;
                SharedPort.Use(listen, static it =>
                    it.UseHttps(new TlsHandshakeCallbackOptions { OnConnection = _ => new(Tls) })
                );
                listen.Run(LookAsync);
            }));
        var server = builder.Build();
        await server.StartAsync();
        return server;
    }

    private async Task LookAsync(ConnectionContext connection)
    {
        await using var wire = SocketStream.DirectWire(connection.Features);
        _isDirect.SetResult(wire is not null);
    }
}
