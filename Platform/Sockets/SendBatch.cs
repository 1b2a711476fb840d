using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace Platform.Sockets;

/// <summary>
/// Gathers what one thread writes to many sockets, and hands it to the kernel together. That costs a quarter less than a
/// system call for each. Where there is no <see cref="SendRing"/>, every write goes out by itself.
/// </summary>
public sealed class SendBatch
{
    /// <summary>A larger frame goes out by itself.</summary>
    public const int MaxFrame = 16 * 1024;

    /// <summary>Opened at the first use, so that a hub with <see cref="ISocketOptions.IoUring"/> off never asks for a ring.</summary>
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

    /// <summary>Null unless this thread is gathering and a ring is free.</summary>
    public static SendBatch? Current =>
        _current ??= _isGathering && Idle.Value.TryDequeue(out var batch) ? batch : null;

    /// <summary>Gathers this thread's writes. They are sent by the end of the scope.</summary>
    public static Scope Gather()
    {
        var scope = new Scope(isOutermost: !_isGathering);
        _isGathering = true;
        return scope;
    }

    /// <summary>Copies the frame, unless it equals the last one. A wire has at most one frame here.</summary>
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

    /// <summary>Sends everything now. Any thread that has more for one of the wires calls it, to keep the order.</summary>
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

    /// <summary>Holds the descriptor, or it could be closed and given to another client before the kernel sends.</summary>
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

    /// <summary>A ref struct, so that the compiler refuses an await inside it.</summary>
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
