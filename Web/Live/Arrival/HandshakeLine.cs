using System.Diagnostics;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Web.Hosting;

namespace Web.Live;

/// <summary>
/// Has a TLS connection wait at the <see cref="AdmissionQueue"/> before anything is computed for it. It joins the line only when
/// its greeting is whole, so a silent one takes nobody's turn.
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

    /// <summary>Its place in the anteroom, once it has one.</summary>
    public Task? Turn { get; set; }

    public void Add(TimeSpan more) => Interlocked.Add(ref _ticks, more.Ticks);

    /// <summary>It counts for the first request that asks.</summary>
    public static TimeSpan Take(HttpContext request) =>
        new(request.Features.Get<HandshakeWait>() is { } wait ? Interlocked.Exchange(ref wait._ticks, 0) : 0);
}
