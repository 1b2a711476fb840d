using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Platform.Sockets;

/// <summary>
/// The WebSockets of this node: opens them for SignalR, lets time pass for each, and closes them at the end.
/// It stands where SignalR's own transports would: they copy each message through two more pipes and hand it from
/// thread to thread, which costs more than all the rest of a small frame.
/// </summary>
/// <param name="serve">Runs SignalR on a connection until that ends.</param>
public sealed class LiveSockets(ISocketOptions options, ConnectionDelegate serve)
{
    /// <summary>A beat fetches every connection from memory, which is much of what a silent one costs.</summary>
    public int BeatSeconds => options.IsInCluster ? 1 : 3;

    /// <summary>How long a client may take to answer the close.</summary>
    private static readonly TimeSpan MaxClose = TimeSpan.FromSeconds(1);

    // Pinging and compression are this node's matter.
    private static readonly WebSocketAcceptContext Plain = new() { KeepAliveInterval = TimeSpan.Zero };
    private const int IdBytes = 16;

    private readonly ConcurrentDictionary<string, SocketConnection> _all = new(StringComparer.Ordinal);

    private int _encrypted;

    public int Count => _all.Count;

    /// <summary>The share of them that this node encrypts itself.</summary>
    public double Encrypted => Math.Min(1, Volatile.Read(ref _encrypted) / (double)Math.Max(1, Count));

    /// <summary>
    /// Answers a handshake. The request ends there; its connection is served afterwards (<see cref="SocketHandover"/>).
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
        // What guards a page (its content policy alone is a kilobyte) says nothing to a socket.
        context.Response.Headers.Clear();
        var deflates = options.Compression && PerMessageDeflate.Agree(context);
        // This WebSocket belongs to the request and is never used. Disposing of it would cut the connection.
        _ = await context.WebSockets.AcceptWebSocketAsync(Plain);
        handover.To(transport => ServeAsync(transport, caller, deflates));
    }

    /// <summary>To be called every <see cref="BeatSeconds"/>. Who cannot be served any more is ended; the others do not notice.</summary>
    public void SendHeartbeats() => SendHeartbeats(Environment.TickCount64);

    internal void SendHeartbeats(long now)
    {
        using var batch = SendBatch.Gather();
        foreach (var (_, connection) in _all)
        {
            connection.SendHeartbeatOrAbort(now, BeatSeconds);
        }
    }

    /// <summary>Ends what is left at the stop of the node.</summary>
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
