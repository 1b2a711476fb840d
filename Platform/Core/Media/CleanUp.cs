namespace Platform.Core;

/// <summary>What a round took away.</summary>
/// <param name="Uploads">Pictures and recordings, with their thumbnails, that nothing refers to.</param>
/// <param name="Files">Files or rows of bytes that no upload names.</param>
public sealed record Cleaned(int Uploads, int Files);

/// <summary>
/// Takes away uploads that their feature (<see cref="IUploadUse"/>) has not put to use within <see cref="Age"/>. Safe to
/// run anywhere at any time.
/// </summary>
public sealed class CleanUp(
    HubDatabase database,
    MediaStore media,
    IEnumerable<IUploadUse> uses,
    DeletionGuard deletions
) : IFeature
{
    public static readonly TimeSpan Age = TimeSpan.FromDays(1);

    /// <summary>Uploads deleted in one go: a SQLite database has one writer.</summary>
    private const int Some = 200;

    /// <summary>
    /// Up to here uploads have been looked at. What is referred to mostly stays so; the first round after a start looks
    /// at all.
    /// </summary>
    private DateTimeOffset _seen = DateTimeOffset.UnixEpoch;

    public async Task<Cleaned> RunAsync(DateTimeOffset now, CancellationToken cancellation = default)
    {
        var before = now - Age;
        var due = (await OrphansAsync(_seen, before, int.MaxValue, cancellation)).Count;
        var uploads = await deletions.Pass(
            new Deletion(DataKind.Uploads, due, () => DeleteOrphans(before, cancellation))
            {
                CountAll = () => database.First<long>($"select count(*) from media", cancellation),
            },
            now
        );
        var files = await deletions.Pass(
            new Deletion(DataKind.Files, 0, async () =>
                await media.SweepAsync(before, sparesStrays: true, cancellation)
            ),
            now
        );
        var strays = await media.CountStraysAsync(before, cancellation);
        var swept = await deletions.Pass(
            new Deletion(DataKind.StrayFiles, strays, async () =>
                strays == 0 ? 0 : await media.SweepAsync(before, sparesStrays: false, cancellation)
            ),
            now
        );
        return new Cleaned((int)(uploads ?? 0), (int)((files ?? 0) + (swept ?? 0)));
    }

    /// <summary>Declared uploads of that time, its end excluded, that nothing refers to; the oldest first.</summary>
    public Task<IReadOnlyList<string>> OrphansAsync(
        DateTimeOffset after,
        DateTimeOffset before,
        int count,
        CancellationToken cancellation = default
    )
    {
        var declared = Sql.AnyOf(
            uses.SelectMany(
                static use => use.Purposes,
                static (use, purpose) => (Sql)$"m.purpose = {purpose} and ({use.Place})"
            )
        );
        var unused = uses.SelectMany(static use => use.References).Aggregate((Sql)$"1 = 1", AndNoneOf);
        return database.Query<string>(
            $"""
            select m.id from media m
            where m.purpose <> 'Thumb' and m.created_at >= {after} and {Expiry.IsBefore($"m.created_at", before)}
                and (m.predates_retention = 0 or exists (select 1 from retention_confirmed where kind = 'RoomMedia'))
                and {declared} and {unused}
            order by m.created_at limit {count}
            """,
            cancellation
        );
    }

    private async Task<long> DeleteOrphans(DateTimeOffset before, CancellationToken cancellation)
    {
        var uploads = 0;
        while (await OrphansAsync(_seen, before, Some, cancellation) is { Count: > 0 } orphans)
        {
            uploads += await media.DeleteAsync(orphans, cancellation);
        }

        _seen = before;
        return uploads;
    }

    private static Sql AndNoneOf(Sql condition, Sql rows) => $"{condition} and not exists (select 1 from {rows})";
}
