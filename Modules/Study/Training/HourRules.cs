namespace Modules.Study;

/// <summary>Where 学时 come from. The names are stored; never rename one.</summary>
public enum HourKind
{
    /// <summary>党课</summary>
    Lesson,

    /// <summary>主题党日</summary>
    ThemeDay,

    /// <summary>集中学习</summary>
    GroupStudy,
    Class,
    Course,
}

/// <summary>Why a session gave fewer hours than its length.</summary>
public enum HourLimit
{
    Attendance,
    Overlap,
    SessionCap,
    DayCap,
}

/// <summary>A session that has ended, and how long one member attended it.</summary>
internal sealed record AttendedSession(
    HourKind Kind,
    string Id,
    string Title,
    DateTimeOffset Start,
    DateTimeOffset End,
    TimeSpan Attended
);

/// <summary>One event behind a member's hours.</summary>
/// <param name="Id">The gathering, class or course.</param>
public sealed record HourEvent(
    HourKind Kind,
    string Id,
    string Title,
    DateTimeOffset At,
    double Hours,
    HourLimit? Limit
);

/// <summary>How sessions become 学时. All results are multiples of 0.5, which a double holds exactly.</summary>
internal static class HourRules
{
    public const int MemberTarget = 32;
    internal const double YearCap = 366 * DayCap;
    private const int OfficerDays = 183;
    private const int AttendancePercent = 60;
    private const double SessionCap = 4;
    private const double DayCap = 8;

    /// <summary>Credits one member's sessions in order of time. A session belongs to the day it starts on.</summary>
    public static IEnumerable<HourEvent> Credit(IEnumerable<AttendedSession> sessions, HubCalendar calendar)
    {
        var creditedUntil = DateTimeOffset.MinValue;
        var days = new Dictionary<DateOnly, double>();
        foreach (
            var session in sessions
                .OrderBy(static it => it.Start)
                .ThenByDescending(static it => it.End)
                .ThenBy(static it => it.Id, StringComparer.Ordinal)
        )
        {
            var length = session.End - session.Start;
            if (session.Attended.Ticks * 100 < length.Ticks * AttendancePercent)
            {
                yield return new HourEvent(
                    session.Kind,
                    session.Id,
                    session.Title,
                    session.Start,
                    0,
                    HourLimit.Attendance
                );
                continue;
            }

            var (day, from) = (
                calendar.DateOf(session.Start),
                creditedUntil > session.Start ? creditedUntil : session.Start
            );
            var uncredited = HoursIn(session.End - from);
            var capped = Math.Min(uncredited, SessionCap);
            var hours = Math.Min(capped, DayCap - days.GetValueOrDefault(day));
            HourLimit? limit =
                hours < capped ? HourLimit.DayCap
                : capped < uncredited ? HourLimit.SessionCap
                : uncredited < HoursIn(length) ? HourLimit.Overlap
                : null;
            days[day] = days.GetValueOrDefault(day) + hours;
            // Minutes lost to rounding stay available to an overlapping session, so nobody is rounded down twice.
            creditedUntil = from.AddHours(hours);
            yield return new HourEvent(session.Kind, session.Id, session.Title, session.Start, hours, limit);
        }
    }

    /// <summary>
    /// Whether committee posts cover enough of the year for the higher target. A day with two posts counts once.
    /// </summary>
    public static bool HasOfficerTarget(int year, IReadOnlyCollection<(DateOnly First, DateOnly Last)> posts) =>
        Enumerable
            .Range(0, new DateOnly(year, 12, 31).DayOfYear)
            .Select(new DateOnly(year, 1, 1).AddDays)
            .Count(day => posts.Any(post => post.First <= day && day <= post.Last)) >= OfficerDays;

    public static bool IsWholeOrHalf(double hours) => double.IsInteger(hours * 2);

    // To the nearest minute first: a one-hour lesson that opened two seconds late is still an hour.
    private static double HoursIn(TimeSpan time) => Math.Max(0, Math.Floor(Math.Round(time.TotalMinutes) / 30) / 2);
}
