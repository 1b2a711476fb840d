using System.Diagnostics;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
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

/// <summary>How long a connection waited for its handshake, and then in the <see cref="WaitingPage"/>.</summary>
public sealed class HandshakeWait(TimeSpan length, CancellationToken closed)
{
    private long _ticks = length.Ticks;

    public bool WasOverdue { get; } = length >= AdmissionQueue.Overdue;
    public CancellationToken Closed => closed;

    /// <summary>Completes when its turn on the waiting page has come. Null until it is queued there.</summary>
    public Task? Turn { get; set; }

    public void Add(TimeSpan more) => Interlocked.Add(ref _ticks, more.Ticks);

    /// <summary>Returns the waiting time and resets it, so that only the first request counts it.</summary>
    public static TimeSpan Take(HttpContext request) =>
        new(request.Features.Get<HandshakeWait>() is { } wait ? Interlocked.Exchange(ref wait._ticks, 0) : 0);
}
