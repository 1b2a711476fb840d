using System.Threading.RateLimiting;
using Microsoft.AspNetCore.RateLimiting;

namespace Platform.Http;

/// <summary>
/// Bounds all API requests of one session or, before sign-in, of one address, so that a broken or hostile client
/// cannot take the hub from the others. The live socket has limits of its own.
/// </summary>
public sealed class Throttle(WebSettings settings) : IMiddleware, IDisposable
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private const int SecondsInMinute = 60;

    private readonly PartitionedRateLimiter<string> _callers = PartitionedRateLimiter.Create<string, string>(caller =>
        RateLimitPartition.GetTokenBucketLimiter(caller, _ => new TokenBucketRateLimiterOptions
        {
            TokenLimit = settings.RequestsPerMinute,
            TokensPerPeriod = Math.Max(1, settings.RequestsPerMinute / SecondsInMinute),
            ReplenishmentPeriod = Second,
            QueueLimit = 0,
        })
    );

    public Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        if (
            !context.Request.Path.StartsWithSegments("/api")
            || context.GetEndpoint()?.Metadata.GetMetadata<DisableRateLimitingAttribute>() is not null
        )
        {
            return next(context);
        }

        return Allows(KeyOf(context))
            ? next(context)
            : Answers.Write(context, CommonRefusals.TooMany, retryAfter: Second);
    }

    /// <summary>Counts a request of this caller.</summary>
    public bool Allows(string caller)
    {
        using var lease = settings.RequestsPerMinute > 0 ? _callers.AttemptAcquire(caller) : null;
        return lease?.IsAcquired ?? true;
    }

    /// <summary>Whether <see cref="Allows"/> would refuse. Counts nothing.</summary>
    public bool IsSpent(string caller) =>
        settings.RequestsPerMinute > 0 && _callers.GetStatistics(caller) is { CurrentAvailablePermits: < 1 };

    public void Dispose() => _callers.Dispose();

    /// <summary>The key of one address: an IPv6 caller holds a /64, so only its upper half counts.</summary>
    public static string AddressOf(HttpContext context)
    {
        var address = context.Connection.RemoteIpAddress;
        if (address is null)
        {
            return "unknown";
        }

        return address.IsIPv4MappedToIPv6 || address.AddressFamily != System.Net.Sockets.AddressFamily.InterNetworkV6
            ? address.MapToIPv4().ToString()
            : Convert.ToHexString(address.GetAddressBytes().AsSpan(0, 8));
    }

    private static string KeyOf(HttpContext context) =>
        context.User.Identity?.IsAuthenticated == true ? context.User.Session() : AddressOf(context);
}
