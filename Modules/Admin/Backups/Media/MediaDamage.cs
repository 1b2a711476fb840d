namespace Modules.Admin;

/// <summary>The damage that checks have found. It alarms operators until it is repaired or given up.</summary>
public sealed class MediaDamage(HubDatabase database) : IFeature, IWatch
{
    private const int MaxNamed = 10;
    private const int HashesPerQuery = 500;

    /// <summary>Null where there is nothing to tell.</summary>
    public static BackupCause? Summary(IEnumerable<DamagedUpload> uploads)
    {
        var open = uploads.Where(static it => !it.IsGivenUp).ToList();
        var (named, more) = (open.Take(MaxNamed).ToList(), open.Count > MaxNamed ? "…" : "");
        return open.Count == 0
            ? null
            : new(
                $"{open.Count} 个上传的文件丢失或损坏：{string.Join('、', named.Select(static it => it.Zh))}{more}",
                $"{open.Count} upload(s) are missing or damaged: {string.Join(", ", named.Select(static it => it.En))}{more}"
            );
    }

    public Task<IReadOnlyList<string>> Hashes(CancellationToken cancellation) =>
        database.Query<string>($"select sha256 from media_damage order by sha256", cancellation);

    public async Task<List<DamagedUpload>> Uploads(CancellationToken cancellation) =>
        await Uploads(await Hashes(cancellation), cancellation);

    /// <summary>The uploads that have these bytes, in a database of any schema.</summary>
    public async Task<List<DamagedUpload>> Uploads(IEnumerable<string> hashes, CancellationToken cancellation)
    {
        Sql current = $"""
            name, (select count(*) from media_damage d where d.sha256 = m.sha256 and d.given_up_at is not null) as is_given_up
            """;
        Sql older = $"cast(null as text) as name, 0 as is_given_up";
        var uploads = new List<DamagedUpload>();
        foreach (var some in hashes.Chunk(HashesPerQuery))
        {
            var details = await database.HasTableAsync("media_damage", cancellation) ? current : older;
            uploads.AddRange(
                await database.Query<DamagedUpload>(
                    $"select id, purpose, created_at, gathering, sha256, {details} from media m where sha256 in {some} order by id",
                    cancellation
                )
            );
        }

        return uploads;
    }

    /// <summary>Who sent an upload and for which meeting, so that the original can be found. For commands on the server only.</summary>
    public async Task<string> Origin(DamagedUpload upload, CancellationToken cancellation)
    {
        // A consultation may be anonymous.
        var sender = await database.First<string>(
            $"select p.name || ' (' || p.number || ')' from media m join member p on p.id = m.owner where m.id = {upload.Id} and m.consultation is null",
            cancellation
        );
        var meeting =
            upload.Purpose == MediaPurpose.Record
                ? await database.First<string>(
                    $"select gathering from minutes_photo where media = {upload.Id}",
                    cancellation
                )
                : upload.Gathering;
        var topic = await database.First<string>(
            $"select n.name || ' ' || g.topic from gathering g join node n on n.id = g.node where g.id = {meeting ?? ""}",
            cancellation
        );
        return (sender is null ? "" : $", from {sender}") + (meeting is null ? "" : $", in {topic} ({meeting})");
    }

    /// <param name="found">Whether each medium that a check has read was whole.</param>
    public async Task Record(Dictionary<string, bool> found, DateTimeOffset now, CancellationToken cancellation)
    {
        var known = await Hashes(cancellation);
        var added = found.Where(static it => !it.Value).Select(static it => it.Key).Except(known);
        foreach (
            var change in known.Where(found.GetValueOrDefault).Select(Clear).Concat(added.Select(it => Add(it, now)))
        )
        {
            await database.Execute(change, cancellation);
        }
    }

    /// <summary>Ends the alarm for all known damage. A later repair can still mend it.</summary>
    public Task GiveUp(DateTimeOffset now, CancellationToken cancellation)
    {
        Sql accept = $"update media_damage set given_up_at = {now} where given_up_at is null";
        return database.WriteAudited(new(now, "hub", BackupActions.GiveUp, "backup", ""), [accept], cancellation);
    }

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation) =>
        Summary(await Uploads(cancellation)) is { } damage
            ?
            [
                new Trouble(
                    "media damage",
                    $"{damage.Zh}。请在服务器上运行 hub media repair，从备份修复。",
                    $"{damage.En}. Run hub media repair on the server to mend them from a backup.",
                    BackupQueries.Page
                ),
            ]
            : [];

    internal static Sql Add(string sha256, DateTimeOffset now) =>
        $"insert into media_damage (sha256, found_at) values ({sha256}, {now}) on conflict do nothing";

    internal static Sql Clear(string sha256) => $"delete from media_damage where sha256 = {sha256}";
}
