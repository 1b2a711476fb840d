using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;

namespace Platform.Sockets;

/// <summary>
/// A pipe below Kestrel's TLS. While a connection speaks HTTP, it passes the encrypted records on to Kestrel. Once the
/// connection is a WebSocket, they go straight to a <see cref="SocketWire"/> as unencrypted frames do, which saves two
/// pipes and lets sends share a system call.
/// </summary>
public sealed class TlsShortcut(IDuplexPipe server) : PipeWriter, IDuplexPipe
{
    private readonly PipeWriter _server = server.Output;
    private volatile SocketWire? _wire;

    public PipeReader Input { get; } = server.Input;

    public PipeWriter Output => this;

    public bool IsClosed => _wire is { Socket.SafeHandle.IsClosed: true };

    /// <summary>Adds the shortcut to a Kestrel endpoint. Call it right before TLS is added.</summary>
    public static void Offer(IConnectionBuilder listen) =>
        listen.Use(static tls =>
            connection =>
            {
                var shortcut = new TlsShortcut(connection.Transport);
                connection.Features.Set(shortcut);
                connection.Transport = shortcut;
                return tls(connection);
            }
        );

    /// <summary>
    /// Switches the connection to direct writes and returns its TLS stream. Returns null if it has no shortcut or the
    /// client is gone.
    /// </summary>
    public static Stream? Take(IFeatureCollection connection, bool batches)
    {
        if (
            connection.Get<TlsShortcut>() is not { } shortcut
            || connection.Get<ISslStreamFeature>() is not { } tls
            || SocketWire.From(connection, batches) is not { } wire
        )
        {
            return null;
        }

        shortcut._wire = wire;
        return tls.SslStream;
    }

    /// <summary>The TLS stream writes only through this method.</summary>
    public override ValueTask<FlushResult> WriteAsync(
        ReadOnlyMemory<byte> source,
        CancellationToken cancellationToken = default
    )
    {
        if (_wire is not { } wire)
        {
            return _server.WriteAsync(source, cancellationToken);
        }

        var sending = wire.WriteAsync(source, cancellationToken);
        return sending.IsCompletedSuccessfully ? default : Wait(sending);
        static async ValueTask<FlushResult> Wait(ValueTask sending)
        {
            await sending;
            return default;
        }
    }

    public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default) =>
        _wire is null ? _server.FlushAsync(cancellationToken) : default;

    public override void Advance(int bytes) => _server.Advance(bytes);

    public override Memory<byte> GetMemory(int sizeHint = 0) => _server.GetMemory(sizeHint);

    public override Span<byte> GetSpan(int sizeHint = 0) => _server.GetSpan(sizeHint);

    public override void CancelPendingFlush() => _server.CancelPendingFlush();

    public override void Complete(Exception? exception = null) => _server.Complete(exception);
}
