using System.Collections.Concurrent;
using Grains.Gatherings;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.Logging;
using Platform.Http;
using Platform.Organisation;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// The registry of this web node's live connections, by connection id and by member, so that personal events go
/// straight to a member's devices. It replaces SignalR's own lifetime manager, whose groups and users would scan every
/// connection. It also closes connections: it sends a <c>bye</c> event with the reason, aborts those that do not leave,
/// and gives up their seats in rooms.
/// </summary>
public sealed partial class HubConnections(
    RelayDirectory relays,
    ActorReader actors,
    SessionCache sessions,
    LiveMeter meter,
    TimeProvider time,
    ILogger<HubConnections> logger
) : HubLifetimeManager<ActivityHub>
{
    /// <summary>The most connections of one member. One more closes the oldest.</summary>
    public const int MaxConnections = 10;

    /// <summary>How long a write may be stuck before the connection is closed.</summary>
    public const long StuckMilliseconds = 10_000;

    /// <summary>The time for a <c>bye</c> event to reach the client before its connection is aborted.</summary>
    public const long ByeMilliseconds = 500;

    /// <summary>
    /// A page loads its data and then connects. It need not load again if the data is at most half this old and no news
    /// was sent for this long (<see cref="IsCalm"/>).
    /// </summary>
    public const long CalmMilliseconds = 10_000;

    private readonly ConcurrentDictionary<string, LiveConnection> _all = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<LiveConnection, bool> _leaving = new();
    private readonly Lock _gate = new();
    private readonly Dictionary<string, List<LiveConnection>> _byMember = new(StringComparer.Ordinal);
    private int _arriving;

    /// <summary>The milliseconds that connections get to leave while the node is stopping, or 0 before that.</summary>
    private long _drainMilliseconds;
    private long _nextStuckScanAt;
    private long _newsAt = time.Milliseconds();

    /// <summary>Raised when a member's first device connects (true) or the last leaves (false).</summary>
    public event Action<LiveConnection, bool>? MemberChanged;

    /// <summary>Raised when any device connects, but not for a program with an API token.</summary>
    public event Action<LiveConnection>? DeviceConnected;

    /// <summary>Raised when a connection has ended.</summary>
    public event Action<LiveConnection>? Left;

    public ICollection<LiveConnection> All => _all.Values;

    /// <summary>Enumerates the connections without copying them, unlike <see cref="All"/>.</summary>
    public IEnumerable<LiveConnection> Each => _all.Select(static it => it.Value);

    /// <summary>Whether there is no connection, not even one that is being set up.</summary>
    public bool IsEmpty => Volatile.Read(ref _arriving) == 0 && _all.IsEmpty;

    /// <summary>
    /// Whether no news of a gathering or study item was sent lately, so that a page which has just connected missed
    /// none.
    /// </summary>
    public bool IsCalm => time.Milliseconds() - Volatile.Read(ref _newsAt) >= CalmMilliseconds;

    /// <summary>
    /// Returns all connections and records that news is being sent. Later connections learn of that from
    /// <see cref="IsCalm"/>.
    /// </summary>
    public ICollection<LiveConnection> MarkNewsAndGetAll()
    {
        Volatile.Write(ref _newsAt, time.Milliseconds());
        return All;
    }

    public LiveConnection? Find(string connection) => _all.GetValueOrDefault(connection);

    public LiveConnection[] GetAll(string member)
    {
        lock (_gate)
        {
            return _byMember.TryGetValue(member, out var ofMember) ? [.. ofMember] : [];
        }
    }

    public bool IsConnected(string member)
    {
        lock (_gate)
        {
            return _byMember.ContainsKey(member);
        }
    }

    /// <inheritdoc />
    public override async Task OnConnectedAsync(HubConnectionContext connection)
    {
        ArgumentNullException.ThrowIfNull(connection);
        var caller = LiveCaller.From(connection.Features);
        var (member, session) = (caller.Member, caller.Session);
        var outlet = new HubOutlet(connection);
        Interlocked.Increment(ref _arriving);
        try
        {
            // SignalR's handshake may come long after the socket's, and the session may have ended in between. A caller
            // with scopes has an API token instead, whose end is found by the next periodic check.
            if (
                (caller.Scopes is not null || await sessions.FindAsync(session, CancellationToken.None) is not null)
                && await actors.Find(member) is { } actor
            )
            {
                var live = new LiveConnection(outlet, session, actor, time)
                {
                    Scopes = caller.Scopes,
                    IsWebSocket = connection.Features.Get<SocketConnection>() is not null,
                };
                connection.Protocol = new WatchedProtocol(connection.Protocol, live, overErrorBudget =>
                    CloseWithBye(overErrorBudget, ByeCode.TooManyErrors)
                );
                caller.Connection = live;
                Add(live);
                return;
            }

            Refuse(outlet, ByeCode.SignedOut);
        }
        catch (Exception fault)
        {
            logger.Fault(fault, "Reading a standing at connect", LogLevel.Warning);
            Refuse(outlet, ByeCode.Draining);
        }
        finally
        {
            Interlocked.Decrement(ref _arriving);
        }
    }

    /// <inheritdoc />
    public override Task OnDisconnectedAsync(HubConnectionContext connection)
    {
        ArgumentNullException.ThrowIfNull(connection);
        LiveCaller.From(connection.Features).Connection = null;
        if (_all.TryRemove(connection.ConnectionId, out var live))
        {
            Remove(live);
        }

        return Task.CompletedTask;
    }

    /// <summary>Registers a connection. If the member now has too many, their oldest is closed.</summary>
    public void Add(LiveConnection live)
    {
        _all[live.Id] = live;
        LiveConnection? oldest = null;
        bool isFirstDevice;
        lock (_gate)
        {
            if (!_byMember.TryGetValue(live.Member, out var ofMember))
            {
                _byMember[live.Member] = ofMember = [];
            }

            isFirstDevice = !live.IsProgram && ofMember.TrueForAll(static c => c.IsProgram);
            ofMember.Add(live);
            // Programs (API tokens) are counted apart, so that none pushes its owner's phone out.
            var openOfSameKind = ofMember.Where(c => !c.IsClosing && c.IsProgram == live.IsProgram);
            oldest = openOfSameKind.Count() > MaxConnections ? openOfSameKind.First() : null;
        }

        meter.Connection(1);
        if (!live.IsProgram)
        {
            DeviceConnected?.Invoke(live);
        }

        if (isFirstDevice)
        {
            MemberChanged?.Invoke(live, true);
        }

        if (oldest is not null)
        {
            CloseWithBye(oldest, ByeCode.TooManyConnections);
        }

        if (Volatile.Read(ref _drainMilliseconds) is > 0 and var within)
        {
            CloseWithBye(live, ByeCode.Draining, within);
        }
    }

    /// <summary>
    /// Tells all current and future connections to reconnect later, because the node is stopping. Each is aborted after
    /// <paramref name="within"/> milliseconds unless it has left.
    /// </summary>
    public void Drain(long within)
    {
        Volatile.Write(ref _drainMilliseconds, within);
        foreach (var live in _all.Values)
        {
            CloseWithBye(live, ByeCode.Draining, within);
        }
    }

    /// <summary>Closes all connections with a short reconnect delay, so that the clients move to other nodes.</summary>
    public void MoveAllToOtherNodes()
    {
        foreach (var live in Each)
        {
            CloseWithBye(live, ByeCode.Draining, ByeMilliseconds, ReconnectDelay.Soon());
        }
    }

    /// <summary>
    /// Sends a <c>bye</c> event with the reason. The connection is aborted after <paramref name="within"/> milliseconds
    /// unless it has left.
    /// </summary>
    public void CloseWithBye(LiveConnection live, ByeCode code, long within = ByeMilliseconds, int? returnAfter = null)
    {
        if (live.TryScheduleAbort(time.Milliseconds() + within))
        {
            _leaving[live] = true;
            live.Push(Events.Bye(code, returnAfter ?? ReconnectDelay.ReturnAfter(code)));
        }
    }

    /// <summary>Aborts connections whose time after a bye is up, and closes stuck ones.</summary>
    public void Sweep()
    {
        var now = time.Milliseconds();
        foreach (var (live, _) in _leaving)
        {
            if (!_all.ContainsKey(live.Id))
            {
                _leaving.TryRemove(live, out _);
            }
            else if (now >= live.AbortAt)
            {
                live.Abort();
            }
        }

        if (now >= _nextStuckScanAt)
        {
            CloseStuck(now);
        }
    }

    /// <summary>Closes the connections whose write is stuck, and notes the earliest time at which another scan can find one.</summary>
    private void CloseStuck(long now)
    {
        _nextStuckScanAt = now + StuckMilliseconds;
        foreach (var live in Each.Where(static live => !live.IsClosing))
        {
            if (StuckMilliseconds - live.BusyFor(now) is > 0 and var left)
            {
                _nextStuckScanAt = Math.Min(_nextStuckScanAt, now + left);
            }
            else
            {
                // The bye event queues behind the stuck write and will probably never arrive. The abort that follows
                // ends it.
                LogSlow(live.Id);
                meter.Slow();
                CloseWithBye(live, ByeCode.Slow);
            }
        }
    }

    /// <summary>Takes a connection that is gone out of all the rooms that it had joined.</summary>
    public void Vacate(LiveConnection live)
    {
        foreach (var seat in live.Seats.TakeAll())
        {
            relays.Find(seat.Gathering)?.Leave(seat);
            _ = relays.GetBatcher(seat.Gathering).Submit(new Exit(live.Actor, live.Id, Lost: true));
        }
    }

    private void Remove(LiveConnection live)
    {
        live.Gone = true;
        meter.Connection(-1);
        bool wasLastDevice;
        lock (_gate)
        {
            var ofMember = _byMember.GetValueOrDefault(live.Member, []);
            wasLastDevice = ofMember.Remove(live) && !live.IsProgram && ofMember.TrueForAll(static c => c.IsProgram);
            if (ofMember.Count == 0)
            {
                _byMember.Remove(live.Member);
            }
        }

        Vacate(live);
        Left?.Invoke(live);
        if (wasLastDevice)
        {
            MemberChanged?.Invoke(live, false);
        }
    }

    // Rejects a connection that was never registered: sends the bye event, waits briefly and aborts.
    private static void Refuse(HubOutlet outlet, ByeCode code)
    {
        _ = SendByeAndAbort();
        async Task SendByeAndAbort()
        {
            try
            {
                await outlet.WriteAsync(Events.Bye(code, ReconnectDelay.ReturnAfter(code)));
                await Task.Delay((int)ByeMilliseconds);
            }
            finally
            {
                outlet.Abort();
            }
        }
    }

    [LoggerMessage(
        EventId = 2302,
        Level = LogLevel.Information,
        Message = "Connection {Connection} is closed because a write was stuck"
    )]
    private partial void LogSlow(string connection);
}
