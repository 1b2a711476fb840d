namespace Web.Live;

/// <summary>
/// One room's token bucket within the node's <see cref="TrafficBudget"/>, whose lock guards it. All amounts are bytes.
/// </summary>
/// <param name="earned">The running total that the budget has granted to each room so far.</param>
internal sealed class RoomShare(double earned)
{
    /// <summary>Hall screens have priority for only this part, so that the phones always get something.</summary>
    public const double HallPart = 0.75;

    /// <summary>Enough for one detailed page of a shared screen and its sharper version.</summary>
    private const double HallBurst = 256 * 1024;

    private double _earned = earned;
    private (long All, long Sound) _spent;

    public double Left { get; set; }

    public double LeftForHall { get; set; } = HallBurst;

    /// <summary>When the room last had something to send, in monotonic milliseconds.</summary>
    public long LastUsedAt { get; set; }

    /// <summary>The room's recent bytes a second, and how much of that was music or a film's sound.</summary>
    public (double All, double Sound) Rate { get; private set; }

    public void Fill(double earnedByNow, double burst)
    {
        var income = earnedByNow - _earned;
        _earned = earnedByNow;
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
