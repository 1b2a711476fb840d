using Grains.Time;

namespace Testing;

/// <summary>
/// The official days that the hub knows, and plain weeks in later years. Suites count days from wherever an earlier test left the
/// clock, and could not say what they expect with holidays that follow the moon.
/// </summary>
public static class KnownCalendar
{
    // A Monday that is worked changes nothing, but enters its year.
    public static WorkingDays Days { get; } = OfficialCalendar.With(
        new HubCalendar(), [],
        [.. OfficialCalendar.With(new HubCalendar(), [], []).ProvisionalYears.Select(static year => System.Globalization.ISOWeek.ToDateOnly(year, 10, DayOfWeek.Monday))]);
}
