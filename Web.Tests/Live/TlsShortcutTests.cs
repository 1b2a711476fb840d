using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Logging;
using Platform.Sockets;

namespace Web.Tests.Live;

public sealed class TlsShortcutTests
{
    private static readonly SslServerAuthenticationOptions Tls = new()
    {
        ServerCertificate = TestCertificates.Create("hub", TimeProvider.System.GetUtcNow().AddDays(1)),
    };

    private readonly TaskCompletionSource _stuck = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly MemoryStream _sent = new();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Records_arrive_whole_and_in_order_although_the_client_stalls(bool batches)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, listen =>
            {
                TlsShortcut.Offer(listen);
                listen.UseHttps(new TlsHandshakeCallbackOptions { OnConnection = _ => new(Tls) });
                listen.Run(connection => SendAsync(connection, batches));
            }));
        await using var server = builder.Build();
        await server.StartAsync();
        using var client = new TcpClient("127.0.0.1", new Uri(server.Urls.First()).Port);
        await using var tls = new SslStream(client.GetStream(), true, (_, shown, _, _) =>
            Tls.ServerCertificate!.Equals(shown)
        );
        await tls.AuthenticateAsClientAsync("hub");
        // The first words take the server's way, as the answer to an upgrade does.
        await tls.ReadExactlyAsync(new byte[3]);
        await tls.WriteAsync("go"u8.ToArray());

        await _stuck.Task.WaitAsync(Timing.Hang);
        using var received = new MemoryStream();
        await tls.CopyToAsync(received).WaitAsync(Timing.Hang);

        Assert.True(_sent.ToArray().AsSpan().SequenceEqual(received.ToArray()));
    }

    private static ValueTask Write(Stream wire, byte[] frame)
    {
        using var batch = SendBatch.Gather();
        return wire.WriteAsync(frame);
    }

    private async Task SendAsync(ConnectionContext connection, bool batches)
    {
        await connection.Transport.Output.WriteAsync("101"u8.ToArray());
        connection.Transport.Input.AdvanceTo((await connection.Transport.Input.ReadAsync()).Buffer.End);
        var wire = TlsShortcut.Take(connection.Features, batches)!;
        var random = new Random(57);
        for (var afterwards = 0; afterwards < 200; afterwards += _stuck.Task.IsCompleted ? 1 : 0)
        {
            // Up to three records.
            var frame = new byte[random.Next(1, random.Next(2) == 0 ? 300 : 40_000)];
            random.NextBytes(frame);
            await _sent.WriteAsync(frame);
            var writing = Write(wire, frame);
            _ = !writing.IsCompleted && _stuck.TrySetResult();
            await writing;
        }

        // A batched write counts as done, and only the next one waits for its rest.
        var last = new byte[SendBatch.MaxFrame];
        await _sent.WriteAsync(last);
        await wire.WriteAsync(last);
    }
}
