namespace Platform.Core;

/// <summary>
/// Tells operators of a year whose holidays nobody has entered. The State Council's notice is out by the December
/// before.
/// </summary>
public sealed class CalendarWatch(WorkingDays days) : IFeature, IWatch
{
    public Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation)
    {
        var today = days.Calendar.DateOf(now);
        return Task.FromResult(
            days.ProvisionalYears.Where(year => year == today.Year || year == today.AddMonths(1).Year)
                .Select(static year => new Trouble(
                    $"calendar {year}",
                    $"{year} 年的放假安排还没有填全，时限暂时只按法定节假日和已填的日期计算。请按国务院的通知在「设置 → 节假日」里填写，春节和国庆节都要填。",
                    $"The holidays of {year} are not complete, so deadlines count only the statutory days and those entered. Enter the State Council's notice, with Spring Festival and National Day, under Settings → Holidays.",
                    "/admin/settings"
                ))
        );
    }
}
