using System.Text.Json.Serialization;

namespace Modules.Meetings;

/// <summary>A day of each month, such as its second Friday.</summary>
/// <param name="Week">1 to 4, or 5 for the last.</param>
/// <param name="Weekday">1 for Monday to 7 for Sunday.</param>
public sealed record WeekdayRule(int Week, int Weekday)
{
    private const int DaysInWeek = 7;

    [JsonIgnore]
    public bool IsValid => this is { Week: >= 1 and <= 5, Weekday: >= 1 and <= DaysInWeek };

    public DateOnly In(Period month)
    {
        var first = month.First.AddDays((Weekday - (int)month.First.DayOfWeek + DaysInWeek) % DaysInWeek);
        var day = first.AddDays((Week - 1) * DaysInWeek);
        return day > month.Last ? day.AddDays(-DaysInWeek) : day;
    }
}

/// <summary>Keeps planned meetings off holidays.</summary>
public static class MeetingDays
{
    /// <summary>Until a year's holidays are entered, the whole weeks of 春节 and 国庆节 are avoided.</summary>
    public static bool MayBeHoliday(this WorkingDays days, DateOnly day) =>
        days.IsHoliday(day) || (days.ProvisionalYears.Contains(day.Year) && StatutoryHolidays.IsInFestivalWeek(day));

    /// <summary>The first working day from the wanted one on, or else the last before it. Null if the range has none.</summary>
    public static DateOnly? WorkingDayNear(this WorkingDays days, DateOnly wanted, DateOnly first, DateOnly last)
    {
        var working = Enumerable
            .Range(0, Math.Max(0, last.DayNumber - first.DayNumber + 1))
            .Select(first.AddDays)
            .Where(day => days.IsWorking(day) && !days.MayBeHoliday(day))
            .ToList();
        return working.Count == 0 ? null : working.FirstOrDefault(day => day >= wanted, working[^1]);
    }
}
