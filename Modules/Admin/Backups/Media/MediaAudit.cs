namespace Modules.Admin;

/// <summary>Compares the hub's media with their hashes, and mends them from backups. Hubs may be serving meanwhile.</summary>
/// <remarks>Each check answers whether a medium is whole, by its hash, for those that it read.</remarks>
public sealed class MediaAudit(HubDatabase database, TimeProvider clock)
{
    private readonly IMediaBlobs _own = IMediaBlobs.From(database);

    internal static Sql Sizes => $"select sha256, max(bytes) from media group by sha256 order by sha256";

    internal static Sql InBucket =>
        $"select sha256 from media_object o where {BucketBlobs.IsReadable} and {BucketBlobs.IsNamed}";

    internal static Sql Own => $"select sha256 from media except {InBucket}";

    /// <summary>The media in the data folder or the database.</summary>
    /// <param name="maxBytes">After reading so much, it only looks whether the others are there.</param>
    public async Task<(Dictionary<string, bool> Checked, int Unread)> CheckOwnAsync(
        long maxBytes,
        CancellationToken cancellation
    )
    {
        var (found, unread) = (new Dictionary<string, bool>(), 0);
        foreach (var (sha256, bytes) in await database.Query<(string, long)>(Sizes, cancellation))
        {
            if (!await _own.HasAsync(sha256, cancellation))
            {
                if (await database.First<string>($"{InBucket} and o.sha256 = {sha256}", cancellation) is null)
                {
                    found[sha256] = false;
                }
            }
            else if (maxBytes > 0)
            {
                found[sha256] = await MediaSources.HasWholeAsync(_own.OpenAsync, sha256, cancellation);
                maxBytes -= bytes;
            }
            else
            {
                unread++;
            }
        }

        return (found, unread);
    }

    /// <summary>The media in the bucket: those that are suspect, and today's share of the others.</summary>
    public async Task<Dictionary<string, bool>> CheckBucketAsync(
        BucketBlobs objects,
        bool readsAll,
        CancellationToken cancellation
    )
    {
        var rows = await database.Query<(string Name, string Sha256, long Bytes)>(
            $"select name, sha256, bytes from media_object o where o.state = 'Stored' and {BucketBlobs.IsNamed}",
            cancellation
        );
        var found = new Dictionary<string, bool>();
        if (rows.Count == 0)
        {
            return found;
        }

        var listed = await new BucketStore(objects.Bucket)
            .ListAsync("", cancellation)
            .ToHashSetAsync(null, cancellation);
        var suspect = (await new MediaDamage(database).Hashes(cancellation)).ToHashSet();
        var isDue = MediaSources.DailyShare(rows.Sum(static it => it.Bytes), clock.Now());
        foreach (var (name, sha256, bytes) in rows)
        {
            var isWanted = readsAll || isDue(sha256) || suspect.Contains(sha256) || !listed.Contains((name, bytes));
            if (isWanted && !await _own.HasAsync(sha256, cancellation))
            {
                found[sha256] = await MediaSources.HasWholeAsync(objects.OpenAsync, sha256, cancellation);
            }
        }

        return found;
    }

    /// <summary>False: none of the sources has a whole copy.</summary>
    public async Task<bool> RepairAsync(string sha256, IEnumerable<MediaSource> sources, CancellationToken cancellation)
    {
        await using var whole = await sources.OpenWholeAsync(sha256, cancellation);
        if (whole is null)
        {
            return false;
        }

        await _own.SaveAsync(sha256, whole, cancellation);
        if (!await MediaSources.HasWholeAsync(_own.OpenAsync, sha256, cancellation))
        {
            throw new IOException($"the repaired file {sha256} did not read back. Check the disk");
        }

        await database.WriteAudited(
            new(clock.Now(), "hub", BackupActions.Repair, "backup", sha256),
            [BucketBlobs.Leave(sha256, clock.Now()), MediaDamage.Clear(sha256)],
            cancellation
        );
        return true;
    }
}
