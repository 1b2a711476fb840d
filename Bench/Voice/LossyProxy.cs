using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;

namespace Bench.Voice;

/// <summary>
/// A slow and lossy way as TCP shows it, on loopback. Everything is half a round trip late. A write that is lost comes one
/// and a half to three and a half round trips later still, as after a fast retransmission or a timeout, and holds up all
/// behind it.
/// </summary>
internal sealed class LossyProxy : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly TimeSpan _roundTrip;
    private readonly Uri _target;

    public LossyProxy(string target, TimeSpan roundTrip)
    {
        (_target, _roundTrip) = (new Uri(target), roundTrip);
        _listener.Start();
        _ = AcceptAsync();
    }

    public string Url => $"{_target.Scheme}://{_listener.LocalEndpoint}";

    /// <summary>The share of writes that are lost from now on.</summary>
    public double Loss { get; set; }

    public void Dispose() => _listener.Dispose();

    private async Task AcceptAsync()
    {
        while (true)
        {
            _ = CarryAsync(await _listener.AcceptSocketAsync());
        }
    }

    private async Task CarryAsync(Socket client)
    {
        using var near = client;
        using var far = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        near.NoDelay = true;
        await far.ConnectAsync(_target.Host, _target.Port);
        await Task.WhenAny(PumpAsync(near, far), PumpAsync(far, near));
    }

    private async Task PumpAsync(Socket from, Socket to)
    {
        var underWay = Channel.CreateUnbounded<(byte[] Bytes, long SentAt, TimeSpan Takes)>();
        var delivering = DeliverAsync();
        var buffer = new byte[16 * 1024];
        while (await from.ReceiveAsync(buffer) is > 0 and var count)
        {
            var trips = 0.5 + (Random.Shared.NextDouble() < Loss ? 1.5 + (2 * Random.Shared.NextDouble()) : 0);
            underWay.Writer.TryWrite((buffer[..count], Stopwatch.GetTimestamp(), _roundTrip * trips));
        }

        underWay.Writer.Complete();
        await delivering;

        async Task DeliverAsync()
        {
            await foreach (var (bytes, sentAt, takes) in underWay.Reader.ReadAllAsync())
            {
                if (takes - Stopwatch.GetElapsedTime(sentAt) is { Ticks: > 0 } left)
                {
                    await Task.Delay(left);
                }

                await to.SendAsync(bytes);
            }
        }
    }
}
