using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;

namespace Platform.Sockets;

/// <summary>
/// Lets a connection outlive the request that upgraded it. A request that stays open for a socket's whole life holds its
/// headers, its scope of services, the HTTP parser and every middleware that waits for it: about half of what a connection
/// costs. So the request ends with the handshake, and the socket is served here, below HTTP and above TLS.
/// </summary>
public sealed class SocketHandover : IConnectionHeartbeatFeature
{
    private Action? _beat;
    private ConnectionDelegate? _heir;

    /// <summary>Every address that serves the live hub needs this, after its TLS if it has any.</summary>
    public static void Offer(IConnectionBuilder listen) =>
        listen.Use(static http => connection => new SocketHandover().RunAsync(connection, http));

    /// <summary>Names who serves the connection once HTTP is done with it.</summary>
    public void To(ConnectionDelegate heir) => _heir = heir;

    // The server's own heartbeat never forgets a listener: it would keep all of HTTP alive, and its timeouts running.
    void IConnectionHeartbeatFeature.OnHeartbeat(Action<object> action, object state) => _beat += () => action(state);

    private async Task RunAsync(ConnectionContext connection, ConnectionDelegate http)
    {
        var features = connection.Features;
        features
            .GetRequiredFeature<IConnectionHeartbeatFeature>()
            .OnHeartbeat(static handover => ((SocketHandover)handover)._beat?.Invoke(), this);
        features.Set<IConnectionHeartbeatFeature>(this);
        features.Set(this);
        await http(connection);
        if (_heir is { } heir)
        {
            (_beat, _heir) = (null, null);
            await heir(connection);
            // The server waits for its last bytes to go out, and a client might never take them.
            _beat = connection.Abort;
        }
    }
}
