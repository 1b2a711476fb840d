using System.Buffers;
using System.IO.Pipelines;
using System.Net.Sockets;

namespace Platform.Sockets;

/// <summary>
/// The single ordered output of one WebSocket. SignalR writes its responses here, and each flush becomes one text
/// frame. The application adds frames that are already encoded, and the framework's WebSocket adds its pongs and its
/// close. Frames go out whole and in order, so later ones wait if the client is slow.
/// </summary>
/// <remarks>
/// While the client keeps up, writing allocates nothing and holds no buffer. No method throws: if the client is gone, a
/// send returns a faulted task and a flush reports that the reader has completed.
/// </remarks>
/// <param name="wire">The stream that leads to the client.</param>
/// <param name="shortcut">The layer below <paramref name="wire"/>, if that is a TLS stream.</param>
public sealed class OutboundFrames(Stream wire, TlsShortcut? shortcut = null) : PipeWriter
{
    private const int MinMessage = 512;
    private static readonly ReadyMessage Pings = new("{\"type\":6}\u001e"u8);

    private readonly Lock _gate = new();
    private byte[]? _message;
    private int _length;
    private Action? _flushed;

    // The write of the last frame that had to wait. It is null or complete while the client keeps up.
    private Task? _tail;
    private bool _closed;
    private volatile bool _hasSent;

    /// <summary>
    /// The shared message that was last compressed for this client. It is empty after a message that only this client
    /// got.
    /// </summary>
    private ReadOnlyMemory<byte> _window;

    /// <summary>Whether the client has negotiated <see cref="PerMessageDeflate"/>.</summary>
    public bool Deflates { get; set; }

    /// <summary>Whether SignalR has responded to its handshake, after which other messages may be sent.</summary>
    public bool HasBegun { get; private set; }

    /// <summary>False once the close frame has been sent or the socket is closed.</summary>
    /// <remarks>
    /// It touches each object that a write will need. Broadcasts rely on that to load them into the processor's cache.
    /// </remarks>
    public bool IsOpen =>
        !_closed
        && (
            shortcut is null
                ? wire is not SocketWire { Socket.SafeHandle.IsClosed: true }
                : wire.CanWrite && !shortcut.IsClosed
        );

    /// <summary>Returns whether anything was sent since the last call.</summary>
    public bool TakeHasSent()
    {
        var hasSent = _hasSent;
        _hasSent = false;
        return hasSent;
    }

    public override void Advance(int bytes) => _length += bytes;

    public override Memory<byte> GetMemory(int sizeHint = 0)
    {
        var needed = ReadyMessage.MaxHeader + _length + Math.Max(sizeHint, 1);
        if (_message is null || _message.Length < needed)
        {
            var larger = ArrayPool<byte>.Shared.Rent(Math.Max(needed, MinMessage));
            if (_message is { } smaller)
            {
                smaller.AsSpan(ReadyMessage.MaxHeader, _length).CopyTo(larger.AsSpan(ReadyMessage.MaxHeader));
                ArrayPool<byte>.Shared.Return(smaller);
            }

            _message = larger;
        }

        return _message.AsMemory(ReadyMessage.MaxHeader + _length);
    }

    public override Span<byte> GetSpan(int sizeHint = 0) => GetMemory(sizeHint).Span;

    /// <summary>
    /// Runs the action once the message that is being written has been queued, so that nothing it sends can overtake
    /// that message.
    /// </summary>
    public void AfterFlush(Action act) => _flushed = act;

