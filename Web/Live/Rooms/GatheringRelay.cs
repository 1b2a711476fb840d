using Grains.Gatherings;
using Microsoft.Extensions.Logging;
using Platform.Http;

namespace Web.Live;

/// <summary>
/// Relays one live room (a gathering, one of its groups or a chat) from its grain to the connections on this web node.
/// It subscribes to the grain, keeps a copy of the room in <see cref="Room"/> and runs the loop in which
/// <see cref="Fan"/> sends it out. A lost frame is noticed at the next frame or heartbeat, and its entries are read
/// from the database once for everyone. The other part of the class has those reads, and the joining and leaving of connections.
/// </summary>
/// <remarks>
/// If the grain falls silent or is replaced, the relay subscribes again and enters its connections again. If the
/// database is down too, clients keep what they have, heartbeats go on, and each heartbeat of the grain retries the read.
/// </remarks>
public sealed partial class GatheringRelay : IRelayObserver, IAsyncDisposable
{
    public static readonly TimeSpan RenewEvery = TimeSpan.FromSeconds(10);

    /// <summary>If the grain sends nothing for this long, the subscription is assumed to be lost.</summary>
    public const long SilenceMilliseconds = 3_000;

    /// <summary>The minimum time between two subscription calls.</summary>
    public const long MinRenewMilliseconds = 500;
    public const int PageEntries = 300;

    /// <summary>
    /// The longest pause between batches of a round of opinions. They are costly, because each batch stores the
    /// round's whole state again.
    /// </summary>
    private static readonly TimeSpan MaxRoundPause = TimeSpan.FromMilliseconds(100);

    private readonly string _gathering;
    private readonly RelayServices _services;
    private readonly CommandBatcher _batcher;
    private readonly ILogger _logger;
    private readonly IRelayObserver _listener;
    private readonly CancellationTokenSource _stop = new();
    private readonly SemaphoreSlim _signal = new(0);
    private readonly ITimer _timer;
    private Task _loop = Task.CompletedTask;
    private Task _fillingGap = Task.CompletedTask;
    private Task? _renewing;
    private int _isSignalled;
    private long _heardAt;
    private long _renewedAt;

    public GatheringRelay(string gathering, CommandBatcher batcher, RelayServices services)
    {
        (_gathering, _batcher, _services, _logger) = (gathering, batcher, services, services.Logger);
        Room = new RelayRoom(gathering, services.Time, new DisplayCap(services.Options));
        Fan = new RelayFan(gathering, Room, services.Time, services.Meter, services.Pace);
        Review = new SeatReview(this, batcher, services.Grains);
        Units = new UnitWatches(Room, services.Grains);
        RoundBatcher = batcher.CreateThrottled(MaxRoundPause);
        _listener = services.Grains.Observe<IRelayObserver>(this);
        _timer = services.Time.CreateTimer(
            static relay => ((GatheringRelay)relay!).SignalLoop(),
            this,
            Timeout.InfiniteTimeSpan,
            Timeout.InfiniteTimeSpan
        );
    }

    public RelayRoom Room { get; }
    public RelayFan Fan { get; }
    public UnitWatches Units { get; }

    /// <summary>Checks again who may stay in the room, for example the former minute-taker (recorder).</summary>
    public SeatReview Review { get; }

    /// <summary>The batcher for commands in a round of opinions (大家说, "everybody speaks").</summary>
    public CommandBatcher RoundBatcher { get; }

    /// <summary>When the relay was last in use, in monotonic milliseconds.</summary>
    public long LastUsedAt { get; private set; }
    public bool IsEmpty => Fan.SeatCount == 0;
    public bool Ended => _stop.IsCancellationRequested;

    /// <summary>Subscribes to the grain and starts the loop. Returns false if no such room is live.</summary>
    public async Task<bool> Start()
    {
        LastUsedAt = _heardAt = _services.Time.Milliseconds();
        var live = false;
        try
        {
            live = await Subscribe();
        }
        finally
        {
            if (!live)
            {
                _services.Grains.StopObserving<IRelayObserver>(_listener);
            }
        }

        if (!live)
        {
            return false;
        }

        _services.Meter.Relay(1);
        _loop = Task.Run(Loop);
        return true;
    }

    /// <inheritdoc />
    public Task Deliver(RoomFrame frame)
    {
        Volatile.Write(ref _heardAt, _services.Time.Milliseconds());
        // Dismiss removed members first, because they must not get this frame's entries.
        foreach (var member in frame.Gone)
        {
            Review.Dismiss(member);
        }

        Fan.Voice.Take(frame); // The frame lists the open microphones.
        if (frame.Units is { } units)
        {
            Units.Take(units);
        }

        switch (Room.Take(frame))
        {
            case FrameOutcome.Gap:
                _ = FillGap();
                break;
            case FrameOutcome.OtherHistory: // The grain was activated again, or its log has a new version.
                Renew();
                break;
        }

        Review.ReviewFormerRecorder();
        // In a large room, answer the poster before sending to everybody. Otherwise each step of the answer's way back
        // from the grain would wait while the sender writes to its next MaxPart connections.
        var isSignalDeferred = Fan.SeatCount > RelayFan.MaxPart && _batcher.TryRunAfterAnswers(SignalLoop);
        if (!isSignalDeferred)
        {
            SignalLoop();
        }

        return Task.CompletedTask;
    }

