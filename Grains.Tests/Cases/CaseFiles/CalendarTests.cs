using Grains.Core;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Grains.Tests.Cases;

/// <summary>One calendar for every deadline of the hub.</summary>
public sealed class CalendarTests
{
    [Theory]
    [InlineData("Calendar")]
    [InlineData("Transfer")]
    public void Days_count_under_the_new_key_and_the_former_and_add_to_those_that_the_hub_knows(string section)
    {
        var next = Read(($"{section}:Holidays:0", "2027-01-01"), ($"{section}:WorkedWeekends:0", "2027-01-02"));
        var same = Read(($"{section}:Holidays:0", "2026-10-08"));

        Assert.Equal(
            [false, true, false],
            new DateOnly[] { new(2027, 1, 1), new(2027, 1, 2), new(2026, 10, 1) }.Select(next.IsWorking)
        );
        Assert.Equal(
            [false, false, true],
            new DateOnly[] { new(2026, 10, 1), new(2026, 10, 8), new(2026, 10, 10) }.Select(same.IsWorking)
        );
        Assert.False(next.IsWorking(new DateOnly(2027, 10, 1)));
    }

    [Fact]
    public void The_official_2026_has_248_working_days() =>
        Assert.Equal(248, Enumerable.Range(0, 365).Select(new DateOnly(2026, 1, 1).AddDays).Count(Read().IsWorking));

    [Theory]
    [InlineData(
        2027,
        "01-01 02-05 02-06 02-07 02-08 02-09 02-10 04-05 05-01 05-02 05-03 05-04 06-09 09-15 10-01 10-02 10-03 10-04 10-05"
    )]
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
        var december = new DateTimeOffset(2026, 12, 1, 0, 0, 0, TimeSpan.FromHours(8));
        Assert.Empty(await new CalendarWatch(Read()).Troubles(december.AddSeconds(-1), default));
        Assert.True(Assert.Single(await new CalendarWatch(Read()).Troubles(december, default)).Rings);
        Assert.Contains(
            "2027",
            Assert.Single(await new CalendarWatch(Read()).Troubles(december, default)).Zh,
            StringComparison.Ordinal
        );
        Assert.Empty(
            await new CalendarWatch(Read(("Calendar:Holidays:0", "2027-01-01"))).Troubles(
                december.AddMonths(6),
                default
            )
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
