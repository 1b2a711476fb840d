using Modules.Dues;

namespace Grains.Tests.Dues;

public sealed class AlipayTests
{
    [Theory]
    [InlineData("isp.bill_not_exist", 11, false)]
    [InlineData("isp.bill_not_exist", 12, true)]
    [InlineData("NO_BILL_DATA", 11, true)]
    [InlineData("isp.unknown_error", 12, false)]
    public void A_statement_that_still_does_not_exist_after_a_day_means_no_trades(string code, int today, bool empty) =>
        Assert.Equal(
            empty,
            Alipay.HadNoTrades(
                code,
                new DateOnly(2026, 6, 10),
                new DateTimeOffset(2026, 6, today, 9, 0, 0, ProviderLink.China)
            )
        );
}
