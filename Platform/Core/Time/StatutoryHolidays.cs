using System.Globalization;

namespace Platform.Core;

/// <summary>
/// The 13 days off that 《全国年节及纪念日放假办法》 (2024) gives everybody. The bridges between them, and the weekends that are worked in
/// exchange, stand only in the State Council's notice for each year, and are not guessed.
/// </summary>
public static class StatutoryHolidays
{
    /// <summary>The formula for 清明 holds within this century.</summary>
    public const int LastYear = 2099;

    private static readonly ChineseLunisolarCalendar Moon = new();

    /// <summary>One that falls on a weekend, or on another, is made up for on the next working day (Art. 6).</summary>
    public static IEnumerable<DateOnly> GetAll(int year)
    {
        var (spring, nth) = (Lunar(year, 1, 1), year % 100);
        DateOnly[] days =
        [
            new(year, 1, 1),
            spring.AddDays(-1),
            spring,
            spring.AddDays(1),
            spring.AddDays(2),
            new(year, 4, (int)((nth * 0.2422) + 4.81) - (nth / 4)),
            new(year, 5, 1),
            new(year, 5, 2),
            Lunar(year, 5, 5),
            Lunar(year, 8, 15),
            new(year, 10, 1),
            new(year, 10, 2),
            new(year, 10, 3),
        ];
        var weekdays = new HashSet<DateOnly>();
        foreach (var first in days.Order())
        {
            var day = first;
            while (day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday || !weekdays.Add(day))
            {
                day = day.AddDays(1);
            }
        }

        return days.Union(weekdays).Order();
    }

    /// <summary>From 除夕 to 初七, and from 1 to 7 October. Which of these days are off is up to the year's notice.</summary>
    public static bool IsInFestivalWeek(DateOnly day) =>
        day is { Month: 10, Day: <= 7 } || day.DayNumber - Lunar(day.Year, 1, 1).DayNumber is >= -1 and <= 6;

    // .NET counts a leap month as a month of its own, which moves the numbers of those after it.
    private static DateOnly Lunar(int year, int month, int day) =>
        DateOnly.FromDateTime(
            Moon.ToDateTime(
                year,
                Moon.GetLeapMonth(year) is > 0 and var leap && leap <= month ? month + 1 : month,
                day,
                0,
                0,
                0,
                0
            )
        );
}
