using System.Globalization;

namespace Platform.Core;

/// <summary>
/// The hub's calendar: days, caps and months are counted in it. Default UTC+8, which is China's time all year.
/// </summary>
public sealed class HubCalendar
{
    /// <summary>For pure rules and records, to which no service is handed.</summary>
    public static HubCalendar Usual { get; } = new();

    /// <summary>
    /// Offset of local time from UTC. China has known no summer time since 1991, so a fixed offset is exact.
    /// </summary>
    public TimeSpan Offset { get; init; } = TimeSpan.FromHours(8);

    public DateOnly DateOf(DateTimeOffset instant) => DateOnly.FromDateTime(instant.ToOffset(Offset).DateTime);

    /// <summary>
    /// The last moment that is within so many whole days. The day of <paramref name="from"/> does not count.
    /// </summary>
    public DateTimeOffset LastMoment(DateTimeOffset from, int days) =>
        At(DateOf(from).AddDays(days), TimeOnly.MaxValue).WholeMilliseconds();

    /// <summary>The first moment that is no more than so many whole days ago.</summary>
    public DateTimeOffset FirstMoment(DateTimeOffset now, int daysAgo) =>
        At(DateOf(now).AddDays(-daysAgo), TimeOnly.MinValue);

    /// <summary>As a clock on the wall shows it, such as 19:32:07.</summary>
    public string TimeOf(DateTimeOffset instant) =>
        instant.ToOffset(Offset).ToString("HH:mm:ss", CultureInfo.InvariantCulture);

    /// <summary>The moment at which it is this day and time.</summary>
    public DateTimeOffset At(DateOnly day, TimeOnly time) =>
        new DateTimeOffset(day.ToDateTime(time), Offset).ToUniversalTime();
}

/// <summary>
/// The server's clock, in whole milliseconds: what is compared in memory equals what is read back from the database.
/// </summary>
public static class ClockExtensions
{
    public static DateTimeOffset Now(this TimeProvider clock) => clock.GetUtcNow().WholeMilliseconds();

    public static DateTimeOffset WholeMilliseconds(this DateTimeOffset instant) =>
        DateTimeOffset.FromUnixTimeMilliseconds(instant.ToUnixTimeMilliseconds());
}
