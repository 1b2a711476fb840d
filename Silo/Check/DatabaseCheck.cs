using System.Data.Common;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Postgres;

namespace Silo.Check;

/// <summary>Asks the database without changing it: one that is older than this program stays as it is.</summary>
internal static class DatabaseCheck
{
    private static readonly Bilingual Subject = new("数据库", "database");

    /// <returns>One finding for each construct, or a single one where the database does not answer.</returns>
    public static async Task<(DatabaseInfo? Facts, List<Finding> Findings)> RunAsync(
        StorageOptions storage,
        CancellationToken cancellation
    )
    {
        // SQLite has one writer, so it is tried in a file of its own, on the same disk.
        var scratch = Path.Combine(MachineCheck.Existing(storage.Data), $".trial-{Guid.NewGuid():N}");
        try
        {
            var mode = storage.Postgres is null
                ? PoolMode.Direct
                : await Pooler.ModeAsync(storage.Postgres, cancellation);
            if (!mode.Works())
            {
                return (
                    null,
                    [
                        Finding.Fail(
                            Subject,
                            new(
                                $"连接池处于 {mode} 模式，Hub 无法使用",
                                $"it is behind a pooler in {mode.Name()}, which cannot work"
                            ),
                            new("请为 Hub 的数据库设置 pool_mode = session，或直接连接 PostgreSQL", Pooler.Advice)
                        ),
                    ]
                );
            }

            await using var tried = HubDatabase.Connect(
                storage.Postgres is null ? new StorageOptions { Data = scratch } : storage
            );
            await using var own =
                storage.Postgres is null && HubDatabase.MayExist(storage) ? HubDatabase.Connect(storage) : null;
            var facts = await DatabaseProbe.FactsAsync(own ?? tried, cancellation);
            if (facts.Schema == 0)
            {
                FolderMark.RefuseNewDatabase(storage);
            }

            Bilingual version =
                mode == PoolMode.Direct
                    ? new(facts.Version, facts.Version)
                    : new(
                        $"{facts.Version}（经连接池，{mode} 模式）",
                        $"{facts.Version} behind a pooler in {mode.Name()}"
                    );
            return (
                facts,
                [Schema(facts, version), .. (await DatabaseProbe.RunAsync(tried, cancellation)).Select(Get)]
            );
        }
        catch (DataFolderException refused)
        {
            return (null, [DataCheck.Lost(refused)]);
        }
        catch (Exception fault) when (DatabaseDamage.In(fault) is { } damage)
        {
            return (null, [DataCheck.Damaged(damage)]);
        }
        catch (Exception fault)
            when (fault
                    is DbException
                        or TimeoutException
                        or DatabaseUnavailableException
                        or System.Net.Sockets.SocketException
            )
        {
            // The server's own words name the user or the database that it refuses, never a password.
            return (
                null,
                [
                    Finding.Fail(
                        Subject,
                        fault is DatabaseUnavailableException
                            ? new($"无法打开：{fault.Message}", fault.Message)
                            : new(
                                $"没有应答或拒绝连接：{fault.Message.Split('\n')[0]}",
                                $"it does not answer or refuses: {fault.Message.Split('\n')[0]}"
                            ),
                        storage.Postgres is null
                            ? new(
                                "请把数据目录及其中所有文件的属主改为运行 Hub 的用户",
                                "give the data folder and all in it to the user that runs the hub"
                            )
                            : new(
                                "请检查 Database（Host=…;Username=…;Password=…;Database=…）、防火墙和数据库服务器上的 pg_hba.conf",
                                "check Database (Host=…;Username=…;Password=…;Database=…), the firewall, and pg_hba.conf on the server"
                            )
                    ),
                ]
            );
        }
        finally
        {
            if (Directory.Exists(scratch))
            {
                Directory.Delete(scratch, recursive: true);
            }
        }
    }

    private static Finding Schema(DatabaseInfo facts, Bilingual version) =>
        facts.Schema == 0
            ? Finding.Ok(
                Subject,
                new($"{version.Zh}，还是空库，首次启动时建表", $"{version.En}, empty: the first start fills it")
            )
        : facts.Schema < DatabaseInfo.KnownSchema
            ? Finding.Warn(
                Subject,
                new(
                    $"{version.Zh}：下次启动会把表结构从第 {facts.Schema} 版升级到第 {DatabaseInfo.KnownSchema} 版",
                    $"{version.En}: the next start takes its schema from step {facts.Schema} to {DatabaseInfo.KnownSchema}"
                ),
                new("请先备份", "make a backup first")
            )
        : facts.Schema > DatabaseInfo.KnownSchema
            ? Finding.Warn(
                Subject,
                new(
                    $"{version.Zh}：已被更高版本的 Hub 写入过，当前版本可能无法启动",
                    $"{version.En}: a newer hub has written it, so this one may refuse to start"
                ),
                new("请启动更高版本的 Hub", "start the newer hub")
            )
        : Finding.Ok(Subject, new($"{version.Zh}，表结构已是最新", $"{version.En}, up to date"));

    private static Finding Get(ProbedConstruct trial) =>
        trial.Fault is null ? Finding.Ok(Subject, new(trial.Zh, trial.Construct))
        : trial.Skipped
            ? Finding.Warn(
                Subject,
                new($"未能检查“{trial.Zh}”：{trial.Fault}", $"{trial.Construct} was not tried: {trial.Fault}"),
                new(
                    "要检查这一项，请使用有权创建 schema 的数据库用户",
                    "to try it, run this as a user who may create a schema"
                )
            )
        : Finding.Fail(
            Subject,
            new($"{trial.Zh}：{trial.Fault}", $"{trial.Construct}: {trial.Fault}"),
            new(
                "Hub 需要 PostgreSQL 14 或更高版本、UTF8 编码，以及有权创建表和函数的用户",
                "the hub needs PostgreSQL 14 or newer in UTF8, and a user who may create tables and functions"
            )
        );
}
