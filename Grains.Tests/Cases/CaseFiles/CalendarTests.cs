using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Modules;
using Modules.Meetings;
using Platform.Core;

namespace Grains.Tests.Cases;

/// <summary>One calendar for every deadline of the hub.</summary>
public sealed class CalendarTests
{
    [Fact]
    public void Entered_days_add_to_those_that_the_hub_knows()
    {
        var next = Read(("Calendar:Holidays:0", "2028-01-07"), ("Calendar:WorkedWeekends:0", "2028-01-08"));
        var same = Read(("Calendar:Holidays:0", "2026-10-08"));

        Assert.Equal(
            [false, true, false],
            new DateOnly[] { new(2028, 1, 7), new(2028, 1, 8), new(2026, 10, 1) }.Select(next.IsWorking)
        );
        Assert.Equal(
            [false, false, true],
            new DateOnly[] { new(2026, 10, 1), new(2026, 10, 8), new(2026, 10, 10) }.Select(same.IsWorking)
        );
        Assert.False(next.IsWorking(new DateOnly(2028, 10, 2)));
    }

    [Fact]
    public void The_official_2026_has_248_working_days() =>
        Assert.Equal(248, Enumerable.Range(0, 365).Select(new DateOnly(2026, 1, 1).AddDays).Count(Read().IsWorking));

    [Fact]
    public void The_official_2027_is_built_in()
    {
        var days = Read();
        var unusual = Enumerable
            .Range(0, 365)
            .Select(new DateOnly(2027, 1, 1).AddDays)
            .Where(day => days.IsWorking(day) == (day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday))
            .ToLookup(days.IsWorking, static day => $"{day:MM-dd}");

        Assert.Equal(
            "01-01 02-05 02-08 02-09 02-10 02-11 02-12 04-05 05-03 05-04 05-05 06-09 09-15 10-01 10-04 10-05 10-06 10-07",
            string.Join(' ', unusual[false])
        );
        Assert.Equal("01-31 02-14 05-08 09-26 10-09", string.Join(' ', unusual[true]));
        Assert.Equal(2028, days.ProvisionalYears[0]);
    }

    [Theory]
    [InlineData("2028-01-01", true)]
    [InlineData("2028-01-31", true)]
    [InlineData("2028-10-06", true)]
    [InlineData("2028-01-31 2029-10-05", true)]
    [InlineData("2028-01-31 2028-10-06", false)]
    public async Task A_year_is_warned_of_and_its_festival_weeks_avoided_until_both_are_entered(
        string entered,
        bool isOpen
    )
    {
        var days = Read([.. entered.Split(' ').Select(static (day, nth) => ($"Calendar:Holidays:{nth}", day))]);

        var troubles = await new CalendarWatch(days).Troubles(new(2028, 6, 1, 0, 0, 0, TimeSpan.Zero), default);

        Assert.Equal((isOpen, isOpen), (troubles.Any(), days.MayBeHoliday(new DateOnly(2028, 2, 1))));
    }

    [Theory]
    // 春节 is on Tuesday 13 February, and 中秋 on Saturday 22 September.
    [InlineData(2029, "01-01 02-12 02-13 02-14 02-15 04-04 05-01 05-02 06-16 06-18 09-22 09-24 10-01 10-02 10-03")]
    // A leap month follows the fifth, and 中秋 falls on 3 October.
    [InlineData(
        2028,
        "01-01 01-03 01-25 01-26 01-27 01-28 04-04 05-01 05-02 05-28 05-29 10-01 10-02 10-03 10-04 10-05"
    )]
    public void A_year_that_nobody_has_entered_has_its_statutory_days(int year, string days) =>
        Assert.Equal(
            days,
            string.Join(
                ' ',
                Enumerable
                    .Range(0, 365)
                    .Select(new DateOnly(year, 1, 1).AddDays)
                    .Where(Read().IsHoliday)
                    .Select(static day => $"{day:MM-dd}")
            )
        );

    [Fact]
    public async Task Operators_read_from_December_on_that_the_next_year_is_not_entered()
    {
        var december = new DateTimeOffset(2027, 12, 1, 0, 0, 0, TimeSpan.FromHours(8));
        Assert.Empty(await new CalendarWatch(Read()).Troubles(december.AddSeconds(-1), default));
        Assert.True(Assert.Single(await new CalendarWatch(Read()).Troubles(december, default)).Rings);
        Assert.Contains(
            "2028",
            Assert.Single(await new CalendarWatch(Read()).Troubles(december, default)).Zh,
            StringComparison.Ordinal
        );
    }

    private static WorkingDays Read(params (string Key, string Value)[] settings)
    {
        using var services = new ServiceCollection()
            .AddHubGrains()
            .AddSingleton<IConfiguration>(
                new ConfigurationBuilder()
                    .AddInMemoryCollection(settings.ToDictionary(static it => it.Key, static string? (it) => it.Value))
                    .Build()
            )
            .BuildServiceProvider();
        return services.GetRequiredService<WorkingDays>();
    }
}
