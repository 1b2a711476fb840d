using System.Buffers.Binary;
using System.IO.Pipelines;
using System.Net.Security;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;

namespace Web.Hosting;

/// <summary>
/// Wraps the output of an HTTP/2 connection so that it carries pages and requests but no WebSockets. Kestrel always
/// advertises WebSockets over HTTP/2 (RFC 8441) and has no option against it, but the live connection needs a socket of
/// its own. This clears that setting in the first frame, so clients open their WebSocket with HTTP/1.1, as they do
/// behind nginx.
/// </summary>
public sealed class Http2Pages(PipeReader input, Stream tls) : PipeWriter, IDuplexPipe
{
    private const int FrameHeaderBytes = 9,
        SettingBytes = 6;
    private const byte SettingsFrame = 4;
    private const ushort EnableConnectProtocol = 8;

    /// <summary>Holds a full frame with its headers. Kestrel's own writer sends each 4 KB separately.</summary>
    private static readonly StreamPipeWriterOptions LargeBuffer = new(minimumBufferSize: 32 * 1024, leaveOpen: true);

    private readonly PipeWriter _tls = Create(tls, LargeBuffer);

    /// <summary>The memory that holds the first frame: null before it is written, and empty once it is sent.</summary>
    private Memory<byte>? _preface;

    public PipeReader Input => input;
    public PipeWriter Output => this;
    public override bool CanGetUnflushedBytes => true;
    public override long UnflushedBytes => _tls.UnflushedBytes;

    /// <summary>To be called right after TLS is added to an address.</summary>
    public static void Use(IConnectionBuilder listen) =>
        listen.Use(static http =>
            connection =>
                connection.Features.Get<ISslStreamFeature>()?.SslStream is { } tls
                && tls.NegotiatedApplicationProtocol == SslApplicationProtocol.Http2
                    ? ServeAsync(connection, tls, http)
                    : http(connection)
        );

    public override Memory<byte> GetMemory(int sizeHint = 0)
    {
        var memory = _tls.GetMemory(sizeHint);
        _preface ??= memory;
        return memory;
    }

    public override Span<byte> GetSpan(int sizeHint = 0) => GetMemory(sizeHint).Span;

    public override void Advance(int bytes) => _tls.Advance(bytes);

    public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default)
    {
        if (_preface is { IsEmpty: false } preface)
        {
            DeclineSockets(preface.Span);
            _preface = Memory<byte>.Empty;
        }

        return _tls.FlushAsync(cancellationToken);
    }

    public override void CancelPendingFlush() => _tls.CancelPendingFlush();

    public override void Complete(Exception? exception = null) => _tls.Complete(exception);

    public override ValueTask CompleteAsync(Exception? exception = null) => _tls.CompleteAsync(exception);

    private static async Task ServeAsync(ConnectionContext connection, Stream tls, ConnectionDelegate http)
    {
        var pages = new Http2Pages(connection.Transport.Input, tls);
        connection.Transport = pages;
        await http(connection);
        await pages.CompleteAsync();
    }

    // The first frame may be GOAWAY instead of SETTINGS, if Kestrel did not understand the client.
    private static void DeclineSockets(Span<byte> frame)
    {
        // A frame begins with its length in three bytes, and its type.
        if (frame is not [0, 0, var length, SettingsFrame, ..])
        {
            return;
        }

        for (var setting = frame.Slice(FrameHeaderBytes, length); !setting.IsEmpty; setting = setting[SettingBytes..])
        {
            if (BinaryPrimitives.ReadUInt16BigEndian(setting) == EnableConnectProtocol)
            {
                setting[sizeof(ushort)..SettingBytes].Clear();
            }
        }
    }
}
