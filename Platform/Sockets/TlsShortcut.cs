using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;

namespace Platform.Sockets;

/// <summary>
/// Stands below the server's TLS. While a connection speaks HTTP, it passes the records on to the server. Once it is a
/// WebSocket, they go to a <see cref="SocketWire"/> as plain frames do, which spares two pipes and shares system calls.
/// </summary>
public sealed class TlsShortcut(IDuplexPipe server) : PipeWriter, IDuplexPipe
{
    private readonly PipeWriter _server = server.Output;
    private volatile SocketWire? _wire;

    public PipeReader Input { get; } = server.Input;

    public PipeWriter Output => this;

    public bool IsClosed => _wire is { Socket.SafeHandle.IsClosed: true };

    /// <summary>To be called right before TLS is added to an address.</summary>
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

    /// <summary>The stream that encrypts and sends. Null where the connection has no shortcut.</summary>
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

    /// <summary>The only way in which TLS writes.</summary>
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
