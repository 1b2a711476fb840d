using Modules.Meetings;
using Platform.Http;

namespace Web.Live;

/// <summary>
/// The kinds of media traffic in a room, from the highest priority to the lowest. Voice, votes and messages come before
/// all of them.
/// </summary>
public enum Traffic
{
    /// <summary>A shared screen or a film, sent to the screen in the meeting hall.</summary>
    Hall,

    /// <summary>Music, and a film's sound without its pictures.</summary>
    Sound,

    /// <summary>A shared screen or a film, sent to any other viewer.</summary>
    Stage,
    Camera,

    /// <summary>A part of a file that its player does not need yet. It gets only what no room uses.</summary>
    Ahead,
}

/// <summary>
/// A token bucket that keeps the media which this node sends within <see cref="LiveOptions.UplinkMegabits"/>. Live
/// traffic (voice, votes and messages) never waits here, and is deducted first. The rooms that are sending get equal
/// shares of the rest, and may borrow what the others leave unused. Thread-safe.
/// </summary>
public sealed class TrafficBudget(LiveOptions options, LiveMeter meter, TimeProvider time) : IWebFeature, IRoomTraffic
{
    public static readonly TimeSpan Retry = TimeSpan.FromMilliseconds(10);

    /// <summary>The usable part of the uplink. The rest is left for the headers of TLS, TCP and IP, and for pages.</summary>
    private const double Usable = 0.9;
    private const double BurstSeconds = 0.1;
    private const double BytesPerMegabit = 125_000;

    /// <summary>This part of the live rate stays reserved a second later, as a speaker's pauses are short.</summary>
    private const double LiveMemory = 0.95;
    private const long IdleMilliseconds = 5_000;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, RoomShare> _rooms = new(StringComparer.Ordinal);

    /// <summary>The last waiter in the queue of each room and kind.</summary>
    private readonly Dictionary<(string Room, Traffic Kind), Task> _queues = [];

    /// <summary>The balance of the node's bucket. All amounts are bytes.</summary>
    private double _balance;

    /// <summary>The running total granted to each room, from which a <see cref="RoomShare"/> works out its income.</summary>
    private double _earnedPerRoom;
    private double _liveDebt;

    // Live is the meter's running total of bytes, which counts only live traffic.
    private (long At, long Live) _filled = (time.GetTimestamp(), meter.BytesOnWire);
    private (long At, long Live) _measured = (time.GetTimestamp(), meter.BytesOnWire);
    private double _liveRate;

    private double Rate => options.UplinkMegabits * BytesPerMegabit * Usable;

    /// <summary>
    /// Returns the bytes a second that the room can count on, or null if there is no limit. At least
    /// <paramref name="voice"/> bytes a second are set aside for live traffic, even if nobody speaks now.
    /// </summary>
    public RoomRates? RatesOf(string room, double voice = 0)
    {
        if (options.UplinkMegabits == 0)
        {
            return null;
        }

        lock (_gate)
        {
            Refill();
            var free = Math.Max(0, Rate - Math.Max(_liveRate, voice));
            var others = _rooms.Where(it => it.Key != room).Select(static it => it.Value.Rate.All).ToArray();
            var share = free / (others.Length + 1);
            return new RoomRates(
                All: Math.Max(share, free - others.Sum()),
                Hall: share * RoomShare.HallPart,
                Sound: _rooms.GetValueOrDefault(room)?.Rate.Sound ?? 0
            );
        }
    }

    /// <summary>
    /// Deducts the bytes, or returns false if they must wait. Each kind may spend only the balance above its floor, so
    /// it gets nothing while a kind of higher priority uses up the room's share.
    /// </summary>
    public bool TrySpend(string room, int bytes, Traffic kind)
    {
        if (options.UplinkMegabits == 0)
        {
            return true;
        }

        lock (_gate)
        {
            Refill();
            // The lower the priority, the higher the floor: from zero for Hall to four fifths of the bucket for Ahead.
            var floor = Rate * BurstSeconds * (int)kind / ((int)Traffic.Ahead + 1);
            var share = kind == Traffic.Ahead ? null : GetRefilledShare(room);
            // A room spends its own share first, and then borrows from the node's balance. The hall's screen has an
            // allowance of its own within that share.
            if (share is not null && (kind == Traffic.Hall ? share.LeftForHall > 0 : share.Left > floor / _rooms.Count))
            {
                share.Left -= bytes;
                share.LeftForHall -= kind == Traffic.Hall ? bytes : 0;
            }
            else if (_balance <= floor)
            {
                return false;
            }

            share?.Count(bytes, kind);
            _balance -= bytes;
            return true;
        }
    }

    /// <summary>Waits until the bytes may go, in turn with others of their room and kind.</summary>
    public async ValueTask SpendAsync(string room, int bytes, Traffic kind, CancellationToken cancellation)
    {
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Task previousTurn;
        lock (_gate)
        {
            previousTurn = _queues.GetValueOrDefault((room, kind), Task.CompletedTask);
            _queues[(room, kind)] = turn.Task;
        }

        try
        {
            await previousTurn;
            cancellation.ThrowIfCancellationRequested();
            while (!TrySpend(room, bytes, kind))
            {
                await Task.Delay(Retry, time, cancellation);
            }
        }
        finally
        {
            lock (_gate)
            {
                if (_queues[(room, kind)] == turn.Task)
                {
                    _queues.Remove((room, kind));
                }
            }

            turn.SetResult();
        }
    }

    private RoomShare GetRefilledShare(string room)
    {
        if (!_rooms.TryGetValue(room, out var share))
        {
            _rooms[room] = share = new RoomShare(_earnedPerRoom);
        }

        share.LastUsedAt = time.Milliseconds();
        share.Fill(_earnedPerRoom, Rate * BurstSeconds / _rooms.Count);
        return share;
    }

    private void Refill()
    {
        var (rate, now, live) = (Rate, time.GetTimestamp(), meter.BytesOnWire);
        var netIncome = (time.GetElapsedTime(_filled.At, now).TotalSeconds * rate) - (live - _filled.Live) - _liveDebt;
        var earned = Math.Max(0, netIncome);
        // If live traffic alone exceeded the budget, at most one second's worth is carried over as debt.
        _liveDebt = Math.Min(Math.Max(0, -netIncome), rate);
        _balance = Math.Min(_balance + earned, rate * BurstSeconds);
        _earnedPerRoom += earned / Math.Max(1, _rooms.Count);
        _filled = (now, live);
        if (time.GetElapsedTime(_measured.At, now).TotalSeconds is >= 1 and var seconds)
        {
            _liveRate = Math.Max((live - _measured.Live) / seconds, _liveRate * Math.Pow(LiveMemory, seconds));
            _measured = (now, live);
            MeasureRooms(seconds);
        }
    }

    private void MeasureRooms(double seconds)
    {
        foreach (var (room, share) in _rooms)
        {
            share.Measure(seconds);
            if (time.Milliseconds() - share.LastUsedAt >= IdleMilliseconds)
            {
                _rooms.Remove(room);
            }
        }
    }
}
