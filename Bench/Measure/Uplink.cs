using System.Net;
using System.Net.Sockets;

namespace Bench;

/// <summary>
/// The way of many clients to a hub on this machine: one loopback address, and the bytes that pass it.
/// </summary>
internal sealed class Uplink : IDisposable
{
    /// <summary>
    /// Linux's IP_BIND_ADDRESS_NO_PORT. Without it, every bind searches for a port that no connection at all uses.
    /// </summary>
    private const int PortAtConnect = 24;

    private readonly IPAddress _address;
    private readonly bool _counts;
    private long _received,
        _sent;

    /// <param name="nth">Each has an address, and so some 28,000 ports, of its own.</param>
    /// <param name="counts">Counting costs an allocation for every read.</param>
    public Uplink(int nth = 0, bool counts = true)
    {
        _counts = counts;
        _address = new IPAddress([127, 0, (byte)((nth + 1) >> 8), (byte)(nth + 1)]);
        WebSockets = new HttpMessageInvoker(
            new SocketsHttpHandler { UseCookies = false, ConnectCallback = ConnectAsync }
        );
    }

    public HttpMessageInvoker WebSockets { get; }
    public long Received => Interlocked.Read(ref _received);
    public long Sent => Interlocked.Read(ref _sent);

    public async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellation)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            socket.SetRawSocketOption((int)SocketOptionLevel.IP, PortAtConnect, BitConverter.GetBytes(1));
            socket.Bind(new IPEndPoint(_address, 0));
            await socket.ConnectAsync(IPAddress.Loopback, context.DnsEndPoint.Port, cancellation);
            return _counts ? new Counting(socket, this) : new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    public void Dispose() => WebSockets.Dispose();

    private sealed class Counting(Socket socket, Uplink uplink) : NetworkStream(socket, ownsSocket: true)
    {
        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            var count = await base.ReadAsync(buffer, cancellationToken);
            Interlocked.Add(ref uplink._received, count);
            return count;
        }

        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            Interlocked.Add(ref uplink._sent, buffer.Length);
            return base.WriteAsync(buffer, cancellationToken);
        }
    }
}
