using Modules.Meetings;

namespace Modules.Supervision;

/// <summary>
/// 按上次安排: the same weekday of the month and the same hour, on a day that is still to come in the period.
/// </summary>
internal static class AsBefore
{
    private const int Week = 7;

    /// <summary>Where the usual day has passed, members get this much notice if the period allows it.</summary>
    private const int NoticeDays = 2;
    private static readonly TimeOnly Usual = new(16, 0);

    /// <summary>Null where that hour doesn't come again in the period.</summary>
    public static DateTimeOffset? Propose(DateTimeOffset? last, Period period, DateTimeOffset now, WorkingDays days)
    {
        var (calendar, today) = (days.Calendar, days.Calendar.DateOf(now));
        var local = last?.ToOffset(calendar.Offset);
        var hour = local is { } then ? new TimeOnly(then.Hour, then.Minute) : Usual;
        DateOnly[] left =
        [
            .. Enumerable
                .Range(0, period.Last.DayNumber - today.DayNumber + 1)
                .Select(today.AddDays)
                .Where(day => calendar.At(day, hour) > now),
        ];
        DateOnly[] working = [.. left.Where(days.IsWorking)];
        var usual = last is null
            ? default
            : period
                .Parts(Cycle.Month)
                .Select(month => SameWeekday(calendar.DateOf(last.Value), month))
                .FirstOrDefault(left.Contains);
        var from = usual == default ? today.AddDays(NoticeDays) : usual;
        var day =
            usual != default && !days.IsHoliday(usual)
                ? usual
                : working.Where(it => it >= from).Concat(working.Reverse()).Concat(left.Reverse()).FirstOrDefault();
        return day == default ? null : calendar.At(day, hour);
    }

    private static DateOnly SameWeekday(DateOnly last, Period month) =>
        new WeekdayRule(
            ((last.Day - 1) / Week) + 1,
            last.DayOfWeek == DayOfWeek.Sunday ? Week : (int)last.DayOfWeek
        ).In(month);
}
