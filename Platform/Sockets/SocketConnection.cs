using System.Net.WebSockets;
using Microsoft.AspNetCore.Connections;

namespace Platform.Sockets;

/// <summary>
/// One WebSocket as a SignalR connection. Output goes straight to the kernel through <see cref="OutboundFrames"/>, and
/// input passes through the framework's WebSocket and one pipe. An idle connection holds no buffer, which keeps
/// thousands of them cheap. Its failures are never thrown at code that pings, writes to or closes many connections in a
/// loop.
/// </summary>
public sealed class SocketConnection : LiveTransport
{
    private readonly ConnectionContext _transport;
    private readonly WebSocket _socket;
    private readonly SocketStream _stream;
    private bool _ended;

    /// <param name="socket">The framework's WebSocket over <paramref name="stream"/>.</param>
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

    /// <summary>Ends the connection at once, even during a write. Does nothing if it has already ended.</summary>
    public override void Abort(ConnectionAbortedException abortReason)
    {
        // Kestrel's connection must not be touched after it has been handed back.
        lock (Gate)
        {
            if (!_ended)
            {
                _transport.Abort(abortReason);
            }
        }
    }

    /// <summary>Passes what the client sends to SignalR, until the client closes or is gone. Never throws.</summary>
    public async Task ReadAsync()
    {
        var unwanted = 0;
        try
        {
            // The empty read waits without a buffer. It goes to the WebSocket and not to the stream below, because the
            // WebSocket may already hold the next frame.
            while (
                (await _socket.ReceiveAsync(Memory<byte>.Empty, CancellationToken.None)).MessageType
                    != WebSocketMessageType.Close
                && Inbound.Writer.GetMemory() is var buffer
                && await _socket.ReceiveAsync(buffer, CancellationToken.None)
                    is { MessageType: not WebSocketMessageType.Close } part
            )
            {
                _stream.CountPayload(part.Count);
                MarkReceived();
                Inbound.Writer.Advance(part.Count);
                // Once SignalR has stopped reading, input is discarded until the client closes or has sent too much.
                if ((await Inbound.Writer.FlushAsync()).IsCompleted && (unwanted += part.Count) > SocketStream.MaxEmpty)
                {
                    break;
                }
            }
        }
        catch (Exception)
        {
            // The client is gone, or broke the protocol and was sent a close frame. Completing the pipe tells SignalR.
        }

        await Inbound.Writer.CompleteAsync();
    }

    /// <summary>
    /// Sends the close frame after SignalR has finished, and aborts the connection if the client has not closed within
    /// <paramref name="max"/>. Never throws.
    /// </summary>
    public async Task CloseAsync(Task reading, TimeSpan max)
    {
        await Inbound.Reader.CompleteAsync();
        var done = Task.WhenAll(reading, SendCloseAsync());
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

    // This may never complete if the client reads nothing.
    private async Task SendCloseAsync() =>
        await _socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, CancellationToken.None);
}
