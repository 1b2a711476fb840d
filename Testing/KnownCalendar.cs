using Platform.Core;

namespace Testing;

/// <summary>
/// The official days of 2026, and plain weeks in later years. Suites count days from wherever an earlier test left the
/// clock, and could not say what they expect with holidays that follow the moon.
/// </summary>
public static class KnownCalendar
{
    public static WorkingDays Days { get; } = With();

    /// <summary>As after an operator has entered these holidays.</summary>
    public static WorkingDays With(params DateOnly[] holidays)
    {
        var official = OfficialCalendar.With(new HubCalendar(), holidays, []);
        DateOnly[] known = [.. Enumerable.Range(0, 365).Select(new DateOnly(2026, 1, 1).AddDays)];
        return new WorkingDays(
            official.Calendar,
            [.. holidays, .. known.Where(official.IsHoliday)],
            known.Where(official.IsWorking)
        );
    }
}
