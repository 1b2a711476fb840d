using System.Net.Sockets;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;

namespace Platform.Sockets;

/// <summary>
/// Writes to a client's socket with a system call on the calling thread, so a message for thousands is copied only into
/// each socket's send buffer. A write waits only for what does not fit there. It allows one write at a time, and
/// Kestrel still owns the socket.
/// </summary>
/// <remarks>
/// A write that joins a <see cref="SendBatch"/> counts as done. If the client doesn't take it, the next write waits or
/// fails.
/// </remarks>
public sealed class SocketWire : NetworkStream
{
    private readonly bool _batches;
    private volatile SendBatch? _waitsIn;
    private Task? _restOfBatched;

    public SocketWire(Socket socket, bool batches = true)
        : base(socket, ownsSocket: false)
    {
        _batches = batches;
        socket.Blocking = false;
    }

    /// <summary>Returns null if the client has already disconnected.</summary>
    public static SocketWire? From(IFeatureCollection connection, bool batches) =>
        connection.Get<IConnectionSocketFeature>()?.Socket is { Connected: true } socket ? new(socket, batches) : null;

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        _waitsIn?.Flush();
        if (_restOfBatched is { IsCompletedSuccessfully: false } before)
        {
            return WriteAfterAsync(before, buffer, cancellationToken);
        }

        if (_batches && buffer.Length <= SendBatch.MaxFrame && SendBatch.Current is { } batch)
        {
            batch.Add(this, buffer.Span);
            return default;
        }

        var sent = Socket.Send(buffer.Span, SocketFlags.None, out var error);
        return error is not (SocketError.Success or SocketError.WouldBlock) ? throw new SocketException((int)error)
            : sent == buffer.Length ? default
            : WriteAfterAsync(Task.CompletedTask, buffer[sent..], cancellationToken);
    }

    internal void WaitIn(SendBatch batch) => _waitsIn = batch;

    /// <summary>
    /// Writes what the batch could not send in the ordinary way, which also reports the error if there is one.
    /// </summary>
    internal void LeaveBatch(ReadOnlySpan<byte> unsent)
    {
        if (!unsent.IsEmpty)
        {
            _restOfBatched = WriteAfterAsync(Task.CompletedTask, unsent.ToArray(), CancellationToken.None).AsTask();
            _restOfBatched.ObserveFault();
        }

        // This comes last, because a writer that sees no batch must see the pending write.
        _waitsIn = null;
    }

    private async ValueTask WriteAfterAsync(Task before, ReadOnlyMemory<byte> bytes, CancellationToken cancellation)
    {
        await before;
        await base.WriteAsync(bytes, cancellation);
    }
}
