using Platform.Storage.Queries;

namespace Grains.Tests.Core;

public sealed class CompanyTests
{
    [Fact]
    public void A_lone_caller_soon_stops_waiting_and_a_crowd_is_noticed_at_the_next_try()
    {
        var (clock, wait) = (new FakeClock(), TimeSpan.FromMilliseconds(50));
        var company = new Company(wait, clock);
        for (var i = 0; i < Company.MaxVain; i++)
        {
            Assert.True(company.IsLikely);
            company.Found(1);
        }

        Assert.False(company.IsLikely);
        Assert.False(IsLikelyAfterTry(callers: 1));
        Assert.True(IsLikelyAfterTry(callers: 2));

        bool IsLikelyAfterTry(int callers)
        {
            clock.Advance(wait * Company.WaitsSkipped);
            Assert.True(company.IsLikely);
            company.Found(callers);
            return company.IsLikely;
        }
    }
}
