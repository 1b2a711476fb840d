using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace Platform.Sockets;

/// <summary>
/// Collects what one thread writes to many sockets, and hands it to the kernel in one system call. That costs a quarter
/// less than a call for each socket. Where no <see cref="SendRing"/> is available, every write is sent by itself.
/// </summary>
public sealed class SendBatch
{
    /// <summary>The size in bytes of the largest frame that joins a batch.</summary>
    public const int MaxFrame = 16 * 1024;

    /// <summary>
    /// The batches that no thread is using. They are opened at first use, so that a server with
    /// <see cref="ISocketOptions.IoUring"/> off never requests a ring.
    /// </summary>
    private static readonly Lazy<ConcurrentQueue<SendBatch>> Idle = new(static () =>
        new(
            Enumerable
                .Range(0, Math.Clamp(Environment.ProcessorCount * 2, 4, 32))
                .Select(static _ => SendRing.TryOpen())
                .OfType<SendRing>()
                .Select(static ring => new SendBatch(ring))
        )
    );

    [ThreadStatic]
    private static bool _isGathering;

    [ThreadStatic]
    private static SendBatch? _current;

    private readonly SendRing _ring;
    private readonly Lock _gate = new();
    private readonly byte[] _bytes = GC.AllocateUninitializedArray<byte>(8 * MaxFrame, pinned: true);
    private readonly List<(SocketWire Wire, Range Frame)> _writes = new(SendRing.Size);
    private Range _last;

    private SendBatch(SendRing ring) => _ring = ring;

    /// <summary>
    /// This thread's batch, or null if the thread is outside <see cref="Gather"/> or no ring is free.
    /// </summary>
    public static SendBatch? Current =>
        _current ??= _isGathering && Idle.Value.TryDequeue(out var batch) ? batch : null;

    /// <summary>Starts collecting this thread's writes. They are all sent by the time the scope is disposed.</summary>
    public static Scope Gather()
    {
        var scope = new Scope(isOutermost: !_isGathering);
        _isGathering = true;
        return scope;
    }

    /// <summary>
    /// Adds a write, and copies the frame unless it equals the previous one. A socket has at most one frame in the
    /// batch.
    /// </summary>
    public void Add(SocketWire wire, ReadOnlySpan<byte> frame)
    {
        lock (_gate)
        {
            if (_writes.Count == SendRing.Size || _last.End.Value + frame.Length > _bytes.Length)
            {
                Flush();
            }

            if (!frame.SequenceEqual(_bytes.AsSpan(_last)))
            {
                _last = _last.End..(_last.End.Value + frame.Length);
                frame.CopyTo(_bytes.AsSpan(_last));
            }

            _writes.Add((wire, _last));
            wire.WaitIn(this);
        }
    }

    /// <summary>
    /// Sends everything now. A thread that has another frame for one of the sockets calls this first, to keep the
    /// order.
    /// </summary>
    public void Flush()
    {
        Span<bool> held = stackalloc bool[SendRing.Size];
        Span<int> sent = stackalloc int[SendRing.Size];
        lock (_gate)
        {
            for (var i = 0; i < _writes.Count; i++)
            {
                held[i] = HoldAndQueue(i);
            }

            _ring.Submit(sent);
            for (var i = 0; i < _writes.Count; i++)
            {
                var (wire, frame) = _writes[i];
                if (held[i])
                {
                    wire.Socket.SafeHandle.DangerousRelease();
                }

                wire.LeaveBatch(unsent: _bytes.AsSpan(frame)[sent[i]..]);
            }

            _writes.Clear();
            _last = default;
        }
    }

    /// <summary>
    /// Queues a write and holds its socket's descriptor, which could otherwise be closed and reused for another client
    /// before the kernel sends.
    /// </summary>
    private bool HoldAndQueue(int index)
    {
        var (wire, frame) = _writes[index];
        var (handle, isHeld) = (wire.Socket.SafeHandle, false);
        try
        {
            handle.DangerousAddRef(ref isHeld);
        }
        catch (ObjectDisposedException)
        {
            return false;
        }

        var (start, length) = frame.GetOffsetAndLength(_bytes.Length);
        _ring.Queue(index, handle.DangerousGetHandle(), Marshal.UnsafeAddrOfPinnedArrayElement(_bytes, start), length);
        return isHeld;
    }

    /// <summary>
    /// The scope of <see cref="Gather"/>. It is a ref struct, so that the compiler refuses an await inside it.
    /// </summary>
    public readonly ref struct Scope(bool isOutermost)
    {
        public void Dispose()
        {
            if (!isOutermost)
            {
                return;
            }

            _isGathering = false;
            if (_current is { } batch)
            {
                _current = null;
                batch.Flush();
                Idle.Value.Enqueue(batch);
            }
        }
    }
}
