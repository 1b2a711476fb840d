namespace Web.Live;

/// <summary>
/// One room's token bucket within the node's <see cref="TrafficBudget"/>, whose lock guards it. All amounts are bytes.
/// </summary>
/// <param name="granted">The budget's one counter of what it has granted to each room, when this room joins.</param>
internal sealed class RoomShare(double granted)
{
    /// <summary>
    /// The screen in the meeting hall goes first with this fraction of the room's income, and no more.
    /// </summary>
    public const double HallPart = 0.75;

    /// <summary>Enough for one detailed frame of a shared screen, and the sharper frame that follows it.</summary>
    private const double HallBurst = 256 * 1024;

    private double _grantedAtLastFill = granted;
    private (long All, long Sound) _spent;

    /// <summary>The balance, from which the budget deducts what the room sends.</summary>
    public double Left { get; set; }

    /// <summary>How much the hall's screen may still send with priority. That is deducted from both balances.</summary>
    public double LeftForHall { get; set; } = HallBurst;

    /// <summary>When the room last had something to send, in monotonic milliseconds.</summary>
    public long LastUsedAt { get; set; }

    /// <summary>The room's recent bytes a second, and how much of that was music or a film's sound.</summary>
    public (double All, double Sound) Rate { get; private set; }

    public void Fill(double grantedByNow, double burst)
    {
        var income = grantedByNow - _grantedAtLastFill;
        _grantedAtLastFill = grantedByNow;
        Left = Math.Min(Left + income, burst);
        LeftForHall = Math.Min(LeftForHall + (income * HallPart), Math.Max(burst, HallBurst));
    }

    public void Count(int bytes, Traffic kind) =>
        _spent = (_spent.All + bytes, _spent.Sound + (kind == Traffic.Sound ? bytes : 0));

    public void Measure(double seconds)
    {
        Rate = (_spent.All / seconds, _spent.Sound / seconds);
        _spent = default;
    }
}
