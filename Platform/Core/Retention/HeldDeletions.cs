using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>Far more of one kind would have gone than usual, so all of it waits for a confirmation.</summary>
[method: ExplicitConstructor]
public sealed record HeldDeletion(DataKind Kind, long Count);

/// <summary>Shows operators what <see cref="DeletionGuard"/> has held, and takes their confirmation.</summary>
public sealed class HeldDeletions(HubDatabase database) : IFeature, IWatch
{
    /// <summary>It reads the schema of any release.</summary>
    public async Task<IReadOnlyList<HeldDeletion>> Read(CancellationToken cancellation = default) =>
        await database.HasTableAsync("deletion", cancellation)
            ? await database.Query<HeldDeletion>(
                $"select kind, held as count from deletion where held > 0 order by kind",
                cancellation
            )
            : [];

    /// <summary>False: that amount of that kind does not wait.</summary>
    public Task<bool> Confirm(string actorId, ConfirmRetention request, DateTimeOffset now) =>
        database.WriteAsync(
            async (connection, transaction) =>
            {
                Sql allow =
                    $"update deletion set allowed = held, held = 0 where kind = {request.Kind} and held = {request.Count} and held > 0";
                if (await transaction.Execute(allow) == 0)
                {
                    return false;
                }

                AuditWrite write = new(
                    now,
                    actorId,
                    RetentionActions.Allow,
                    "retention",
                    $"{request.Kind} {request.Count}"
                );
                await AuditRows.AppendAsync(database, connection, transaction, [write], default);
                return true;
            },
            default
        );

    /// <summary>It was confirmed, and goes with the next run.</summary>
    public async Task<bool> IsAllowed(DataKind kind) =>
        await database.First<long>($"select allowed from deletion where kind = {kind}") > 0;

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation) =>
        from it in await Read(cancellation)
        let cause = CauseOf(it)
        select new Trouble($"deletion {it.Kind}", cause.Zh, cause.En, "/admin/retention");

    /// <summary>Lets the next run of a kind through, whatever its amount.</summary>
    public static Sql Allow(DataKind kind, DateTimeOffset now) =>
        $"""
            insert into deletion (kind, at, allowed) values ({kind}, {now}, {(long)int.MaxValue})
            on conflict (kind) do update set held = 0, allowed = excluded.allowed
            """;

    private static Bilingual CauseOf(HeldDeletion held)
    {
        var (count, command) = (held.Count, $"hub retention confirm {held.Kind} {held.Count}");
        Bilingual what = held.Kind switch
        {
            DataKind.StrayFiles => new(
                $"数据目录里有 {count} 个上传文件，数据库没有它们的记录，已暂不删除。请检查 hub.db 是否被换成了旧的或别处的。",
                $"The data folder has {count} uploaded files that the database does not know. They were kept. Check whether hub.db has been replaced by an older one, or by another hub's."
            ),
            DataKind.Backups or DataKind.OffsiteBackups => new(
                $"轮换将一次删除 {count} 份备份，已暂缓。请检查 Backups:Keep。",
                $"Rotation would delete {count} backups at once. They were kept. Check Backups:Keep."
            ),
            _ => new(
                $"有一类数据这次到期 {count} 项，远多于平时，已暂不删除。请检查时钟和保留期限。",
                $"Far more data has expired than usual: {count} of the kind {held.Kind}. It was kept. Check the clock and the retention times."
            ),
        };
        return new(
            $"{what.Zh}确实要删除，请在“数据保留”里确认，或运行 {command}。",
            $"{what.En} To let them go, confirm under Retention, or run: {command}"
        );
    }
}
