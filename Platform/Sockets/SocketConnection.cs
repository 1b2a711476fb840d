using System.Net.WebSockets;
using Microsoft.AspNetCore.Connections;

namespace Platform.Sockets;

/// <summary>
/// One WebSocket as SignalR wants it. What goes out goes to the kernel at once (<see cref="OutboundFrames"/>), on the way
/// in stand the framework's WebSocket and one pipe, and a silent connection holds no buffer at all: that is what
/// thousands of them cost. What goes wrong with it stays with it: whoever beats, writes to or ends many of them is never
/// thrown at.
/// </summary>
public sealed class SocketConnection : LiveTransport
{
    private readonly ConnectionContext _transport;
    private readonly WebSocket _socket;
    private readonly SocketStream _stream;
    private bool _ended;

    /// <param name="socket">Stands on <paramref name="stream"/>.</param>
    public SocketConnection(string id, ConnectionContext transport, WebSocket socket, SocketStream stream)
        : base(id, stream.Frames)
    {
        (_transport, _socket, _stream) = (transport, socket, stream);
        ConnectionClosed = transport.ConnectionClosed;
    }

    public override void SendHeartbeat(int seconds = 1)
    {
        _stream.SendHeartbeat(seconds);
        base.SendHeartbeat(seconds);
    }

    /// <summary>Ends it at once, whatever is under way; nothing where it has ended.</summary>
    public override void Abort(ConnectionAbortedException abortReason)
    {
        // The server's connection is not to be touched once it is given back.
        lock (Gate)
        {
            if (!_ended)
            {
                _transport.Abort(abortReason);
            }
        }
    }

    /// <summary>Reads until the client closes or is gone, and hands on what it sends. Never throws.</summary>
    public async Task ReadAsync()
    {
        var unwanted = 0;
        try
        {
            // Waits without a buffer. The WebSocket is asked, not what it stands on: it may hold the next frame already.
            while (
                (await _socket.ReceiveAsync(Memory<byte>.Empty, CancellationToken.None)).MessageType
                    != WebSocketMessageType.Close
                && Inbound.Writer.GetMemory() is var buffer
                && await _socket.ReceiveAsync(buffer, CancellationToken.None)
                    is { MessageType: not WebSocketMessageType.Close } part
            )
            {
                _stream.Carried(part.Count);
                Heard();
                Inbound.Writer.Advance(part.Count);
                // What SignalR does not want any more is read away until the client closes, or has sent too much of it.
                if ((await Inbound.Writer.FlushAsync()).IsCompleted && (unwanted += part.Count) > SocketStream.MaxEmpty)
                {
                    break;
                }
            }
        }
        catch (Exception)
        {
            // Gone, or not the protocol, and told so; the end of the input says it.
        }

        await Inbound.Writer.CompleteAsync();
    }

    /// <summary>
    /// SignalR is done with it: says goodbye and gives the client until <paramref name="max"/> to say it too. Whatever
    /// happens meanwhile, nothing of it is left. Never throws.
    /// </summary>
    public async Task CloseAsync(Task reading, TimeSpan max)
    {
        await Inbound.Reader.CompleteAsync();
        var done = Task.WhenAll(reading, SayGoodbyeAsync());
        await done.WaitAsync(max).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!done.IsCompleted)
        {
            Abort();
            await done.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        lock (Gate)
        {
            _ended = true;
        }
    }

    // A client that reads nothing does not get it.
    private async Task SayGoodbyeAsync() =>
        await _socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, CancellationToken.None);
}
