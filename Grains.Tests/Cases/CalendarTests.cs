using Grains.Time;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Grains.Tests.Cases;

/// <summary>One calendar for every deadline of the hub.</summary>
public sealed class CalendarTests
{
    [Theory]
    [InlineData("Calendar")]
    [InlineData("Transfer")]
    public void Days_count_under_the_new_key_and_the_former_and_replace_the_official_ones_of_their_year_only(string section)
    {
        var next = Read(($"{section}:Holidays:0", "2027-01-01"), ($"{section}:WorkedWeekends:0", "2027-01-02"));
        var same = Read(($"{section}:Holidays:0", "2026-10-02"));

        Assert.Equal([false, true, false], new DateOnly[] { new(2027, 1, 1), new(2027, 1, 2), new(2026, 10, 1) }.Select(next.IsWorking));
        Assert.Equal([true, false], new DateOnly[] { new(2026, 10, 1), new(2026, 10, 2) }.Select(same.IsWorking));
    }

    [Fact]
    public void The_official_2026_has_248_working_days() =>
        Assert.Equal(248, Enumerable.Range(0, 365).Select(new DateOnly(2026, 1, 1).AddDays).Count(Read().IsWorking));

    private static WorkingDays Read(params (string Key, string Value)[] settings)
    {
        using var services = new ServiceCollection().AddHubGrains()
            .AddSingleton<IConfiguration>(new ConfigurationBuilder().AddInMemoryCollection(settings.ToDictionary(static it => it.Key, static string? (it) => it.Value)).Build())
            .BuildServiceProvider();
        return services.GetRequiredService<WorkingDays>();
    }
}
