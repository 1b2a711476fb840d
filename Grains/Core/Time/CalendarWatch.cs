namespace Grains.Core;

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
                    $"还没有填写 {year} 年的放假安排，时限暂时只按法定节假日计算，不含调休。请按国务院的通知在「设置 → 节假日」里填写。",
                    $"Nobody has entered the holidays of {year}, so deadlines count the statutory days only, without bridges or worked weekends. Enter the State Council's notice under Settings → Holidays.",
                    "/admin/settings"
                ))
        );
    }
}
