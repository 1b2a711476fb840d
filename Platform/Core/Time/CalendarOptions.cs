namespace Platform.Core;

/// <summary>The days off and the weekends that are worked, for every deadline in the hub.</summary>
[Section("Calendar", Applies.AfterRestart)]
public sealed class CalendarOptions
{
    /// <summary>Public holidays, as yyyy-MM-dd. They add to those that the hub knows.</summary>
    public IList<DateOnly> Holidays { get; set; } = [];

    /// <summary>Saturdays and Sundays that are worked in exchange for a holiday.</summary>
    public IList<DateOnly> WorkedWeekends { get; set; } = [];
}

/// <summary>
/// The State Council's calendar for 2026 and 2027 (国务院办公厅关于部分节假日安排的通知). That of each year is published late in the year before.
/// </summary>
public static class OfficialCalendar
{
    private static readonly DateOnly[] Holidays =
    [
        .. Days(2026, 1, 1, 3),
        .. Days(2026, 2, 15, 23),
        .. Days(2026, 4, 4, 6),
        .. Days(2026, 5, 1, 5),
        .. Days(2026, 6, 19, 21),
        .. Days(2026, 9, 25, 27),
        .. Days(2026, 10, 1, 7),
        .. Days(2027, 1, 1, 3),
        .. Days(2027, 2, 5, 13),
        .. Days(2027, 4, 3, 5),
        .. Days(2027, 5, 1, 5),
        new(2027, 6, 9),
        new(2027, 9, 15),
        .. Days(2027, 10, 1, 7),
    ];

    private static readonly DateOnly[] Worked =
    [
        new(2026, 1, 4),
        new(2026, 2, 14),
        new(2026, 2, 28),
        new(2026, 5, 9),
        new(2026, 9, 20),
        new(2026, 10, 10),
        new(2027, 1, 31),
        new(2027, 2, 14),
        new(2027, 5, 8),
        new(2027, 9, 26),
        new(2027, 10, 9),
    ];

    /// <summary>The operator's days, on top of the official ones or, in later years, the statutory ones.</summary>
    public static WorkingDays With(HubCalendar calendar, DateOnly[] holidays, DateOnly[] worked)
    {
        int[] later = [.. Enumerable.Range(Holidays[^1].Year + 1, StatutoryHolidays.LastYear - Holidays[^1].Year)];
        DateOnly[] off = [.. holidays, .. Holidays, .. later.SelectMany(StatutoryHolidays.GetAll)];
        return new WorkingDays(calendar, off, worked.Concat(Worked.Except(holidays)))
        {
            ProvisionalYears = [.. later.Where(year => !IsEntered(year, holidays))],
        };
    }

    /// <summary>Every notice has days off in the weeks of 春节 and 国庆节. Other dates may be the company's own.</summary>
    private static bool IsEntered(int year, DateOnly[] holidays)
    {
        var festive = holidays.Where(day => day.Year == year && StatutoryHolidays.IsInFestivalWeek(day)).ToList();
        return festive.Exists(static day => day.Month == 10) && festive.Exists(static day => day.Month != 10);
    }

    private static IEnumerable<DateOnly> Days(int year, int month, int first, int last) =>
        Enumerable.Range(first, last - first + 1).Select(day => new DateOnly(year, month, day));
}
