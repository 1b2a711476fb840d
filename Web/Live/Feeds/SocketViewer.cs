using System.Buffers.Text;
using System.Net.Sockets;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Connections;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// A viewer of live video on a dedicated WebSocket. The client confirms how many messages it has processed, and is sent
/// no more while one stays unconfirmed for too long, so that network buffers do not fill with old frames.
/// </summary>
internal sealed class SocketViewer(FeedPass pass, ConnectionContext transport) : FeedViewer(pass)
{
    private const long PauseAfterMilliseconds = 2_000;
    private const long EndAfterMilliseconds = 30_000;

    /// <summary>A confirmation is a number in decimal digits.</summary>
    private const int MaxConfirmationBytes = 20;

    private readonly Lock _gate = new();
    private readonly SocketStream _stream = SocketStream.Over(transport, batches: false);

    /// <summary>When each unconfirmed message was sent.</summary>
    private readonly Queue<long> _unconfirmed = new();
    private long _confirmed;
    private Task _writing = Task.CompletedTask;
    private bool _isTransportReleased;

    /// <summary>
    /// Whether more may be sent. It also ends a viewer whose write failed or who has stopped confirming.
    /// </summary>
    public override bool IsReady(long now)
    {
        long waited;
        lock (_gate)
        {
            waited = _unconfirmed.TryPeek(out var at) ? now - at : 0;
        }

        if (waited > EndAfterMilliseconds || _writing.IsFaulted)
        {
            End();
        }

        return waited < PauseAfterMilliseconds && _writing.IsCompletedSuccessfully;
    }

    public override void Send(ReadyMessage message, long now)
    {
        lock (_gate)
        {
            if (_isTransportReleased)
            {
                return;
            }

            _unconfirmed.Enqueue(now);
            _writing = _stream.Frames.SendAsync(message.Frame).AsTask();
            _writing.Ignore();
        }
    }

    public override void End()
    {
        base.End();
        lock (_gate)
        {
            // The connection must not be touched after it has been returned to the server.
            if (!_isTransportReleased)
            {
                transport.Abort();
            }
        }
    }

    /// <summary>Reads confirmations until the client closes, is gone, or sends anything else.</summary>
    public async Task ReadAsync()
    {
        using var socket = WebSocket.CreateFromStream(_stream, new WebSocketCreationOptions { IsServer = true });
        var digits = new byte[MaxConfirmationBytes];
        try
        {
            while (
                await socket.ReceiveAsync(digits.AsMemory(), CancellationToken.None)
                    is { MessageType: WebSocketMessageType.Text, EndOfMessage: true } message
                && Utf8Parser.TryParse(digits.AsSpan(0, message.Count), out long count, out _)
                && TryConfirm(count)
            )
            {
                // This sends nothing. It refills the stream's allowance for bytes that the client may send.
                _stream.SendHeartbeat(seconds: 1);
            }
        }
        catch (Exception gone)
            when (gone is WebSocketException or IOException or SocketException or OperationCanceledException)
        {
            // The client has gone, or the server has closed the connection.
        }
        finally
        {
            End();
            lock (_gate)
            {
                _isTransportReleased = true;
            }
        }
    }

    /// <summary>
    /// Records that the client has processed <paramref name="count"/> messages in all. Returns false unless that confirms new messages that
    /// were really sent, so a client cannot send more often than the server.
    /// </summary>
    private bool TryConfirm(long count)
    {
        lock (_gate)
        {
            if (count <= _confirmed || count - _confirmed > _unconfirmed.Count)
            {
                return false;
            }

            for (; _confirmed < count; _confirmed++)
            {
                _unconfirmed.Dequeue();
            }

            return true;
        }
    }
}
