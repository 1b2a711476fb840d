using System.Diagnostics;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Web.Hosting;

namespace Web.Live;

/// <summary>
/// Kestrel connection middleware that makes a connection wait in the <see cref="AdmissionQueue"/> before its costly TLS
/// handshake. It joins the queue only when its ClientHello is complete, so a silent client takes nobody's turn.
/// </summary>
public static class HandshakeLine
{
    /// <summary>To be called before TLS is added to an address.</summary>
    public static void Use(ListenOptions listen)
    {
        var admission = listen.ApplicationServices.GetRequiredService<AdmissionQueue>();
        listen.Use(tls =>
            async connection =>
            {
                if (await WaitAsync(connection, listen, admission))
                {
                    await tls(connection);
                }
            }
        );
    }

    private static async Task<bool> WaitAsync(
        ConnectionContext connection,
        ListenOptions listen,
        AdmissionQueue admission
    )
    {
        // The ClientHello decides the lane (priority). There is none if the client leaves or stays silent.
        if (await FirstBytes.PeekAsync(connection, listen, ClientHello.LaneOf) is not { } lane)
        {
            return false;
        }

        var came = Stopwatch.GetTimestamp();
        await admission.PassAsync(lane, connection.ConnectionClosed);
        connection.Features.Set(new HandshakeWait(Stopwatch.GetElapsedTime(came), connection.ConnectionClosed));
        return !connection.ConnectionClosed.IsCancellationRequested;
    }
}

/// <summary>
/// How long a connection has waited: first for its handshake and then, if that was overdue, on the
/// <see cref="WaitingPage"/>, a small page that reloads itself until the browser may load the real one.
/// </summary>
public sealed class HandshakeWait(TimeSpan length, CancellationToken closed)
{
    private long _ticks = length.Ticks;

    /// <summary>Whether the wait for the handshake alone was overdue.</summary>
    public bool WasOverdue { get; } = length >= AdmissionQueue.Overdue;
    public CancellationToken Closed => closed;

    /// <summary>Set by the waiting page when it queues the connection. Completes when its turn has come.</summary>
    public Task? Turn { get; set; }

    public void Add(TimeSpan more) => Interlocked.Add(ref _ticks, more.Ticks);

    /// <summary>Returns the waiting time and resets it, so that only the first request counts it.</summary>
    public static TimeSpan Take(HttpContext request) =>
        new(request.Features.Get<HandshakeWait>() is { } wait ? Interlocked.Exchange(ref wait._ticks, 0) : 0);
}
