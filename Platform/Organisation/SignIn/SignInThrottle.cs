using System.Threading.RateLimiting;
using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// Slows guessing down and locks nobody out. Wrong passwords count for one number and where they come from: a device that
/// the member has used before, else an address. So whoever guesses makes only themselves wait. A number that nobody has
/// is counted alike. Besides, attempts are bounded by address, and so is how many passwords are verified at once, which
/// leaves the processor to the rooms: an address has few places in that queue, for which its other attempts stand in
/// line, and known devices have a queue of their own. State is this node's own and goes with it.
/// </summary>
public sealed class SignInThrottle : IDisposable
{
    /// <summary>Wrong passwords in a row before the first wait.</summary>
    public const int Free = 5;

    /// <summary>Doubles with each further one, up to <see cref="MaxWait"/>.</summary>
    private static readonly TimeSpan WaitFirst = TimeSpan.FromSeconds(2);
    public static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(1);

    /// <summary>After so long without an attempt the count begins anew.</summary>
    private static readonly TimeSpan Memory = TimeSpan.FromHours(1);

    /// <summary>Past so many counts the oldest tenth is forgotten.</summary>
    private const int MaxCounts = 100_000;

    /// <summary>Verifications waiting for a processor; beyond it the hub says it is busy.</summary>
    private const int MaxWaiting = 512;

    /// <summary>Attempts that one device or address may have under way at once.</summary>
    public const int MaxPlaces = 8;

    /// <summary>Attempts of one address that may stand in line for its places: a hall full of people.</summary>
    public const int MaxLine = 256;

    /// <summary>Nobody stands in line for longer, so that no proxy gives up on the request. The page asks again.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>By then the line has moved.</summary>
    private static readonly TimeSpan PlaceWait = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(1);
    private const int Segments = 6;

    private readonly TimeProvider _clock;
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Attempts> _counts = new(StringComparer.Ordinal);
    private readonly PartitionedRateLimiter<string> _addresses;
    private readonly PartitionedRateLimiter<string> _places;
    private readonly ConcurrencyLimiter _strangers = Queue();
    private readonly ConcurrencyLimiter _known = Queue();

    public SignInThrottle(WebSettings settings, TimeProvider clock)
    {
        _clock = clock;
        _addresses = PerMinute(settings.SignInsPerAddress);
        _places = PartitionedRateLimiter.Create<string, string>(source =>
            settings.SignInsPerAddress <= 0
                ? RateLimitPartition.GetNoLimiter("")
                : RateLimitPartition.GetConcurrencyLimiter(source, static _ => new ConcurrencyLimiterOptions
                {
                    PermitLimit = MaxPlaces,
                    QueueLimit = MaxLine,
                    QueueProcessingOrder = QueueProcessingOrder.OldestFirst,
                })
        );
    }

    /// <summary>
    /// Counts one attempt from an address, whatever the number; answers how long to wait where there were too many.
    /// </summary>
    public TimeSpan? Count(string address)
    {
        using var lease = _addresses.AttemptAcquire(address);
        return lease.IsAcquired ? null
            : lease.TryGetMetadata(MetadataName.RetryAfter, out var wait) ? wait
            : Window / Segments;
    }

    /// <summary>
    /// Counts an attempt as a wrong one until <see cref="Right"/> takes it back, so that many at once are no way round.
    /// Answers how long to wait where it is too early; then nothing was counted.
    /// </summary>
    /// <param name="number">Whose password is tried: a number, or a member.</param>
    /// <param name="source">The device or the address.</param>
    /// <param name="hash">
    /// What is stored: with a new password or code the count begins anew, whichever process set it.
    /// </param>
    public TimeSpan? Try(string number, string source, string hash)
    {
        var (key, now) = ($"{number}|{source}", _clock.GetUtcNow());
        lock (_gate)
        {
            if (!_counts.TryGetValue(key, out var before) || before.Hash != hash || now - before.At > Memory)
            {
                before = new Attempts(0, now, now, hash);
            }

            if (before.Next > now)
            {
                return before.Next - now;
            }

            var count = before.Count + 1;
            _counts[key] = new Attempts(count, now, count < Free ? now : now + Wait(count - Free), hash);
            Trim();
            return null;
        }
    }

    /// <summary>The password was right: the count is forgotten.</summary>
    public void Right(string number, string source)
    {
        lock (_gate)
        {
            _counts.Remove($"{number}|{source}");
        }
    }

    /// <summary>
    /// Waits for a place of the device or else of the address, and then counts the attempt. One that gets no place is
    /// not counted, so a crowd does not use up its address by asking again.
    /// </summary>
    /// <param name="device">The mark of a device that the member has used.</param>
    public async Task<SignInPlace> PlaceAsync(string address, string? device, CancellationToken cancellation)
    {
        if (await StandInLineAsync(device ?? address, cancellation) is not { IsAcquired: true } lease)
        {
            return new SignInPlace(null, CommonRefusals.Busy, PlaceWait);
        }

        return Count(address) is { } wait
            ? new SignInPlace(lease, AccountRefusals.SignInTooMany, wait)
            : new SignInPlace(lease);
    }

    /// <summary>Waits for a turn to verify a password; the lease is not acquired where too many wait.</summary>
    /// <param name="known">From a device that the member has used: it waits behind no stranger.</param>
    public ValueTask<RateLimitLease> TurnAsync(bool known, CancellationToken cancellation) =>
        (known ? _known : _strangers).AcquireAsync(1, cancellation);

    public void Dispose()
    {
        _addresses.Dispose();
        _places.Dispose();
        _strangers.Dispose();
        _known.Dispose();
    }

    private async Task<RateLimitLease?> StandInLineAsync(string source, CancellationToken cancellation)
    {
        using var patience = new CancellationTokenSource(Patience, _clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(patience.Token, cancellation);
        try
        {
            return await _places.AcquireAsync(source, 1, either.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return null;
        }
    }

    private static ConcurrencyLimiter Queue() =>
        new(
            new ConcurrencyLimiterOptions
            {
                PermitLimit = Math.Max(1, Environment.ProcessorCount / 2),
                QueueLimit = MaxWaiting,
                QueueProcessingOrder = QueueProcessingOrder.OldestFirst,
            }
        );

    private static TimeSpan Wait(int doublings) =>
        TimeSpan.FromTicks(Math.Min(MaxWait.Ticks, WaitFirst.Ticks << Math.Min(doublings, 10)));

    private void Trim()
    {
        if (_counts.Count > MaxCounts)
        {
            foreach (
                var key in _counts
                    .OrderBy(static count => count.Value.At)
                    .Take(MaxCounts / 10)
                    .Select(static count => count.Key)
                    .ToArray()
            )
            {
                _counts.Remove(key);
            }
        }
    }

    private static PartitionedRateLimiter<string> PerMinute(int permits) =>
        PartitionedRateLimiter.Create<string, string>(key =>
            permits <= 0
                ? RateLimitPartition.GetNoLimiter("")
                : RateLimitPartition.GetSlidingWindowLimiter(key, _ => new SlidingWindowRateLimiterOptions
                {
                    PermitLimit = permits,
                    Window = Window,
                    SegmentsPerWindow = Segments,
                    QueueLimit = 0,
                })
        );

    private readonly record struct Attempts(int Count, DateTimeOffset At, DateTimeOffset Next, string Hash);
}
