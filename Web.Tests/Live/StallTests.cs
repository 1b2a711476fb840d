using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Platform.Sockets;
using Web.Live;

namespace Web.Tests.Live;

/// <summary>
/// Everything that writes to one connection at once: the relay's frames, personal events, SignalR's answers, pongs and
/// pings, to a client whose buffers are always full or nearly so. Each writer's frames arrive whole, in order and all.
/// </summary>
public sealed class StallTests
{
    private const int Frames = 20_000;
    private const int Buffer = 4 * 1024;
    private const byte Relay = (byte)'r',
        Event = (byte)'e',
        Answer = (byte)'a',
        Pong = (byte)'p';
    private static readonly TimeSpan Patience = Timing.Hang;

    [Fact]
    public async Task No_writer_of_a_connection_waits_for_ever_and_no_two_frames_mix()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var client = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp)
        {
            ReceiveBufferSize = Buffer,
        };
        await client.ConnectAsync(listener.LocalEndpoint);
        using var accepted = await listener.AcceptSocketAsync();
        accepted.SendBufferSize = Buffer;
        var frames = new OutboundFrames(new NetworkStream(accepted));
        var connection = Someone.Connection(new FramesOutlet(frames), TestDate.Clock);
        using var room = new SemaphoreSlim(LiveConnection.MaxWaiting);

        var reading = Task.Run(() => ReadAsync(client, room));
        await Task.WhenAll(reading, Task.Run(Tell), Task.Run(TellOneAsync), Task.Run(AnswerAsync), Task.Run(PongAsync))
            .WaitAsync(Patience);

        Assert.All(await reading, static came => Assert.Equal(Frames, came));

        void Tell()
        {
            for (var i = 0; i < Frames; i++)
            {
                var message = new ReadyMessage(Body(Relay, i));
                while (!connection.TryWrite(message, 0))
                {
                    frames.Ping();
                    Thread.Yield();
                }
            }
        }

        async Task TellOneAsync()
        {
            for (var i = 0; i < Frames; i++)
            {
                await room.WaitAsync();
                connection.Push(new ReadyMessage(Body(Event, i)));
            }
        }

        async Task AnswerAsync()
        {
            for (var i = 0; i < Frames; i++)
            {
                await frames.WriteAsync(Body(Answer, i));
            }
        }

        async Task PongAsync()
        {
            for (var i = 0; i < Frames; i++)
            {
                await frames.SendAsync(new ReadyMessage(Body(Pong, i)).Frame);
            }
        }
    }

    [Fact]
    public void A_write_that_begins_after_a_long_silence_is_never_taken_for_a_stuck_one()
    {
        var clock = new AskedClock();
        var connection = Someone.Connection(new FakeOutlet("c-1") { Keeps = false }, clock);
        var longest = 0L;
        // Whoever looks for stuck connections may do so at any moment of the write.
        clock.Asked = () => longest = Math.Max(longest, connection.BusyFor(long.MaxValue / 2));

        connection.Push(new ReadyMessage("{}"u8));

        Assert.Equal(0, longest);
        Assert.False(connection.IsBusy);
    }

    private sealed class AskedClock : TimeProvider
    {
        public Action? Asked { get; set; }

        public override long GetTimestamp()
        {
            Asked?.Invoke();
            return base.GetTimestamp();
        }
    }

    // Who wrote it, its number, and a length that differs from frame to frame.
    private static byte[] Body(byte writer, int number)
    {
        var body = new byte[5 + (number * 7 % 600)];
        body.AsSpan(5).Fill(writer);
        body[0] = writer;
        BinaryPrimitives.WriteInt32LittleEndian(body.AsSpan(1), number);
        return body;
    }

    // How many frames of each writer came.
    private static async Task<int[]> ReadAsync(Socket client, SemaphoreSlim room)
    {
        byte[] writers = [Relay, Event, Answer, Pong];
        var came = new int[writers.Length];
        await using var stream = new BufferedStream(new NetworkStream(client), Buffer);
        var head = new byte[4];
        var body = new byte[1024];
        while (came.Sum() < writers.Length * Frames)
        {
            await stream.ReadExactlyAsync(head.AsMemory(0, 2));
            var length = (int)head[1];
            if (length == 126)
            {
                await stream.ReadExactlyAsync(head.AsMemory(2, 2));
                length = BinaryPrimitives.ReadUInt16BigEndian(head.AsSpan(2));
            }

            Assert.Equal(0x81, head[0]);
            await stream.ReadExactlyAsync(body.AsMemory(0, length));
            if (body[0] == (byte)'{')
            {
                // A ping.
                continue;
            }

            var writer = Array.IndexOf(writers, body[0]);
            Assert.Equal(came[writer]++, BinaryPrimitives.ReadInt32LittleEndian(body.AsSpan(1)));
            Assert.Equal(-1, body.AsSpan(5, length - 5).IndexOfAnyExcept(body[0]));
            if (body[0] == Event)
            {
                room.Release();
            }
        }

        return came;
    }

    private sealed class FramesOutlet(OutboundFrames frames) : Outlet
    {
        public override string Id => "c-1";

        public override ValueTask WriteAsync(ReadyMessage message) => frames.SendAsync(message.Frame);

        public override void Abort() => Assert.Fail("Nothing breaks here.");
    }
}
