using System.Runtime.CompilerServices;
using System.Security.Cryptography;

namespace Platform.Core;

/// <summary>What became of the bytes of one or more equal uploads.</summary>
/// <param name="Fault">Why they stay where they were; null: they were moved.</param>
public sealed record Moved(string Sha256, long Bytes, string? Fault);

/// <summary>
/// Moves media between the hub and the bucket while hubs serve. Each file is copied, read back and compared with its
/// hash before the old copy is given up. It keeps no place: whatever stops it, the next run finds what is left.
/// </summary>
public sealed class MediaMove(HubDatabase database, BucketBlobs objects, TimeProvider clock)
{
    private const int Page = 500;
    private const long ReserveBytes = 1L << 30;

    private readonly IMediaBlobs _own = IMediaBlobs.From(database);
    private readonly Spool _spool = new(database.Folder);

    /// <exception cref="BucketException">The bucket is away, or this hub may not write to it.</exception>
    public async IAsyncEnumerable<Moved> ToBucketAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        if (!await objects.MayChange())
        {
            throw new BucketException(
                "a restored hub writes nothing to the bucket until it is confirmed: hub restore confirm"
            );
        }

        await foreach (var sha256 in HashesAsync($"media o where 1 = 1", cancellation))
        {
            await using var file = await SpoolAsync(await _own.OpenAsync(sha256, cancellation), cancellation);
            if (file is not null)
            {
                yield return new Moved(sha256, file.Length, await SendAsync(sha256, file, cancellation));
            }
        }
    }

    /// <summary>The objects stay until a sweep, so a test copy may fetch its own media this way.</summary>
    /// <exception cref="IOException">The bucket is away, or the disk is nearly full.</exception>
    public async IAsyncEnumerable<Moved> BackAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        await foreach (
            var sha256 in HashesAsync(
                $"media_object o where o.state = 'Stored' and {BucketBlobs.IsNamed}",
                cancellation
            )
        )
        {
            if (database.Product == "sqlite" && _spool.Free() < ReserveBytes)
            {
                throw new IOException($"less than {ReserveBytes >> 20} MB are free in {database.Folder}");
            }

            await using var file = await SpoolAsync(await objects.OpenAsync(sha256, cancellation), cancellation);
            yield return new Moved(sha256, file?.Length ?? 0, await FetchAsync(sha256, file, cancellation));
        }
    }

    /// <summary>Deletes the objects that are no longer needed; answers how many others backups still keep.</summary>
    public async Task<long> SweepAsync(CancellationToken cancellation)
    {
        await objects.SweepAsync(clock.Now() - CleanUp.Age, _own, cancellation);
        return await database.First<long>($"select count(*) from media_object", cancellation);
    }

    private static async Task<bool> HasHash(Stream? bytes, string sha256, CancellationToken cancellation)
    {
        if (bytes is null)
        {
            return false;
        }

        bytes.Position = 0;
        var found = Convert.ToHexStringLower(await SHA256.HashDataAsync(bytes, cancellation));
        bytes.Position = 0;
        return found == sha256;
    }

    private async Task<string?> SendAsync(string sha256, FileStream file, CancellationToken cancellation)
    {
        if (!await HasHash(file, sha256, cancellation))
        {
            return "the hub's copy does not match its hash";
        }

        // An object that an earlier run left may be damaged. Then it gets one successor.
        if (
            !await ReadsBack(await objects.SaveAsync(sha256, file, cancellation))
            && !await ReadsBack(await objects.AddAsync(sha256, file, cancellation))
        )
        {
            return "it came back from the bucket changed";
        }

        await _own.RemoveAsync(sha256, cancellation);
        return null;

        async Task<bool> ReadsBack(string name)
        {
            await using var stored = new BucketStream(objects.Bucket, name, file.Length);
            if (await HasHash(stored, sha256, cancellation))
            {
                return true;
            }

            await database.Execute($"update media_object set state = 'Deleting' where name = {name}", cancellation);
            return false;
        }
    }

    private async Task<string?> FetchAsync(string sha256, FileStream? file, CancellationToken cancellation)
    {
        if (!await HasHash(file, sha256, cancellation))
        {
            return "it is missing from the bucket, or does not match its hash";
        }

        if (await _own.HasAsync(sha256, cancellation) && !await ReadsBack())
        {
            await _own.RemoveAsync(sha256, cancellation);
        }

        await _own.SaveAsync(sha256, file!, cancellation);
        if (!await ReadsBack())
        {
            await _own.RemoveAsync(sha256, cancellation);
            return "the hub's new copy did not read back";
        }

        await database.Execute(BucketBlobs.Leave(sha256, clock.Now()), cancellation);
        return null;

        async Task<bool> ReadsBack()
        {
            await using var saved = await _own.OpenAsync(sha256, cancellation);
            return await HasHash(saved, sha256, cancellation);
        }
    }

    private async Task<FileStream?> SpoolAsync(Stream? source, CancellationToken cancellation)
    {
        if (source is null)
        {
            return null;
        }

        await using var read = source;
        return await _spool.FillAsync(file => source.CopyToAsync(file, cancellation));
    }

    /// <summary>Page by page, so that no reading stays open while files travel.</summary>
    private async IAsyncEnumerable<string> HashesAsync(
        Sql rows,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        var after = "";
        while (
            await database.Query<string>(
                $"select distinct o.sha256 from {rows} and o.sha256 > {after} order by o.sha256 limit {Page}",
                cancellation
            )
                is [.., var last] page
        )
        {
            foreach (var sha256 in page)
            {
                yield return sha256;
            }

            after = last;
        }
    }
}
