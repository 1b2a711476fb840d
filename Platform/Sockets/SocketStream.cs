using System.Net.Security;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Features;

namespace Platform.Sockets;

/// <summary>
/// What the framework's WebSocket stands on. It reads the connection, and what it writes by itself, an answer to a ping
/// or to a close, is one whole frame a write, which takes its turn among all others in <see cref="OutboundFrames"/>.
/// Of bytes that carry nothing (headers, pings, empty frames) only so many are read; more end the connection.
/// </summary>
/// <param name="server">Where the client's bytes come from.</param>
/// <param name="wire">Where the bytes for the client go.</param>
/// <param name="shortcut">Where the wire encrypts, what lies below it.</param>
public sealed class SocketStream(Stream server, Stream wire, TlsShortcut? shortcut = null) : Stream
{
    /// <summary>
    /// Bytes that may have come in and carried nothing: so many at once, and so many more each second.
    /// </summary>
    public const int MaxEmpty = 16 * 1024,
        EmptyASecond = 2 * 1024;

    /// <summary>Answering a ping costs about as much as reading so many bytes of them, and counts so.</summary>
    private const int PongBytes = 256;

    // Each is written by one thread at a time: by who reads, by who takes what was read, and by the beat.
    private long _read;
    private long _carried;
    private long _forgiven;

    public OutboundFrames Frames { get; } = new(wire, shortcut);

    public static SocketStream Over(ConnectionContext connection, bool batches) =>
        new(
            connection.Transport.Input.AsStream(leaveOpen: true),
            DirectWire(connection.Features, batches)
                ?? TlsShortcut.Take(connection.Features, batches)
                ?? connection.Transport.Output.AsStream(leaveOpen: true),
            connection.Features.Get<TlsShortcut>()
        );

    /// <summary>
    /// Past the server, which goes on reading and closes the socket. Null where it encrypts: see <see cref="TlsShortcut"/>.
    /// </summary>
    public static SocketWire? DirectWire(IFeatureCollection connection, bool batches = true) =>
        connection.Get<ITlsConnectionFeature>() is null ? SocketWire.From(connection, batches) : null;

    /// <summary>So many of the bytes that came in were a message's.</summary>
    public void Carried(int bytes) => _carried += bytes;

    /// <summary>So many seconds went by.</summary>
    public void SendHeartbeat(int seconds) =>
        _forgiven = Math.Min(_read - _carried, _forgiven + (seconds * EmptyASecond));

    /// <summary>Without a buffer it waits until there is something to read, and holds nothing meanwhile.</summary>
    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        buffer.IsEmpty
            ? server.ReadAsync(buffer, cancellationToken)
            : CountAsync(server.ReadAsync(buffer, cancellationToken));

    /// <summary>The WebSocket writes while it reads, and only to answer.</summary>
    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        _read += PongBytes;
        return Frames.SendAsync(buffer);
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override bool CanRead => true;
    public override bool CanWrite => true;
    public override bool CanSeek => false;
    public override long Length => throw new NotSupportedException();
    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override void Flush() => throw new NotSupportedException();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        // The server ends its own TLS.
        if (disposing && wire is not SslStream)
        {
            wire.Dispose();
        }

        base.Dispose(disposing);
    }

    private async ValueTask<int> CountAsync(ValueTask<int> reading)
    {
        var got = await reading;
        _read += got;
        return _read - _carried - _forgiven <= MaxEmpty
            ? got
            : throw new IOException("The client sends frames without end that carry nothing.");
    }
}
