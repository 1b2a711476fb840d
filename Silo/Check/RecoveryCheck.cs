using System.Data.Common;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Silo.Commands;
using Silo.Hosting;

namespace Silo.Check;

/// <summary>Whether the media are whole, and what a dead disk would cost. It changes nothing.</summary>
internal static class RecoveryCheck
{
    /// <summary>More would make the check take minutes. The daily backup reads everything.</summary>
    private const long MaxMediaBytes = 4L << 30;

    public static async Task<List<Finding>> RunAsync(
        RunSettings settings,
        BackupOptions options,
        OffsiteOptions offsite,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        List<Finding> findings = offsite.Folder.Length > 0 ? [OffsiteFolder(offsite.Place)] : [];
        var storage = DataOptions.Storage(settings.Data, settings.Database);
        try
        {
            await using var database = HubDatabase.MayExist(storage) ? HubDatabase.Connect(storage) : null;
            if (database is not null && await database.HasTableAsync("backup_copy", cancellation))
            {
                findings.Add(await MediaAsync(database, clock, cancellation));
                var view = await new DisasterRecovery(database, Options.Create(options)).Read(
                    clock.Now(),
                    cancellation
                );
                using var place = new Offsite(Options.Create(offsite), clock);
                var doubt = await DoubtAsync(
                    new OffsiteWatch(database, place, new BackupKeys(database, Options.Create(options))),
                    offsite.Place,
                    cancellation
                );
                findings.AddRange(settings.Demo ? [] : GetAll(view, doubt));
                if (await DisputeAsync(database, options, place, cancellation) is { } dispute)
                {
                    findings.Add(
                        Finding.Fail(
                            new("备份", "backups"),
                            new("可能有两套系统在写同一处备份", "two copies of the hub may be writing to one place"),
                            new(dispute.Zh, dispute.En)
                        )
                    );
                }
            }
        }
        catch (Exception fault) when (fault is DbException or TimeoutException or DatabaseUnavailableException)
        {
            // The database has a finding of its own.
        }

        return findings;
    }

    /// <summary>Goes by the last backup, and looks into the off-site place too.</summary>
    private static async Task<BackupCause?> DisputeAsync(
        HubDatabase database,
        BackupOptions options,
        Offsite offsite,
        CancellationToken cancellation
    )
    {
        if (options.Daily == false || !await database.HasTableAsync("backup_place", cancellation))
        {
            return null;
        }

        var own = new OwnBackups(database, Options.Create(options), Options.Create(offsite.Settings));
        var known = (await own.Disputes(cancellation)).FirstOrDefault();
        var hub = await database.First<string>($"select hub from daily_backup", cancellation);
        if (
            known is not null
            || hub is null
            || !offsite.Settings.IsOn
            || await new BackupKeys(database, Options.Create(options)).Active(cancellation) is not { Key: var key }
        )
        {
            return known;
        }

        try
        {
            var found = await offsite.Open(key, new Spool(database.Folder)).FindAsync(hub, cancellation);
            return await own.Dispute(offsite.Settings.Place, found, cancellation);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or BackupRefusedException)
        {
            // A place that cannot be read has a finding of its own.
            return null;
        }
    }

    /// <summary>Null where nothing speaks against the off-site backup that the hub counts on.</summary>
    private static async Task<Bilingual?> DoubtAsync(OffsiteWatch watch, string place, CancellationToken cancellation)
    {
        try
        {
            return await watch.IsGone(cancellation)
                ? new($"最新的异地备份已不在 {place}", $"the newest off-site backup is gone from {place}")
                : null;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or BackupRefusedException)
        {
            return new($"无法查看 {place} 中的异地备份", $"the off-site backups in {place} cannot be listed");
        }
    }

    private static IEnumerable<Finding> GetAll(DisasterRecoveryView view, Bilingual? doubt)
    {
        var (subject, state) = (new Bilingual("灾难恢复", "recovery"), new Bilingual(view.Zh, view.En));
        if (doubt is not null)
        {
            yield return Finding.Fail(
                subject,
                doubt,
                new("请查明原因，再运行 hub daily-backup run", "find out why, then: hub daily-backup run")
            );
        }
        else if (view.NeedsCopy)
        {
            yield return Finding.Warn(subject, state, new(BackupCause.NoCopy.Zh, BackupCause.NoCopy.En));
        }
        else
        {
            yield return new Finding(view.KeyIsSaved is false ? Verdict.Warn : Verdict.Ok, subject, state);
        }

        if (view.KeyIsSaved is false)
        {
            yield return Finding.Warn(
                new("备份密钥", "backup key"),
                new("还没有确认另存，备份不会用它加密", "no copy of it has been confirmed, so it encrypts no backup"),
                new(
                    "请最高一级组织的书记在待办里保存；也可以自行另存，再到“备份与升级”核对，或运行 hub backup-key-saved 副本文件",
                    "the top secretary saves it from her to-do list. Or keep a copy off this server, then confirm it in the console or with: hub backup-key-saved COPY"
                )
            );
        }
    }

    private static Finding OffsiteFolder(string folder)
    {
        var subject = new Bilingual("异地备份", "Offsite");
        return Directory.Exists(folder) && MachineCheck.Folder(folder, freeMegabytes: 0).Verdict != Verdict.Fail
            ? Finding.Ok(
                subject,
                new(
                    $"{folder} 可以写入；systemd 服务还须把它列入 ReadWritePaths=",
                    $"{folder} can be written; a systemd service also needs it in ReadWritePaths="
                )
            )
            : Finding.Fail(
                subject,
                new($"{folder} 不存在或无法写入", $"{folder} does not exist or cannot be written"),
                new(
                    "请挂载磁盘，创建目录，并把属主改为运行 Hub 的用户",
                    "mount its disk, create the folder, and give it to the user that runs the hub"
                )
            );
    }

    private static async Task<Finding> MediaAsync(
        HubDatabase database,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var (subject, damage) = (new Bilingual("上传的文件", "media"), new MediaDamage(database));
        var (found, unread) = await new MediaAudit(database, clock).CheckOwnAsync(MaxMediaBytes, cancellation);
        var damaged = found.Keys.Union(await damage.Hashes(cancellation)).Where(it => !found.GetValueOrDefault(it));
        if (MediaDamage.Summary(await damage.Uploads(damaged, cancellation)) is { } summary)
        {
            return Finding.Fail(
                subject,
                new(summary.Zh, summary.En),
                new("请运行 hub media repair，从备份修复", "mend them from a backup: hub media repair")
            );
        }

        var whole = found.Values.Count(static it => it);
        var (zh, en) =
            unread == 0
                ? ("", "")
                : (
                    $"；另有 {unread} 个只确认了存在，可用 hub media check 校验",
                    $"; {unread} more are there, and hub media check reads them too"
                );
        return Finding.Ok(
            subject,
            new($"本机的 {whole} 个文件通过校验{zh}", $"{whole} file(s) in the hub match their hashes{en}")
        );
    }
}
