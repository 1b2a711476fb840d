using System.Threading.RateLimiting;

namespace Platform.Http;

/// <summary>
/// Bounds the tries of one address in a minute. State is this node's own; what is kept of an address ends with its
/// minute.
/// </summary>
/// <param name="perMinute">0: no bound.</param>
public abstract class AddressThrottle(Func<int> perMinute) : IDisposable
{
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(1);
    private const int Segments = 6;

    private readonly PartitionedRateLimiter<string> _addresses = PartitionedRateLimiter.Create<string, string>(
        address =>
            perMinute() <= 0
                ? RateLimitPartition.GetNoLimiter("")
                : RateLimitPartition.GetSlidingWindowLimiter(address, _ => new SlidingWindowRateLimiterOptions
                {
                    PermitLimit = perMinute(),
                    Window = Window,
                    SegmentsPerWindow = Segments,
                    QueueLimit = 0,
                })
    );

    /// <summary>How long to wait where there were too many, null where it may go on.</summary>
    public TimeSpan? Count(string address)
    {
        using var lease = _addresses.AttemptAcquire(address);
        return lease.IsAcquired ? null : Window / Segments;
    }

    public void Dispose()
    {
        _addresses.Dispose();
        GC.SuppressFinalize(this);
    }
}
