using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.SignalR;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// Writes already encoded messages to one client's transport, bypassing SignalR's serialization. Each
/// <see cref="LiveConnection"/> has one.
/// </summary>
public abstract class Outlet
{
    public abstract string Id { get; }

    /// <summary>False once nothing written can reach the client any more.</summary>
    public virtual bool IsOpen => true;

    /// <summary>Writes the message. The task stays incomplete while the client's buffer is full.</summary>
    public abstract ValueTask WriteAsync(ReadyMessage message);

    /// <summary>Marks a room's seat as ready for frames once the answer to Join has been sent.</summary>
    public virtual void MarkReadyAfterFlush(RelaySeat seat) => seat.Ready = true;

    /// <summary>Ends the connection after what was written has been sent.</summary>
    public abstract void Abort();

    /// <summary>Ends the connection although a write is stuck.</summary>
    public virtual void Cut() => Abort();
}

/// <summary>A SignalR connection as an outlet.</summary>
public sealed class HubOutlet(HubConnectionContext connection) : Outlet
{
    private readonly OutboundFrames _frames = connection.Features.GetRequiredFeature<LiveTransport>().Frames;

    public override string Id => connection.ConnectionId;

    public override bool IsOpen => _frames.IsOpen;

    public override ValueTask WriteAsync(ReadyMessage message) => _frames.SendAsync(message);

    public override void MarkReadyAfterFlush(RelaySeat seat) => _frames.AfterFlush(() => seat.Ready = true);

    public override void Abort() => connection.Abort();

    public override void Cut() => connection.Features.GetRequiredFeature<LiveTransport>().Abort();
}
