namespace Platform.Organisation;

/// <summary>How far a reader has followed the <see cref="RightsChanges"/>.</summary>
/// <param name="Seen">Ids don't come in the order of their commits, so a reader keeps all that are listed.</param>
public sealed record RightsCursor(DateTimeOffset At, IReadOnlySet<long> Seen);

/// <param name="Anybody">Others may be concerned too.</param>
public sealed record ChangedRights(IReadOnlySet<string> Members, bool Anybody, RightsCursor Cursor);

/// <summary>
/// Tells whose <see cref="Actor"/> may have changed. Triggers list each change in the transaction that makes it, so no
/// feature, command or other program has to announce one. Its read does not queue behind pages.
/// </summary>
public sealed class RightsChanges(HubDatabase database) : IFeature, IJob
{
    /// <summary>At least so long after its commit a change stays listed.</summary>
    public static readonly TimeSpan Listed = TimeSpan.FromMinutes(1);
    private const int MaxRead = 1_000;
    private const long ByTheClock = 0;

    public JobInfo Info { get; } = new("rights-cleanup", "清理权限变更通知", "Clear notices of changed rights");

    /// <param name="cursor">Null at the first reading.</param>
    public async Task<ChangedRights> Since(RightsCursor? cursor, DateTimeOffset now)
    {
        var isRecent = cursor is not null && (now - cursor.At).Duration() < Listed / 2;
        var from = isRecent ? cursor!.At : now;
        Sql changes = $"""
            select id, subject from (select id, subject from rights_change order by id desc limit {MaxRead}) latest
            union all select {ByTheClock}, member from office where node in (
                select node from office where until > {from} and until <= {now}
                union select node from office where since > {from} and since <= {now})
            union all select {ByTheClock}, '' from signed_text where effective_at > {from} and effective_at <= {now}
            """;
        var rows = await database.QueryAside<(long Id, string Subject)>(changes);
        HashSet<long> listed = [.. rows.Select(static row => row.Id).Where(static id => id != ByTheClock)];
        HashSet<string> members =
        [
            .. rows.Where(row => cursor?.Seen.Contains(row.Id) != true).Select(static row => row.Subject),
        ];
        var isCutOff = listed.Count == MaxRead && members.Count > 0;
        return new ChangedRights(members, members.Remove("") || isCutOff || !isRecent, new RightsCursor(now, listed));
    }

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        Sql old = $"noticed_at < {now - Listed}";
        Sql due = $"select subject from rights_change where noticed_at is null or {old} limit 1";
        if (await database.First<string>(due, cancellation) is not null)
        {
            await database.Execute($"delete from rights_change where {old}", cancellation);
            await database.Execute(
                $"update rights_change set noticed_at = {now} where noticed_at is null",
                cancellation
            );
        }
    }
}
