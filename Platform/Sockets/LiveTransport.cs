using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;

namespace Platform.Sockets;

/// <summary>A client's connection as SignalR wants it, whether a WebSocket or long polling carries it.</summary>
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

    /// <summary>Lets SignalR say goodbye first to the clients whose silence it does count.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(3);

    private static readonly PipeOptions Inward = new(
        readerScheduler: PipeScheduler.Inline,
        writerScheduler: PipeScheduler.Inline,
        pauseWriterThreshold: MaxInboundFrame * 2,
        resumeWriterThreshold: MaxInboundFrame,
        useSynchronizationContext: false
    );

    private readonly List<(Action<object> Act, object State)> _beats = new(1);
    private IDictionary<object, object?>? _items;
    private int _silent;
    private long _heardAt = Environment.TickCount64;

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

    /// <summary>The client hears something every <see cref="Pulse"/>. It needs a beat each second.</summary>
    public bool PingsOften { get; init; }
    public OutboundFrames Frames { get; }

    /// <summary>When the client last sent anything, as <see cref="Environment.TickCount64"/>.</summary>
    public long HeardAt => Volatile.Read(ref _heardAt);

    protected Pipe Inbound { get; } = new(Inward);
    protected object Gate => _beats;

    PipeReader IDuplexPipe.Input => Inbound.Reader;
    PipeWriter IDuplexPipe.Output => Frames;
    TransferFormat ITransferFormatFeature.SupportedFormats => TransferFormat.Text;
    TransferFormat ITransferFormatFeature.ActiveFormat { get; set; } = TransferFormat.Text;

    // SignalR would ping who gets nothing from itself, and it knows nothing of the live path: Beat() pings.
    bool IConnectionInherentKeepAliveFeature.HasInherentKeepAlive => true;

    public void OnHeartbeat(Action<object> action, object state)
    {
        lock (Gate)
        {
            _beats.Add((action, state));
        }
    }

    /// <summary>
    /// Some seconds went by: who got nothing for long is pinged, and SignalR gives up who does not answer.
    /// </summary>
    public virtual void SendHeartbeat(int seconds = 1)
    {
        _silent = Frames.TakeSpoke() ? seconds - 1 : _silent + seconds;
        if (Frames.Begun && _silent >= (PingsOften ? Pulse.TotalSeconds - 1 : KeepAlive.TotalSeconds))
        {
            _silent = 0;
            Frames.Ping();
        }

        lock (Gate)
        {
            foreach (var (act, state) in _beats)
            {
                act(state);
            }
        }
    }

    /// <summary>False if it was ended, because it is silent or cannot be served. The others do not notice.</summary>
    public bool SendHeartbeatOrAbort(long now, int seconds = 1)
    {
        try
        {
            SendHeartbeat(seconds);
            // SignalR counts a client's silence only from its first ping on.
            if (now - HeardAt <= (MaxSilence + Grace).TotalMilliseconds)
            {
                return true;
            }
        }
        catch (Exception)
        {
            // It is ended below.
        }

        Abort();
        return false;
    }

    protected void Heard() => Volatile.Write(ref _heardAt, Environment.TickCount64);
}
