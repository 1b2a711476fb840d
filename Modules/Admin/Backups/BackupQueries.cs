namespace Modules.Admin;

/// <summary>A backup that <c>hub backup</c> or the daily run has written.</summary>
/// <param name="At">The moment whose state it holds.</param>
/// <param name="File">Its name, without the folder.</param>
/// <param name="Folder">Where a daily backup lies, which was read back there; absent for the others.</param>
/// <param name="MediaMissing">Of a daily backup: media of which no whole copy was found.</param>
[method: ExplicitConstructor]
public sealed record BackupLine(
    DateTimeOffset At,
    string File,
    long Bytes,
    long Seconds,
    string AuditHead,
    string? Folder,
    long? MediaMissing
);

/// <summary>Which backups were made, and whether an operator has to act.</summary>
public sealed class BackupQueries(HubDatabase database, RestoreHold hold) : IFeature, IWatch
{
    internal const string Page = "/admin/backups";

    /// <summary>Operators are warned when the last backup is older.</summary>
    public static readonly TimeSpan Stale = TimeSpan.FromHours(48);

    /// <summary>The moment that the newest backup holds; null if there is none.</summary>
    public Task<DateTimeOffset?> Last(CancellationToken cancellation = default) =>
        database.First<DateTimeOffset?>($"select at from backup order by number desc, at desc limit 1", cancellation);

    public Task<IReadOnlyList<BackupLine>> Latest(int count, CancellationToken cancellation = default) =>
        database.Query<BackupLine>(
            $"""
            select b.at, b.file, b.bytes, b.seconds, b.audit_head, f.folder, f.media_missing
            from backup b left join daily_backup_file f on f.at = b.at order by b.number desc, b.at desc limit {count}
            """,
            cancellation
        );

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation)
    {
        var troubles = new List<Trouble>();
        if (await hold.IsOn())
        {
            troubles.Add(
                new Trouble(
                    "restored",
                    "这套系统是从备份恢复的，消息和支付都已停发。如果它是正式系统，请确认。",
                    "This hub was restored from a backup, and sends no messages or payments. If it is the real system, confirm that.",
                    Page,
                    Rings: false
                )
            );
        }

        if (await Last(cancellation) is not { } last)
        {
            var installed = await database.First<DateTimeOffset>(
                $"select applied_at from schema_version where version = 1",
                cancellation
            );
            troubles.Add(
                new Trouble(
                    "backup",
                    "还没有备份。请确认每日备份已开启，或每天运行 hub backup。",
                    "There is no backup yet. See that daily backups are on, or run hub backup every day.",
                    Page,
                    Rings: now - installed > Stale
                )
            );
        }
        else if (now - last > Stale)
        {
            troubles.Add(
                new Trouble(
                    "backup",
                    "最近一次备份已超过 48 小时。请检查每日备份，或每天运行的 hub backup。",
                    "The last backup is over 48 hours old. Check the daily backups, or your own run of hub backup.",
                    Page
                )
            );
        }

        return troubles;
    }
}
