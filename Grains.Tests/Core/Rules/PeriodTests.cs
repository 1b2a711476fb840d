using Platform.Core;

namespace Grains.Tests.Core;

public sealed class PeriodTests
{
    [Theory]
    [InlineData(Cycle.Month, "2026-11", "2026-11-30")]
    [InlineData(Cycle.Quarter, "2026-Q4", "2026-12-31")]
    [InlineData(Cycle.HalfYear, "2026-H2", "2026-12-31")]
    [InlineData(Cycle.Year, "2026", "2026-12-31")]
    public void A_day_lies_in_one_period_of_each_cycle(Cycle cycle, string id, string last)
    {
        var period = Period.From(cycle, new DateOnly(2026, 11, 20));

        Assert.Equal((id, last), (period.Id, $"{period.Last:yyyy-MM-dd}"));
        Assert.Equal(period, Period.Parse(id));
    }

    [Theory]
    [InlineData("2026-13")]
    [InlineData("2026-Q5")]
    [InlineData("9999")]
    [InlineData("2026\n")]
    [InlineData(null)]
    public void Other_texts_are_no_period(string? id) => Assert.Null(Period.Parse(id));

    [Fact]
    public void A_year_belongs_to_the_half_in_which_it_ends()
    {
        var first = Period.Parse("2026-H1")!.Value;

        Assert.Empty(first.Parts(Cycle.Year));
        Assert.Equal(["2026"], first.Next.Parts(Cycle.Year).Select(static it => it.Id));
        Assert.Equal(["2026-Q1", "2026-Q2"], first.Parts(Cycle.Quarter).Select(static it => it.Id));
    }
}
