namespace Web.Live;

/// <summary>
/// A viewer's permission to watch a room's live video. If the viewer has a seat (a joined hub connection) on this node,
/// it lasts exactly as long as that seat. Otherwise it must be authorized again every few seconds, or it expires.
/// </summary>
/// <param name="holder">The id of the member, the guest or the screen.</param>
/// <param name="findSeat">Returns the holder's seat on this node, or null.</param>
/// <param name="authorize">Returns null if the holder may watch now, or else the refusal.</param>
public sealed class FeedPass(string gathering, string holder, Func<RelaySeat?> findSeat, Func<Task<Refusal?>> authorize)
{
    private const long RenewMilliseconds = 1_500;
    private const long LapseMilliseconds = 2_800;

    private volatile RelaySeat? _seat;

    /// <summary>In monotonic milliseconds, like every <c>now</c>. The pass starts out expired.</summary>
    private long _confirmedAt = -LapseMilliseconds;

    public string Gathering => gathering;
    public string Holder => holder;

    /// <summary>Whether it is for the screen in the meeting hall, which is served first.</summary>
    public bool IsHall { get; init; }

    public bool IsValid(long now) =>
        _seat is { } seat ? IsStillConnected(seat) : now - Volatile.Read(ref _confirmedAt) < LapseMilliseconds;

    public bool NeedsRenewal(long now) =>
        _seat is { } seat ? !IsStillConnected(seat) : now - Volatile.Read(ref _confirmedAt) >= RenewMilliseconds;

    /// <summary>Checks the permission again. Returns null if it is still valid, or else the refusal.</summary>
    public async Task<Refusal?> Renew(long now)
    {
        if (findSeat() is { } seat && IsStillConnected(seat))
        {
            // The timer is set to expired, so that no grace period follows when the seat goes.
            Volatile.Write(ref _confirmedAt, now - LapseMilliseconds);
            _seat = seat;
            return null;
        }

        _seat = null;
        var refusal = await authorize();
        Volatile.Write(ref _confirmedAt, refusal is null ? now : now - LapseMilliseconds);
        return refusal;
    }

    private static bool IsStillConnected(RelaySeat seat) =>
        seat is { Left: false, Connection: { Gone: false, IsClosing: false } };
}
