namespace Platform.Core;

/// <summary>An upload whose object is not in the bucket, or has another size.</summary>
/// <param name="Object">Its name, behind the prefix.</param>
[method: ExplicitConstructor]
public sealed record MissingMedia(string Id, MediaPurpose Purpose, DateTimeOffset CreatedAt, string Object);

/// <summary>The database compared with the bucket's own list. Making it changes nothing.</summary>
/// <param name="Needed">Files that uploads refer to in the bucket.</param>
/// <param name="Strays">
/// Objects of more than a day that are named as a hub names them, and that this one does not know: those stored after
/// the backup that it was restored from, or another hub's.
/// </param>
public sealed record BucketSurvey(long Needed, IReadOnlyList<MissingMedia> Missing, IReadOnlyList<string> Strays)
{
    /// <exception cref="BucketException">The bucket cannot be listed.</exception>
    public static async Task<BucketSurvey> MakeAsync(
        HubDatabase database,
        Bucket bucket,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        // Before the list, so that what is stored meanwhile does not seem to be missing.
        var rows = await database.Query<(string Name, string Sha256, long Bytes, bool IsNeeded)>(
            $"""
            select name, sha256, bytes, case when o.state = 'Stored' and {BucketBlobs.IsNamed} then 1 else 0 end
            from media_object o
            """,
            cancellation
        );
        var (known, found, strays) = (
            rows.ToDictionary(static it => it.Name, StringComparer.Ordinal),
            new HashSet<string>(StringComparer.Ordinal),
            new List<string>()
        );
        await foreach (var (name, bytes, at) in bucket.ListAsync("", cancellation))
        {
            if (known.TryGetValue(name, out var row))
            {
                if (row.IsNeeded && row.Bytes == bytes)
                {
                    found.Add(row.Sha256);
                }
            }
            else if (BucketBlobs.IsOwnName(name) && at < now - CleanUp.Age)
            {
                strays.Add(name);
            }
        }

        var (own, missing) = (IMediaBlobs.From(database), new List<MissingMedia>());
        var needed = rows.Where(static it => it.IsNeeded).DistinctBy(static it => it.Sha256).ToList();
        foreach (var (name, sha256, _, _) in needed.Where(it => !found.Contains(it.Sha256)))
        {
            if (!await own.HasAsync(sha256, cancellation))
            {
                missing.AddRange(
                    await database.Query<MissingMedia>(
                        $"select id, purpose, created_at, {name} as object from media where sha256 = {sha256} order by id",
                        cancellation
                    )
                );
            }
        }

        return new BucketSurvey(needed.Count, missing, strays);
    }

    /// <exception cref="BucketException">The bucket is away, or this hub may not change it.</exception>
    public async Task DeleteStraysAsync(BucketBlobs objects, CancellationToken cancellation)
    {
        if (!await objects.MayChange())
        {
            throw new BucketException("a restored hub deletes nothing in the bucket until it is confirmed");
        }

        foreach (var name in Strays)
        {
            await objects.Bucket.DeleteAsync(name, cancellation);
        }
    }
}
