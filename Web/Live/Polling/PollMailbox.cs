using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// The send buffer of a long-polling connection. It accepts whole WebSocket frames and keeps their payloads for the
/// next poll. A write waits while it is full, so a slow client is treated as it would be on a socket.
/// </summary>
internal sealed class PollMailbox : MemoryStream
{
    private readonly Lock _gate = new();
    private TaskCompletionSource _filled = Signal();
    private TaskCompletionSource? _emptied;
    private bool _isSealed;

    /// <summary>Completes once there is something to take, or never will be.</summary>
    public Task Filled => Volatile.Read(ref _filled).Task;

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        lock (_gate)
        {
            if (_isSealed)
            {
                return default;
            }

            Write(ReadyMessage.PayloadOf(buffer.Span));
            _filled.TrySetResult();
            return Length < LiveServices.OutboundWaiting ? default : new ValueTask((_emptied ??= Signal()).Task);
        }
    }

    /// <summary>Removes and returns the buffered messages. Returns null once the mailbox is sealed and empty.</summary>
    public byte[]? Take()
    {
        lock (_gate)
        {
            var messages = ToArray();
            SetLength(0);
            Capacity = 0;
            if (_isSealed)
            {
                return messages.Length > 0 ? messages : null;
            }

            _emptied?.TrySetResult();
            (_filled, _emptied) = (Signal(), null);
            return messages;
        }
    }

    /// <summary>Stops accepting writes. What is buffered, such as a <c>bye</c> event, can still be fetched.</summary>
    public void Seal()
    {
        lock (_gate)
        {
            _isSealed = true;
            _filled.TrySetResult();
            _emptied?.TrySetResult();
        }
    }

    private static TaskCompletionSource Signal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
