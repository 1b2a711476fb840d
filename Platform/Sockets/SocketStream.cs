using System.Net.Security;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Features;

namespace Platform.Sockets;

/// <summary>
/// The stream below the framework's WebSocket. The WebSocket itself only writes replies to pings and closes, one whole
/// frame per write, and these are queued with all other frames in <see cref="OutboundFrames"/>. Reading fails once the
/// client has sent too many bytes without payload, such as headers, pings and empty frames.
/// </summary>
/// <param name="server">The stream of the client's bytes.</param>
/// <param name="wire">The stream that leads to the client.</param>
/// <param name="shortcut">The layer below <paramref name="wire"/>, if that is a TLS stream.</param>
public sealed class SocketStream(Stream server, Stream wire, TlsShortcut? shortcut = null) : Stream
{
    /// <summary>
    /// The bytes without payload that a client may send: <c>MaxEmpty</c> in a burst, and <c>EmptyASecond</c> more each
    /// second.
    /// </summary>
    public const int MaxEmpty = 16 * 1024,
        EmptyASecond = 2 * 1024;

    /// <summary>Replying to a ping costs about as much as reading this many bytes, so it counts as that many.</summary>
    private const int PongBytes = 256;

    // Each has one writer at a time: the reader of the stream, the reader of the WebSocket, and the heartbeat, in this
    // order.
    private long _read;
    private long _payload;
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
    /// Returns a stream that writes past Kestrel, which still reads and closes the socket. Returns null if the client
    /// is gone or the connection uses TLS (see <see cref="TlsShortcut"/>).
    /// </summary>
    public static SocketWire? DirectWire(IFeatureCollection connection, bool batches = true) =>
        connection.Get<ITlsConnectionFeature>() is null ? SocketWire.From(connection, batches) : null;

    /// <summary>Records that this many of the bytes read were payload.</summary>
    public void CountPayload(int bytes) => _payload += bytes;

    /// <summary>Refills the allowance of bytes without payload for the seconds that have passed.</summary>
    public void SendHeartbeat(int seconds) =>
        _forgiven = Math.Min(_read - _payload, _forgiven + (seconds * EmptyASecond));

    /// <summary>
    /// With an empty buffer, this waits until there is something to read and holds no memory meanwhile.
    /// </summary>
    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        buffer.IsEmpty
            ? server.ReadAsync(buffer, cancellationToken)
            : CountAsync(server.ReadAsync(buffer, cancellationToken));

    /// <summary>The WebSocket calls this only to reply to a ping or a close.</summary>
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
        // Kestrel disposes of its own TLS stream.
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
        return _read - _payload - _forgiven <= MaxEmpty
            ? got
            : throw new IOException("The client sends frames without end that carry nothing.");
    }
}