    /// <inheritdoc />
    public Task Play(SoundRun run)
    {
        Fan.Voice.Add(run);
        if (Fan.HasListeners)
        {
            SignalLoop();
        }

        return Task.CompletedTask;
    }

    /// <summary>Keeps the relay alive for a listener that has no hub connection in the room: the hall's screen or a guest.</summary>
    public void KeepAlive() => LastUsedAt = _services.Time.Milliseconds();

    /// <summary>Makes the loop run now instead of at its next timer.</summary>
    public void SignalLoop()
    {
        if (!Ended && Interlocked.Exchange(ref _isSignalled, 1) == 0)
        {
            _signal.Release();
        }
    }

    /// <summary>
    /// One pass of the loop: renews the subscription if needed and sends what is due. Returns the milliseconds until
    /// the next pass.
    /// </summary>
    public long RunDueWork()
    {
        // An empty chat does not renew, and its grain sends nothing. The next join signals the loop, which notices the
        // silence and subscribes again.
        if (IsEmpty && RoomId.IsChat(_gathering))
        {
            return Fan.SendDue() == 0 ? 0 : RelayDirectory.EmptyMilliseconds;
        }

        var now = _services.Time.Milliseconds();
        var isRenewalDue = now - Volatile.Read(ref _renewedAt) >= (long)RenewEvery.TotalMilliseconds;
        var isGrainSilent =
            now - Math.Max(Volatile.Read(ref _heardAt), Volatile.Read(ref _renewedAt)) >= SilenceMilliseconds;
        if ((isRenewalDue || isGrainSilent) && !Room.IsClosed)
        {
            Renew();
        }

        if (!IsEmpty)
        {
            LastUsedAt = now;
        }

        Units.SendDue(now);
        return Fan.SendDue();
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        _signal.Release();
        await _loop;
        await _timer.DisposeAsync();
        _services.Meter.Relay(-1);
        try
        {
            await _services.Grains.Room(_gathering).Unsubscribe(_services.Node);
        }
        catch (Exception fault)
        {
            _logger.Fault(fault, $"Leaving {_gathering}", LogLevel.Warning);
        }

        _services.Grains.StopObserving<IRelayObserver>(_listener);
    }

    private async Task Loop()
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                long wait;
                while ((wait = RunDueWork()) == 0)
                {
                    // Let queued work, above all the sockets, run first. If nothing is queued, yielding would only wake
                    // another thread.
                    if (ThreadPool.PendingWorkItemCount > 0)
                    {
                        await Task.Yield();
                    }
                }

                _timer.Change(TimeSpan.FromMilliseconds(wait), Timeout.InfiniteTimeSpan);
            }
            catch (Exception fault)
            {
                // A fault in one pass must not end the room.
                _logger.Fault(fault, $"A round over {_gathering}");
                _timer.Change(TimeSpan.FromSeconds(1), Timeout.InfiniteTimeSpan);
            }

            await _signal.WaitAsync();
            Volatile.Write(ref _isSignalled, 0);
        }
    }

    /// <summary>Starts or renews the subscription, and applies the grain's snapshot. Returns false if the room is not live.</summary>
    private async Task<bool> Subscribe()
    {
        Volatile.Write(ref _renewedAt, _services.Time.Milliseconds());
        // The incarnation numbers the grain's activations, and is 0 until the first subscription.
        var previousIncarnation = Room.Incarnation;
        var isRenewal = previousIncarnation != 0;
        var snapshot = await _services
            .Grains.Room(_gathering)
            .Subscribe(_services.Node, _listener)
            .WaitAsync(isRenewal ? CommandBatcher.ShortTimeout : CommandBatcher.LongTimeout);
        if (snapshot is null)
        {
            if (isRenewal)
            {
                // The room has ended and this node missed the frame that said so. Read the end from the log.
                Room.ExpectMoreEntries();
                _ = FillGap();
            }

            return false;
        }

        Room.Start(snapshot);
        Review.ReviewFormerRecorder();
        if (isRenewal && previousIncarnation != snapshot.Incarnation)
        {
            Review.ReviewAll();
        }

        if (Room.AnnouncedHead > Room.Head)
        {
            _ = FillGap();
        }

        return true;
    }

    private void Renew()
    {
        var now = _services.Time.Milliseconds();
        if (_renewing is { IsCompleted: false } || now - Volatile.Read(ref _renewedAt) < MinRenewMilliseconds)
        {
            return;
        }

        Volatile.Write(ref _renewedAt, now);
        _renewing = Task.Run(async () =>
        {
            try
            {
                if (await Subscribe() && Units.IsWatched)
                {
                    await Units.Renew().WaitAsync(CommandBatcher.ShortTimeout);
                }
            }
            catch (Exception fault)
            {
                _logger.Fault(fault, $"Renewing the lease on {_gathering}", LogLevel.Warning);
            }

            SignalLoop();
        });
    }
}

/// <summary>The dependencies that all relays of a node share.</summary>
public sealed record RelayServices(
    string Node,
    ILiveGrains Grains,
    IGatheringStore Store,
    TimeProvider Time,
    LiveMeter Meter,
    Pace Pace,
    LiveOptions Options,
    ILogger<GatheringRelay> Logger
);
