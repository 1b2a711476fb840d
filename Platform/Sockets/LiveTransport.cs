using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;

namespace Platform.Sockets;

/// <summary>
/// A client's connection in the form that SignalR expects, whether a WebSocket or long polling carries it. SignalR
/// reads from an inbound pipe and writes to <see cref="Frames"/>, where the application can also send messages that are
/// already encoded.
/// </summary>
public abstract class LiveTransport
    : ConnectionContext,
        IDuplexPipe,
        IConnectionHeartbeatFeature,
        ITransferFormatFeature,
        IConnectionInherentKeepAliveFeature
{
    /// <summary>The size in bytes of the largest message that a client may send.</summary>
    public const int MaxInboundFrame = 32 * 1024;

    /// <summary>A client that has been sent nothing for this long is pinged.</summary>
    public static readonly TimeSpan KeepAlive = TimeSpan.FromSeconds(15);

    /// <summary>A client that has sent nothing for this long is disconnected.</summary>
    public static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(30);

    /// <summary>The longest time without a message to the client, where <see cref="PingsOften"/> is set.</summary>
    public static readonly TimeSpan Pulse = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Added to <see cref="MaxSilence"/>, so that SignalR first closes the silent clients that it times out itself.
    /// </summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(3);

    private static readonly PipeOptions Inward = new(
        readerScheduler: PipeScheduler.Inline,
        writerScheduler: PipeScheduler.Inline,
        pauseWriterThreshold: MaxInboundFrame * 2,
        resumeWriterThreshold: MaxInboundFrame,
        useSynchronizationContext: false
    );

    private readonly List<(Action<object> Act, object State)> _heartbeatCallbacks = new(1);
    private IDictionary<object, object?>? _items;
    private int _silent;
    private long _lastReceivedAt = Environment.TickCount64;

    protected LiveTransport(string id, OutboundFrames frames)
    {
        (ConnectionId, Frames, Transport) = (id, frames, this);
        Features = new OwnFeatures(this);
    }

    public sealed override string ConnectionId { get; set; }
    public sealed override IFeatureCollection Features { get; }
    public sealed override IDictionary<object, object?> Items
    {
        get => _items ??= new ConnectionItems();
        set => _items = value;
    }
    public sealed override IDuplexPipe Transport { get; set; }
    public sealed override CancellationToken ConnectionClosed { get; set; }

    /// <summary>Whom the application authenticated at the handshake. The transport only carries this object.</summary>
    public required object Caller { get; init; }

    /// <summary>
    /// Whether the client is sent something at least every <see cref="Pulse"/>. This needs a heartbeat every second.
    /// </summary>
    public bool PingsOften { get; init; }
    public OutboundFrames Frames { get; }

    /// <summary>When the client last sent anything, as <see cref="Environment.TickCount64"/>.</summary>
    public long LastReceivedAt => Volatile.Read(ref _lastReceivedAt);

    protected Pipe Inbound { get; } = new(Inward);
    protected object Gate => _heartbeatCallbacks;

    PipeReader IDuplexPipe.Input => Inbound.Reader;
    PipeWriter IDuplexPipe.Output => Frames;
    TransferFormat ITransferFormatFeature.SupportedFormats => TransferFormat.Text;
    TransferFormat ITransferFormatFeature.ActiveFormat { get; set; } = TransferFormat.Text;

    // SignalR would ping clients that get only messages sent past it, so SendHeartbeat does the pinging instead.
    bool IConnectionInherentKeepAliveFeature.HasInherentKeepAlive => true;

    public void OnHeartbeat(Action<object> action, object state)
    {
        lock (Gate)
        {
            _heartbeatCallbacks.Add((action, state));
        }
    }

    /// <summary>
    /// Pings the client if it has been sent nothing for too long, and runs SignalR's heartbeat callbacks, which time
    /// out a silent client.
    /// </summary>
    /// <param name="seconds">The time since the last heartbeat.</param>
    public virtual void SendHeartbeat(int seconds = 1)
    {
        _silent = Frames.TakeHasSent() ? seconds - 1 : _silent + seconds;
        if (Frames.HasBegun && _silent >= (PingsOften ? Pulse.TotalSeconds - 1 : KeepAlive.TotalSeconds))
        {
            _silent = 0;
            Frames.Ping();
        }

        lock (Gate)
        {
            foreach (var (act, state) in _heartbeatCallbacks)
            {
                act(state);
            }
        }
    }

    /// <summary>
    /// Sends a heartbeat. Returns false if the connection was aborted instead, because the client is silent or the
    /// heartbeat threw.
    /// </summary>
    public bool SendHeartbeatOrAbort(long now, int seconds = 1)
    {
        try
        {
            SendHeartbeat(seconds);
            // SignalR counts a client's silence only from its first ping on.
            if (now - LastReceivedAt <= (MaxSilence + Grace).TotalMilliseconds)
            {
                return true;
            }
        }
        catch (Exception)
        {
            // The connection is aborted below.
        }

        Abort();
        return false;
    }

    protected void MarkReceived() => Volatile.Write(ref _lastReceivedAt, Environment.TickCount64);
}
