using Modules.Meetings;
using Modules.Supervision;
using Platform.Core;

namespace Grains.Tests.Core;

public sealed class WholePeriodTests
{
    private static readonly DateOnly June = new(2026, 6, 1);

    [Fact]
    public void A_meeting_of_5_May_at_10_can_be_entered_until_the_end_of_12_May()
    {
        var held = new DateTimeOffset(2026, 5, 5, 10, 0, 0, TimeSpan.FromHours(8));
        var midnight = held.AddDays(7).AddHours(14);
        Assert.True(LateEntries.IsRecent(held.ToUnixTimeMilliseconds(), midnight.AddMilliseconds(-1)));
        Assert.False(LateEntries.IsRecent(held.ToUnixTimeMilliseconds(), midnight));
    }

    [Fact]
    public void A_lesson_that_becomes_monthly_from_1_June_is_owed_monthly_from_July()
    {
        var monthly = DutyPolicy.Default with
        {
            Since = June,
            Duties = [new(DutyIds.Lesson, "党课", "Lesson", Cycle.Month)],
        };
        var periods = new DutyVersions([DutyPolicy.Default, monthly])
            .Schedule(Period.From(Cycle.Year, June))
            .Where(static it => it.Rule.Id == DutyIds.Lesson)
            .Select(static it => it.Period)
            .OrderBy(static it => it.First);
        Assert.Equal("2026-Q1 2026-Q2 2026-07 2026-08 2026-09 2026-10 2026-11 2026-12", string.Join(' ', periods));
    }

    [Theory]
    [InlineData(DutyIds.Lesson, 6, 20)]
    [InlineData(DutyIds.Lesson, 7, 45)]
    [InlineData(DutyIds.ThemeDay, 6, 45)]
    public void A_new_shortest_length_waits_for_the_next_period_of_the_duty(string duty, int month, int minutes)
    {
        var versions = new DutyVersions([
            DutyPolicy.Default,
            DutyPolicy.Default with
            {
                Since = June,
                ShortestMinutes = 45,
            },
        ]);
        Assert.Equal(minutes, versions.ShortestMinutes(new DateOnly(2026, month, 15), _ => [duty]));
    }
}