    /// <summary>
    /// Sends what was written as one frame. The task stays incomplete while the socket's send buffer is full.
    /// </summary>
    public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default)
    {
        if (_message is not { } message || _length == 0)
        {
            return new ValueTask<FlushResult>(new FlushResult(false, _closed));
        }

        var from = ReadyMessage.MaxHeader - ReadyMessage.HeaderSize(_length);
        ReadyMessage.WriteHeader(message.AsSpan(from), _length);
        var frame = message.AsMemory(from, ReadyMessage.MaxHeader + _length - from);
        (_message, _length, HasBegun) = (null, 0, true);
        var sending =
            Deflates && frame.Length >= PerMessageDeflate.MinOwn ? SendDeflated(frame, message) : Send(frame, message);
        var flushed = _flushed;
        _flushed = null;
        flushed?.Invoke();
        return sending.IsCompletedSuccessfully
            ? new ValueTask<FlushResult>(new FlushResult(false, _closed))
            : Wait(sending);
        static async ValueTask<FlushResult> Wait(ValueTask sending)
        {
            try
            {
                await sending;
                return default;
            }
            catch (Exception gone) when (gone is IOException or SocketException or ObjectDisposedException)
            {
                // The client is gone. SignalR would log an exception as an error, with its whole stack trace.
                return new FlushResult(isCanceled: false, isCompleted: true);
            }
        }
    }

    /// <summary>
    /// Sends a whole frame without copying it. The task stays incomplete while the socket's send buffer is full.
    /// </summary>
    public ValueTask SendAsync(ReadOnlyMemory<byte> frame) => Send(frame, pooled: null);

    /// <summary>Sends a message, compressed if the client has negotiated that.</summary>
    public ValueTask SendAsync(ReadyMessage message)
    {
        if (Deflates)
        {
            lock (_gate)
            {
                if (message.Deflated(_window) is { } frame)
                {
                    _window = message.Payload;
                    return SendAsync(frame);
                }
            }
        }

        return SendAsync(message.Frame);
    }

    /// <summary>Sends SignalR's ping message, unless a write is in progress, which serves the same purpose.</summary>
    public void Ping()
    {
        if (Volatile.Read(ref _tail) is null or { IsCompleted: true })
        {
            // A failure means that the client is gone, and the end of the connection reports that.
            SendAsync(Pings.Frame).AsTask().ObserveFault();
        }
    }

    public override void CancelPendingFlush()
    {
        // Only SignalR's own write waits for a flush, and the end of the connection releases it.
    }

    /// <summary>
    /// Does nothing, because the output ends with the connection and not when one of its writers is done.
    /// </summary>
    public override void Complete(Exception? exception = null) { }

    private ValueTask SendDeflated(ReadOnlyMemory<byte> plain, byte[] pooled)
    {
        var frame = PerMessageDeflate.Frame(ReadyMessage.PayloadOf(plain.Span), before: []);
        ReturnToPool(pooled);
        lock (_gate)
        {
            _window = default;
            return SendAsync(frame);
        }
    }

    // Takes ownership of the pooled buffer, and returns it to the pool once the kernel has its bytes.
    private ValueTask Send(ReadOnlyMemory<byte> frame, byte[]? pooled)
    {
        lock (_gate)
        {
            if (!_closed)
            {
                (_closed, _hasSent) = (ReadyMessage.IsClose(frame.Span), true);
                if (_tail is { IsCompleted: false } tail)
                {
                    return new ValueTask(_tail = SendAfter(tail, frame, pooled));
                }

                var sending = Write(frame);
                if (!sending.IsCompletedSuccessfully)
                {
                    return new ValueTask(_tail = Finish(sending, pooled));
                }

                sending.GetAwaiter().GetResult();
            }
        }

        ReturnToPool(pooled);
        return default;
    }

    private ValueTask Write(ReadOnlyMemory<byte> frame)
    {
        try
        {
            return wire.WriteAsync(frame);
        }
        catch (Exception gone)
        {
            return ValueTask.FromException(gone);
        }
    }

    // If the earlier write failed, this one fails too.
    private async Task SendAfter(Task before, ReadOnlyMemory<byte> frame, byte[]? pooled)
    {
        try
        {
            await before;
            await wire.WriteAsync(frame);
        }
        finally
        {
            ReturnToPool(pooled);
        }
    }

    private static async Task Finish(ValueTask sending, byte[]? pooled)
    {
        try
        {
            await sending;
        }
        finally
        {
            ReturnToPool(pooled);
        }
    }

    private static void ReturnToPool(byte[]? pooled)
    {
        if (pooled is not null)
        {
            ArrayPool<byte>.Shared.Return(pooled);
        }
    }
}
