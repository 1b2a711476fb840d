using System.Threading.RateLimiting;

namespace Modules.Dues;

/// <summary>Providers report payments here. They have no session: their signature says who they are.</summary>
[Tags("Dues")]
internal sealed class CallbackRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) =>
        api.MapLazyPost("/payments/{id}", Take)
            .AllowAnonymous()
            .DisableRateLimiting()
            .Produces(StatusCodes.Status204NoContent);

    private static async Task<IResult> Take(string id, HttpContext context, Orders orders, CallbackThrottle throttle)
    {
        var address = Throttle.AddressOf(context);
        if (!throttle.Allows(address))
        {
            return Answers.Refused(CommonRefusals.TooMany);
        }

        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body, context.RequestAborted);
        var (refusal, channel) = await orders.TakeCallback(
            id,
            new ProviderMessage(StatusCodes.Status200OK, name => context.Request.Headers[name], body.ToArray())
        );
        if (refusal == DuesRefusals.Callback)
        {
            throttle.Count(address);
        }

        // The body cannot be read twice, so it is the provider that tries again.
        return refusal is not null
                ? Answers.Refused(refusal == CommonRefusals.Overtaken ? CommonRefusals.Busy : refusal)
            : channel == PayChannel.Alipay ? Results.Text("success")
            : Results.NoContent();
    }
}

/// <summary>
/// Only refused callbacks count against an address, so a provider can report any number of real payments.
/// </summary>
internal sealed class CallbackThrottle : IWebFeature, IDisposable
{
    private readonly PartitionedRateLimiter<string> _refused = PartitionedRateLimiter.Create<string, string>(
        static address =>
            RateLimitPartition.GetTokenBucketLimiter(address, static _ => new TokenBucketRateLimiterOptions
            {
                TokenLimit = 30,
                TokensPerPeriod = 1,
                ReplenishmentPeriod = TimeSpan.FromSeconds(1),
            })
    );

    public bool Allows(string address) => _refused.GetStatistics(address)!.CurrentAvailablePermits > 0;

    public void Count(string address) => _refused.AttemptAcquire(address).Dispose();

    public void Dispose() => _refused.Dispose();
}
