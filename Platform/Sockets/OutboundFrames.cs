using System.Buffers;
using System.IO.Pipelines;
using System.Net.Sockets;

namespace Platform.Sockets;

/// <summary>
/// Everything that goes out on one WebSocket, in one line. SignalR writes its answers here and each flush becomes one
/// text frame; the live path hands over frames that are ready, the WebSocket its pongs and its close. Frames go out whole
/// and in the order in which they were handed over; where the client does not keep up, those behind wait for the one
/// under way. Writing allocates nothing while it keeps up; a buffer is held only while it does not. Where the client is
/// gone a write says so to who awaits it, and a flush that nobody reads on; nothing here throws.
/// </summary>
/// <param name="shortcut">Where the wire encrypts, what lies below it.</param>
public sealed class OutboundFrames(Stream wire, TlsShortcut? shortcut = null) : PipeWriter
{
    private const int MinMessage = 512;
    private static readonly ReadyMessage Pings = new("{\"type\":6}\u001e"u8);

    private readonly Lock _gate = new();
    private byte[]? _message;
    private int _length;
    private Action? _flushed;

    // What the last of the frames that wait is about: complete, or null, while the client keeps up.
    private Task? _tail;
    private bool _closed;
    private volatile bool _spoke;

    /// <summary>The shared message that was compressed last for this client; empty after one of its own.</summary>
    private ReadOnlyMemory<byte> _window;

    /// <summary>The client has agreed on <see cref="PerMessageDeflate"/>.</summary>
    public bool Deflates { get; set; }

    /// <summary>SignalR has answered the handshake: messages may follow.</summary>
    public bool Begun { get; private set; }

    /// <summary>Neither the close has gone out nor is the socket closed.</summary>
    /// <remarks>It reads each object that a write will need, which a broadcast relies on for its speed.</remarks>
    public bool IsOpen =>
        !_closed
        && (
            shortcut is null
                ? wire is not SocketWire { Socket.SafeHandle.IsClosed: true }
                : wire.CanWrite && !shortcut.IsClosed
        );

    /// <summary>Whether anything went out since this was last asked.</summary>
    public bool TakeSpoke()
    {
        var spoke = _spoke;
        _spoke = false;
        return spoke;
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
    /// Has something done once what is being written is handed over: from then on nothing overtakes it.
    /// </summary>
    public void AfterFlush(Action act) => _flushed = act;

    /// <summary>Sends what was written as one frame. Incomplete while the client's buffer is full.</summary>
    public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default)
    {
        if (_message is not { } message || _length == 0)
        {
            return new ValueTask<FlushResult>(new FlushResult(false, _closed));
        }

        var from = ReadyMessage.MaxHeader - ReadyMessage.HeaderSize(_length);
        ReadyMessage.WriteHeader(message.AsSpan(from), _length);
        var frame = message.AsMemory(from, ReadyMessage.MaxHeader + _length - from);
        (_message, _length, Begun) = (null, 0, true);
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
                // Nobody reads any more. SignalR would log an exception as an error, with its whole trace.
                return new FlushResult(isCanceled: false, isCompleted: true);
            }
        }
    }

    /// <summary>Sends a whole frame as it is, without a copy. Incomplete while the client's buffer is full.</summary>
    public ValueTask SendAsync(ReadOnlyMemory<byte> frame) => Send(frame, pooled: null);

    /// <summary>The same for a message, which is compressed if the client takes that.</summary>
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

    /// <summary>SignalR's own ping; nothing where a write is under way, which tells as much.</summary>
    public void Ping()
    {
        if (Volatile.Read(ref _tail) is null or { IsCompleted: true })
        {
            // Who does not get it is gone, and the end of the connection tells.
            SendAsync(Pings.Frame).AsTask().ObserveFault();
        }
    }

    public override void CancelPendingFlush()
    {
        // Nobody waits for a flush but SignalR's own write, which the connection's end releases.
    }

    /// <summary>The connection ends it, not its writer.</summary>
    public override void Complete(Exception? exception = null) { }

    private ValueTask SendDeflated(ReadOnlyMemory<byte> plain, byte[] pooled)
    {
        var frame = PerMessageDeflate.Frame(ReadyMessage.PayloadOf(plain.Span), before: []);
        GiveBack(pooled);
        lock (_gate)
        {
            _window = default;
            return SendAsync(frame);
        }
    }

    // Takes a pooled buffer over: it goes back when its bytes are with the kernel.
    private ValueTask Send(ReadOnlyMemory<byte> frame, byte[]? pooled)
    {
        lock (_gate)
        {
            if (!_closed)
            {
                (_closed, _spoke) = (ReadyMessage.IsClose(frame.Span), true);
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

        GiveBack(pooled);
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

    // Where the one before did not get through, this one does not either.
    private async Task SendAfter(Task before, ReadOnlyMemory<byte> frame, byte[]? pooled)
    {
        try
        {
            await before;
            await wire.WriteAsync(frame);
        }
        finally
        {
            GiveBack(pooled);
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
            GiveBack(pooled);
        }
    }

    private static void GiveBack(byte[]? pooled)
    {
        if (pooled is not null)
        {
            ArrayPool<byte>.Shared.Return(pooled);
        }
    }
}
