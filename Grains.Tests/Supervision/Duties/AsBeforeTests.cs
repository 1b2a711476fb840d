using Modules.Supervision;
using Platform.Core;

namespace Grains.Tests.Supervision;

public sealed class AsBeforeTests
{
    [Theory]
    [InlineData("2026-11-20 16:00", "2026-12-01 08:30", "2026-12", "", "2026-12-18 16:00")]
    // A holiday gives way to the next working day, but never beyond the period.
    [InlineData("2026-11-20 16:00", "2026-12-01 08:30", "2026-12", "2026-12-18", "2026-12-21 16:00")]
    [InlineData("2026-10-29 16:00", "2026-12-01 08:30", "2026-12", "2026-12-31", "2026-12-30 16:00")]
    // November has no fifth Friday, and a branch that meets on Saturdays goes on doing so.
    [InlineData("2026-10-30 09:30", "2026-11-01 08:30", "2026-11", "", "2026-11-27 09:30")]
    [InlineData("2026-11-14 10:00", "2026-12-01 08:30", "2026-12", "", "2026-12-12 10:00")]
    // The usual day has passed.
    [InlineData("2026-11-20 16:00", "2026-12-21 08:30", "2026-12", "", "2026-12-23 16:00")]
    [InlineData("2026-08-21 16:00", "2026-10-20 08:30", "2026-Q4", "", "2026-11-20 16:00")]
    [InlineData("2026-11-20 16:00", "2026-12-31 17:00", "2026-12", "", null)]
    public void After_Friday_20_November_it_proposes_Friday_18_December_and_never_a_holiday_or_the_next_period(
        string last,
        string now,
        string period,
        string holiday,
        string? proposed
    ) =>
        Assert.Equal(
            proposed is null ? null : YearFixture.Moment(proposed),
            AsBefore.Propose(
                YearFixture.Moment(last),
                Period.Parse(period)!.Value,
                YearFixture.Moment(now),
                new WorkingDays(new HubCalendar(), holiday.Length > 0 ? [DateOnly.ParseExact(holiday, "O")] : [], [])
            )
        );
}
