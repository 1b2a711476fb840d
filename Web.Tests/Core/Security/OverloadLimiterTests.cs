using System.Security.Claims;
using System.Threading.Channels;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Platform.Http;

namespace Web.Tests.Core;

public sealed class OverloadLimiterTests
{
    [Fact]
    public async Task A_rush_waits_and_an_overload_is_refused_until_it_is_over_while_gatherings_pass()
    {
        var (clock, slow, begun) = (new FakeClock(), new TaskCompletionSource(), Channel.CreateUnbounded<bool>());
        using var meter = new LiveMeter();
        using var limiter = new OverloadLimiter(clock, meter, cores: 1);
        await using var services = new ServiceCollection().AddOptions().BuildServiceProvider();
        var rush = Enumerable
            .Range(0, 2 * OverloadLimiter.LongQueue)
            .Select(_ => AskAsync("/api/today", slow.Task))
            .ToList();
        await clock.Armed(OverloadLimiter.RunningPerCore);
        Assert.Equal(OverloadLimiter.RunningPerCore, begun.Reader.Count);

        // The first ones give their places up, and the next have waited too long.
        clock.Advance(OverloadLimiter.LongWait);
        await clock.Armed(OverloadLimiter.RunningPerCore);
        clock.Advance(OverloadLimiter.Turn);
        await begun.Reader.ReadAllAsync().Take(3 * OverloadLimiter.RunningPerCore).CountAsync();

        Assert.Equal(503, await AskAsync("/api/today", Task.CompletedTask));
        Assert.Equal(200, await AskAsync("/api/gatherings/g-1/log", Task.CompletedTask));
        Assert.Equal(503, await KnockAsync("/api/today", "a=b; hub-session=any"));
        Assert.Equal(200, await KnockAsync("/api/today", "a=b"));
        Assert.Equal(200, await KnockAsync("/api/sign-in", "hub-session=expired"));
        Assert.Equal(200, await KnockAsync("/api/gatherings/g-1/log", "hub-session=any"));
        slow.SetResult();
        Assert.All(await Task.WhenAll(rush), static status => Assert.Equal(200, status));
        Assert.Equal(200, await AskAsync("/api/today", Task.CompletedTask));
        Assert.Equal(200, await KnockAsync("/api/today", "hub-session=any"));

        async Task<int> KnockAsync(string path, string cookie)
        {
            var context = new DefaultHttpContext { RequestServices = services };
            (context.Request.Path, context.Request.Headers.Cookie) = (path, cookie);
            await limiter.ShedAsync(context, static _ => Task.CompletedTask);
            return context.Response.StatusCode;
        }

        async Task<int> AskAsync(string path, Task work)
        {
            var context = new DefaultHttpContext
            {
                RequestServices = services,
                Request = { Path = path },
                User = new ClaimsPrincipal(new ClaimsIdentity([new Claim(Caller.MemberClaim, "m-1")])),
            };
            await limiter.InvokeAsync(context, _ =>
            {
                begun.Writer.TryWrite(true);
                return work;
            });
            return context.Response.StatusCode;
        }
    }
}
