namespace Platform.Http;

/// <summary>
/// Lets members' requests run a few at a time, so that gatherings, which pass it, never stand behind hundreds of pages. When
/// the queue is long and has stopped moving fast, the next request is refused at once with <c>hub.busy</c>.
/// </summary>
/// <remarks>It stands behind the sign-in, so that strangers cannot fill the queue.</remarks>
public sealed class OverloadLimiter(TimeProvider time, LiveMeter meter, int cores) : IMiddleware, IDisposable
{
    /// <summary>Most of them wait for a shared read or commit.</summary>
    public const int RunningPerCore = 48;

    /// <summary>In a flood. With fewer the processor idles while they wait for shared reads; with more a gathering waits behind them.</summary>
    private const int FewPerCore = 24;

    /// <summary>A queue that is shorter is a slow moment, and no overload.</summary>
    public const int LongQueue = 256;

    /// <summary>A rush that is served within this is no overload either.</summary>
    public static readonly TimeSpan LongWait = TimeSpan.FromSeconds(1);

    /// <summary>An upload, an export or a provider's answer gives its place up after this, and runs on.</summary>
    public static readonly TimeSpan Turn = TimeSpan.FromMilliseconds(250);

    private const string MemberCookie = "hub-session";

    private readonly SemaphoreSlim _places = new(RunningPerCore * cores);
    private readonly SemaphoreSlim _fewPlaces = new(FewPerCore * cores);
    private int _waiting;

    /// <summary>How many more requests were refused than taken lately.</summary>
    private int _refusedBeyond;
    private volatile bool _isBehind;

    /// <summary>Most requests are refused. Holding pages back any sooner would prolong a mild overload.</summary>
    private bool IsFlooded =>
        _isBehind && Volatile.Read(ref _refusedBeyond) > 0 && Volatile.Read(ref _waiting) >= LongQueue / 2;

    private bool IsFull => _isBehind && Volatile.Read(ref _waiting) >= LongQueue;

    /// <summary>
    /// Stands before routing and the session, which are most of what a refusal costs. A cookie is enough to be refused here.
    /// </summary>
    public Task ShedAsync(HttpContext context, RequestDelegate next) =>
        IsFull
        && !IsForGathering(context.Request.Path)
        && !context.Request.Path.StartsWithSegments("/api/sign-in")
        && $"{context.Request.Headers.Cookie}".Contains($"{MemberCookie}=", StringComparison.Ordinal)
            ? RefuseAsync(context)
            : next(context);

    public async Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        if (context.User.FindFirst(Caller.MemberClaim) is null || IsForGathering(context.Request.Path))
        {
            await next(context);
            return;
        }

        if (IsFull)
        {
            await RefuseAsync(context);
            return;
        }

        CountRefusals(-1);
        await WaitForPlaceAsync();
        var isHeldBack = IsFlooded;
        Task running;
        try
        {
            if (isHeldBack)
            {
                await _fewPlaces.WaitAsync();
            }

            // SQLite answers on the caller's thread. Without this, the queue would form unseen in the thread pool.
            if (ThreadPool.PendingWorkItemCount > 0)
            {
                await Task.Yield();
            }

            running = next(context);
            await running.WaitAsync(Turn, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        finally
        {
            _places.Release();
            if (isHeldBack)
            {
                _fewPlaces.Release();
            }
        }

        await running;
    }

    public void Dispose()
    {
        _places.Dispose();
        _fewPlaces.Dispose();
    }

    /// <summary>A summons leads to its room through its entrance or <c>/api/me</c>, and the live connection.</summary>
    private static bool IsForGathering(PathString path) =>
        !path.StartsWithSegments("/api")
        || path == "/api/me"
        || path.StartsWithSegments("/api/gatherings")
        || path.StartsWithSegments("/api/breakouts")
        || path.StartsWithSegments("/api/hall");

    private Task RefuseAsync(HttpContext context)
    {
        meter.TurnedAway("overload");
        CountRefusals(1);
        return Answers.Write(context, CommonRefusals.Busy, retryAfter: LongWait);
    }

    // A count that is lost between two threads does no harm.
    private void CountRefusals(int more) =>
        Volatile.Write(ref _refusedBeyond, Math.Clamp(_refusedBeyond + more, -LongQueue, LongQueue));

    private async Task WaitForPlaceAsync()
    {
        var arrived = time.GetTimestamp();
        Interlocked.Increment(ref _waiting);
        await _places.WaitAsync();
        // Once it is behind, it stays so until the queue is gone.
        _isBehind = Interlocked.Decrement(ref _waiting) > 0 && (_isBehind || time.GetElapsedTime(arrived) >= LongWait);
    }
}
