using System.Net;
using System.Net.Sockets;
using Platform.Sockets;

namespace Web.Tests.Live;

/// <summary>Batched writes arrive as single ones would. On a system without io_uring, these test the fallback.</summary>
public sealed class SendBatchTests : IDisposable
{
    private static readonly TimeSpan Patience = Timing.Hang;
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly List<Socket> _sockets = [];
    private readonly Random _random = new(7);

    public SendBatchTests() => _listener.Start();

    public void Dispose()
    {
        _sockets.ForEach(static socket => socket.Dispose());
        _listener.Dispose();
    }

    [Theory]
    [InlineData(20)]
    [InlineData(SendBatch.MaxFrame)]
    [InlineData(SendBatch.MaxFrame + 1)]
    public async Task Each_of_more_clients_than_a_batch_holds_gets_its_own_bytes(int length)
    {
        var shared = Bytes(length);
        var clients = Enumerable
            .Range(0, SendRing.Size + 9)
            .Select(nth => (Link: Connect(), Frame: nth % 3 == 0 ? Bytes(length) : shared))
            .ToList();

        for (var round = 0; round < 5; round++)
        {
            Task written;
            using (SendBatch.Gather())
            {
                written = Task.WhenAll(clients.ConvertAll(static it => it.Link.WriteAsync(it.Frame)));
            }

            foreach (var (link, frame) in clients)
            {
                Assert.Equal(frame, await link.ReadAsync(length));
            }

            await written;
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_write_waits_for_the_end_of_the_outermost_scope_unless_batches_are_off(bool batches)
    {
        var link = Connect(batches);

        using (SendBatch.Gather())
        {
            var waits = batches && SendBatch.Current is not null;
            using (SendBatch.Gather())
            {
                Assert.True(link.WriteAsync([1]).IsCompletedSuccessfully);
            }

            Assert.Equal(!waits, link.Client.Poll(waits ? TimeSpan.Zero : Patience, SelectMode.SelectRead));
        }

        Assert.Equal([1], await link.ReadAsync(1));
    }

    [Fact]
    public async Task A_write_from_another_thread_does_not_overtake_a_batched_one()
    {
        var link = Connect();
        var other = new Thread(() => link.WriteAsync([2]));

        using (SendBatch.Gather())
        {
            _ = link.WriteAsync([1]);
            other.Start();
            other.Join();
            _ = link.WriteAsync([3]);
            _ = link.WriteAsync([4]);
        }

        Assert.Equal([1, 2, 3, 4], await link.ReadAsync(4));
    }

    [Fact]
    public async Task A_client_that_stops_reading_holds_up_only_its_own_writes_and_loses_nothing()
    {
        var (slow, quick) = (Connect(), Connect());
        var (expected, written) = (new List<byte>(), Task.CompletedTask);
        slow.Wire.Socket.SendBufferSize = 16_384;

        for (var round = 0; round < 1_000 && written.IsCompleted; round++)
        {
            var frame = Bytes(9_999);
            expected.AddRange(frame);
            using (SendBatch.Gather())
            {
                written = slow.WriteAsync(frame);
                _ = quick.WriteAsync(frame);
            }

            Assert.Equal(frame, await quick.ReadAsync(frame.Length));
        }

        Assert.InRange(expected.Count, 16_384, 5_000_000);
        Assert.Equal(expected.ToArray(), await slow.ReadAsync(expected.Count));
        await written.WaitAsync(Patience);
    }

    [Fact]
    public async Task A_frame_for_a_socket_that_closes_meanwhile_reaches_nobody_else()
    {
        var closing = Connect();
        Link next;

        using (SendBatch.Gather())
        {
            _ = closing.WriteAsync([1]);
            closing.Wire.Socket.Dispose();
            next = Connect();
            _ = next.WriteAsync([2]);
        }

        Assert.Equal([2], await next.ReadAsync(1));
        Assert.Equal((0, 0), (next.Client.Available, next.Wire.Socket.Available));
        Assert.True(
            await Record.ExceptionAsync(() => closing.WriteAsync([3])) is IOException or ObjectDisposedException
        );
    }

    private byte[] Bytes(int length)
    {
        var bytes = new byte[length];
        _random.NextBytes(bytes);
        return bytes;
    }

    private Link Connect(bool batches = true)
    {
        var client = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        client.Connect(_listener.LocalEndpoint);
        var server = _listener.AcceptSocket();
        server.NoDelay = true;
        _sockets.AddRange(client, server);
        return new Link(new SocketWire(server, batches), client);
    }

    private sealed record Link(SocketWire Wire, Socket Client)
    {
        public Task WriteAsync(byte[] frame) => Wire.WriteAsync(frame).AsTask();

        public async Task<byte[]> ReadAsync(int length)
        {
            var read = new byte[length];
            await using var stream = new NetworkStream(Client);
            await stream.ReadExactlyAsync(read).AsTask().WaitAsync(Patience);
            return read;
        }
    }
}
