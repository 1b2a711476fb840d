using Platform.Storage.Queries;

namespace Grains.Tests.Core;

public sealed class BatchingTests
{
    [Fact]
    public void A_lone_caller_soon_stops_waiting_and_a_crowd_is_noticed_at_the_next_try()
    {
        var (clock, wait) = (new FakeClock(), TimeSpan.FromMilliseconds(50));
        var batching = new Batching(wait, clock);
        for (var i = 0; i < Batching.MaxVain; i++)
        {
            Assert.True(batching.IsLikely);
            batching.Found(1);
        }

        Assert.False(batching.IsLikely);
        Assert.False(IsLikelyAfterTry(callers: 1));
        Assert.True(IsLikelyAfterTry(callers: 2));

        bool IsLikelyAfterTry(int callers)
        {
            clock.Advance(wait * Batching.WaitsSkipped);
            Assert.True(batching.IsLikely);
            batching.Found(callers);
            return batching.IsLikely;
        }
    }
}
