using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Platform.Sockets;

/// <summary>
/// Accepts this server's WebSockets, hands each to SignalR, sends their heartbeats and closes them at shutdown. It
/// replaces SignalR's own WebSocket transport, which copies each message through two more pipes and passes it between
/// threads. That costs more than all other work on a small frame.
/// </summary>
/// <param name="serve">Runs SignalR on a connection until the connection ends.</param>
public sealed class LiveSockets(ISocketOptions options, ConnectionDelegate serve)
{
    /// <summary>
    /// The seconds between heartbeats. Each one loads every connection from memory, which is much of what an idle
    /// connection costs.
    /// </summary>
    public int HeartbeatSeconds => options.IsInCluster ? 1 : 3;

    /// <summary>How long a client may take to answer the close.</summary>
    private static readonly TimeSpan MaxClose = TimeSpan.FromSeconds(1);

    // This project does its own pinging and compression, so the framework's are turned off.
    private static readonly WebSocketAcceptContext Plain = new() { KeepAliveInterval = TimeSpan.Zero };
    private const int IdBytes = 16;

    private readonly ConcurrentDictionary<string, SocketConnection> _all = new(StringComparer.Ordinal);

    private int _encrypted;

    public int Count => _all.Count;

    /// <summary>The share of the connections, from 0 to 1, for which this server does the TLS itself.</summary>
    public double Encrypted => Math.Min(1, Volatile.Read(ref _encrypted) / (double)Math.Max(1, Count));

    /// <summary>
    /// Completes a WebSocket handshake. The HTTP request ends there, and the connection is served afterwards (see
    /// <see cref="SocketHandover"/>).
    /// </summary>
    /// <param name="caller">Becomes the connection's <see cref="LiveTransport.Caller"/>.</param>
    public async Task AcceptAsync(HttpContext context, object caller)
    {
        if (
            !context.WebSockets.IsWebSocketRequest
            || context.Features.Get<IHttpUpgradeFeature>() is not { IsUpgradableRequest: true }
        )
        {
            context.Response.StatusCode = StatusCodes.Status400BadRequest;
            return;
        }

        var handover = context.Features.GetRequiredFeature<SocketHandover>();
        // The security headers of a page mean nothing to a socket, and the content policy alone is a kilobyte.
        context.Response.Headers.Clear();
        var deflates = options.Compression && PerMessageDeflate.Negotiate(context);
        // This WebSocket belongs to the request and is never used. Disposing of it would cut the connection.
        _ = await context.WebSockets.AcceptWebSocketAsync(Plain);
        handover.To(transport => ServeAsync(transport, caller, deflates));
    }

    /// <summary>
    /// Call this every <see cref="HeartbeatSeconds"/> seconds. A connection that is silent or fails is aborted without
    /// affecting the others.
    /// </summary>
    public void SendHeartbeats() => SendHeartbeats(Environment.TickCount64);

    internal void SendHeartbeats(long now)
    {
        using var batch = SendBatch.Gather();
        foreach (var (_, connection) in _all)
        {
            connection.SendHeartbeatOrAbort(now, HeartbeatSeconds);
        }
    }

    /// <summary>Aborts the connections that are still open when the server stops.</summary>
    public void CloseAll()
    {
        foreach (var (_, connection) in _all)
        {
            connection.Abort();
        }
    }

    private async Task ServeAsync(ConnectionContext transport, object caller, bool deflates)
    {
        var stream = SocketStream.Over(transport, batches: options.IoUring);
        stream.Frames.Deflates = deflates;
        using var socket = WebSocket.CreateFromStream(
            stream,
            new WebSocketCreationOptions
            {
                IsServer = true,
                DangerousDeflateOptions = deflates ? PerMessageDeflate.Options : null,
            }
        );
        var connection = new SocketConnection(
            Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(IdBytes)),
            transport,
            socket,
            stream
        )
        {
            Caller = caller,
            PingsOften = options.IsInCluster,
        };
        _all[connection.ConnectionId] = connection;
        var encrypted = transport.Features.Get<ITlsConnectionFeature>() is null ? 0 : 1;
        Interlocked.Add(ref _encrypted, encrypted);
        var reading = connection.ReadAsync();
        try
        {
            await serve(connection);
        }
        finally
        {
            await connection.CloseAsync(reading, MaxClose);
            _all.TryRemove(connection.ConnectionId, out _);
            Interlocked.Add(ref _encrypted, -encrypted);
        }
    }
}
