using Modules.Meetings;
using Platform.Http;

namespace Web.Live;

/// <summary>What gives way to what within a room, the last first. Voice, votes and messages stand before all of them.</summary>
public enum Traffic
{
    /// <summary>The screen or the film for the hall's screen.</summary>
    Hall,

    /// <summary>Music, and a film's sound without its pictures.</summary>
    Sound,

    /// <summary>A screen or a film.</summary>
    Stage,
    Camera,

    /// <summary>A part of a file that its player does not need yet. It gets only what no room uses.</summary>
    Ahead,
}

/// <summary>
/// Keeps what this node sends into rooms within <see cref="LiveOptions.UplinkMegabits"/>. What the live path has sent is taken
/// off first, and never waits here. The rooms that send have equal shares of the rest, and borrow what the others leave.
/// Thread-safe.
/// </summary>
public sealed class TrafficBudget(LiveOptions options, LiveMeter meter, TimeProvider time) : IWebFeature, IRoomTraffic
{
    public static readonly TimeSpan Retry = TimeSpan.FromMilliseconds(10);

    /// <summary>The rest is left for the headers of TLS, TCP and IP, and for pages.</summary>
    private const double Usable = 0.9;
    private const double BurstSeconds = 0.1;
    private const double BytesPerMegabit = 125_000;

    /// <summary>So much of the live path's rate is still planned for a second later, since a speaker's pause is short.</summary>
    private const double LiveMemory = 0.95;
    private const long IdleMilliseconds = 5_000;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, RoomShare> _rooms = new(StringComparer.Ordinal);

    /// <summary>The last in each line of those who wait.</summary>
    private readonly Dictionary<(string Room, Traffic Kind), Task> _lines = [];
    private double _left;
    private double _earnedByEach;
    private double _liveDebt;
    private (long At, long Live) _filled = (time.GetTimestamp(), meter.BytesOnWire);
    private (long At, long Live) _measured = (time.GetTimestamp(), meter.BytesOnWire);
    private double _liveRate;

    private double Rate => options.UplinkMegabits * BytesPerMegabit * Usable;

    public RoomRates? RatesOf(string room, double voice = 0)
    {
        if (options.UplinkMegabits == 0)
        {
            return null;
        }

        lock (_gate)
        {
            Fill();
            var free = Math.Max(0, Rate - Math.Max(_liveRate, voice));
            var others = _rooms.Where(it => it.Key != room).Select(static it => it.Value.Rate.All).ToArray();
            var share = free / (others.Length + 1);
            return new RoomRates(
                Math.Max(share, free - others.Sum()),
                share * RoomShare.HallPart,
                _rooms.GetValueOrDefault(room)?.Rate.Sound ?? 0
            );
        }
    }

    /// <summary>
    /// False if the bytes have to wait. A kind may spend only what lies above its floor, so while a kind before it uses the
    /// room's share up, it gets nothing.
    /// </summary>
    public bool TrySpend(string room, int bytes, Traffic kind)
    {
        if (options.UplinkMegabits == 0)
        {
            return true;
        }

        lock (_gate)
        {
            Fill();
            var floor = Rate * BurstSeconds * (int)kind / ((int)Traffic.Ahead + 1);
            var share = kind == Traffic.Ahead ? null : ShareOf(room);
            if (share is not null && (kind == Traffic.Hall ? share.LeftForHall > 0 : share.Left > floor / _rooms.Count))
            {
                share.Left -= bytes;
                share.LeftForHall -= kind == Traffic.Hall ? bytes : 0;
            }
            else if (_left <= floor)
            {
                return false;
            }

            share?.Count(bytes, kind);
            _left -= bytes;
            return true;
        }
    }

    /// <summary>Waits until the bytes may go, in turn with others of their room and kind.</summary>
    public async ValueTask SpendAsync(string room, int bytes, Traffic kind, CancellationToken cancellation)
    {
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Task before;
        lock (_gate)
        {
            before = _lines.GetValueOrDefault((room, kind), Task.CompletedTask);
            _lines[(room, kind)] = turn.Task;
        }

        try
        {
            await before;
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
                if (_lines[(room, kind)] == turn.Task)
                {
                    _lines.Remove((room, kind));
                }
            }

            turn.SetResult();
        }
    }

    private RoomShare ShareOf(string room)
    {
        if (!_rooms.TryGetValue(room, out var share))
        {
            _rooms[room] = share = new RoomShare(_earnedByEach);
        }

        share.AskedAt = time.Milliseconds();
        share.Fill(_earnedByEach, Rate * BurstSeconds / _rooms.Count);
        return share;
    }

    private void Fill()
    {
        var (rate, now, live) = (Rate, time.GetTimestamp(), meter.BytesOnWire);
        var balance = (time.GetElapsedTime(_filled.At, now).TotalSeconds * rate) - (live - _filled.Live) - _liveDebt;
        var earned = Math.Max(0, balance);
        // A live path that was above the budget by itself leaves a second's debt at most.
        _liveDebt = Math.Min(earned - balance, rate);
        _left = Math.Min(_left + earned, rate * BurstSeconds);
        _earnedByEach += earned / Math.Max(1, _rooms.Count);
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
            if (time.Milliseconds() - share.AskedAt >= IdleMilliseconds)
            {
                _rooms.Remove(room);
            }
        }
    }
}
