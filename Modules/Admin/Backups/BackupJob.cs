namespace Modules.Admin;

/// <summary>Asks every minute whether the daily backup is due. It counts as failing until a failed backup is made up.</summary>
internal sealed class BackupJob(DailyBackups backups) : IFeature, IJob
{
    public JobInfo Info { get; } =
        new("daily-backup", "检查并执行每日备份", "Make the daily backup when it is due")
        {
            Every = TimeSpan.FromMinutes(1),
            StartsAfter = TimeSpan.FromMinutes(1),
            IsHeavy = true,
            SendsOut = true,
        };

    public async ValueTask<bool> IsEnabled() => (await backups.Read()).State != DailyState.Off;

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        await backups.RunIfDue(cancellation);
        if (await backups.Read(cancellation) is { Failure: not null })
        {
            JobTurn.FailWithOwnAlarm();
        }
    }
}
