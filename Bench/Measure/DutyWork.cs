using Platform.Storage;

namespace Bench;

/// <summary>The background work on branches' duties, which would disturb a measurement.</summary>
internal static class DutyWork
{
    public static async Task SettledAsync(HubDatabase database, CancellationToken cancellation)
    {
        while (
            await database.First<long>(
                $"select (select count(*) from duty_run where seq < 0) + (select count(*) from duty_book where due_at = 0)",
                cancellation
            ) > 0
        )
        {
            await Task.Delay(TimeSpan.FromSeconds(1), cancellation);
        }
    }
}
