using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;

namespace Platform.Sockets;

/// <summary>
/// Lets a connection outlive the HTTP request that upgraded it. A request that stays open for a socket's whole life
/// holds its headers, its service scope, the HTTP parser and every middleware that awaits it, which is about half of a
/// connection's memory. So the request ends with the handshake, and this connection middleware serves the socket, below
/// HTTP and above TLS.
/// </summary>
public sealed class SocketHandover : IConnectionHeartbeatFeature
{
    private Action? _heartbeat;
    private ConnectionDelegate? _serve;

    /// <summary>
    /// Adds the middleware. Every Kestrel endpoint that serves WebSockets needs it, after its TLS if it has any.
    /// </summary>
    public static void Offer(IConnectionBuilder listen) =>
        listen.Use(static http => connection => new SocketHandover().RunAsync(connection, http));

    /// <summary>Sets the delegate that serves the connection once the HTTP request has ended.</summary>
    public void To(ConnectionDelegate serve) => _serve = serve;

    // Kestrel's own heartbeat never removes a callback, so it would keep the HTTP objects alive and their timeouts
    // running.
    void IConnectionHeartbeatFeature.OnHeartbeat(Action<object> action, object state) =>
        _heartbeat += () => action(state);

    private async Task RunAsync(ConnectionContext connection, ConnectionDelegate http)
    {
        var features = connection.Features;
        features
            .GetRequiredFeature<IConnectionHeartbeatFeature>()
            .OnHeartbeat(static handover => ((SocketHandover)handover)._heartbeat?.Invoke(), this);
        features.Set<IConnectionHeartbeatFeature>(this);
        features.Set(this);
        await http(connection);
        if (_serve is { } serve)
        {
            (_heartbeat, _serve) = (null, null);
            await serve(connection);
            // Kestrel waits for the last bytes to be sent, and a client might never read them, so the next heartbeat
            // aborts.
            _heartbeat = connection.Abort;
        }
    }
}
