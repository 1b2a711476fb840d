using System.Data.Common;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Silo.Commands;
using Silo.Hosting;

namespace Silo.Check;

/// <summary>Whether the stored data is whole, belongs together, and has anything waiting to be deleted.</summary>
internal static class DataCheck
{
    private static readonly Bilingual Subject = new("数据", "data");

    public static Finding Lost(DataFolderException refused) =>
        Finding.Fail(
            Subject,
            new(
                "数据目录已经用过，数据库却不存在或是空的",
                "the folder has been used, but its database is missing or empty"
            ),
            new(
                "请放回数据库（PostgreSQL 请检查 Database），或用 hub restore 恢复到新目录；要新建系统，请换一个 --data",
                refused.Message
            )
        );

    public static Finding Damaged(string damage) =>
        Finding.Fail(
            Subject,
            new($"数据库已损坏：{damage}", $"the database is damaged: {damage}"),
            new(BackupCause.WayBack.Zh, BackupCause.WayBack.En)
        );

    public static async Task<List<Finding>> RunAsync(
        RunSettings settings,
        ClockOptions options,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var storage = DataOptions.Storage(settings.Data, settings.Database);
        var findings = Unreadable(settings.Data).ToList();
        try
        {
            await using var database = HubDatabase.Connect(storage);
            if (await DatabaseDamage.FindAsync(database, cancellation) is { } damage)
            {
                return [.. findings, Damaged(damage)];
            }

            findings.Add(
                Finding.Ok(Subject, new("数据库已通读，没有损坏", "the database was read through, and is whole"))
            );
            if (await database.HasTableAsync("trusted_time", cancellation))
            {
                var guard = new ClockGuard(database, Options.Create(options), clock, NullLogger<ClockGuard>.Instance);
                if (await guard.DescribeDoubt(clock.Now(), cancellation) is { } doubt)
                {
                    findings.Add(Finding.Warn(new("时钟", "clock"), doubt, ClockGuard.Advice));
                }

                findings.AddRange(
                    from it in await new HeldDeletions(database).Troubles(clock.Now(), cancellation)
                    select Finding.Warn(Subject, new("有删除等待确认", "a deletion waits for you"), new(it.Zh, it.En))
                );
            }
        }
        catch (Exception fault) when (fault is DbException or TimeoutException or DatabaseUnavailableException)
        {
            // The database has a finding of its own.
        }

        return findings;
    }

    /// <summary>Files that another user, such as root, has left among the hub's own.</summary>
    private static IEnumerable<Finding> Unreadable(string folder)
    {
        if (FolderOwner.Find(folder) is not { } owner)
        {
            return [];
        }

        var all = new EnumerationOptions { RecurseSubdirectories = true };
        var others = PrivateFiles
            .OwnEntries(folder)
            .SelectMany(it => it is DirectoryInfo below ? below.EnumerateFileSystemInfos("*", all).Prepend(it) : [it])
            .Where(it =>
                UnixFile.From(it.FullName) is { } file
                && file.Owner != owner.Owner
                && !it.UnixFileMode.HasFlag(UnixFileMode.OtherRead)
            )
            .ToList();
        var command = $"chown -R {owner.Owner}:{owner.Group} {Path.GetFullPath(folder)}";
        return others is [var first, ..]
            ?
            [
                Finding.Fail(
                    Subject,
                    new(
                        $"有 {others.Count} 个文件属于别的用户，Hub 无法读取，例如 {first.FullName}",
                        $"{others.Count} file(s) belong to another user, so the hub cannot read them, such as {first.FullName}"
                    ),
                    new($"请以 root 运行 {command}", $"run as root: {command}")
                ),
            ]
            : [];
    }
}
