using System.Data;
using System.Data.Common;

namespace Modules.Admin;

/// <summary>
/// Checks each medium of one moment against its hash, and puts a whole copy into the backup or its pool. Where the
/// hub's copy is damaged it takes one from an earlier backup, so rotation never removes the last whole one.
/// </summary>
internal sealed class MediaBackup(HubDatabase database, DbTransaction moment, BackupOrder order)
{
    /// <summary>Whether the hub's copy was whole, for each medium that was read.</summary>
    public Dictionary<string, bool> Checked { get; } = [];

    public Dictionary<string, long> Shared { get; } = [];

    /// <summary>Those of which no whole copy was found.</summary>
    public HashSet<string> Missing { get; } = [];

    public long InBucket { get; private set; }

    /// <returns>How many it wrote into the file itself.</returns>
    public async Task<long> WriteAsync(BinaryWriter writer, bool hasObjects, CancellationToken cancellation)
    {
        HashSet<string> objects = hasObjects ? [.. await moment.Query<string>(MediaAudit.InBucket)] : [];
        MediaSource own = database.Product == "sqlite" ? new FileBlobs(database).OpenAsync : OpenRowAsync;
        MediaSource[] live = order.WithBucket is { } bucket ? [own, bucket.OpenAsync] : [own];
        var written = 0L;
        foreach (var (sha256, bytes) in await moment.Query<(string, long)>(MediaAudit.Sizes))
        {
            await using var whole = await live.Take(objects.Contains(sha256) ? 2 : 1)
                .OpenWholeAsync(sha256, cancellation);
            if (whole is null && order.WithBucket is null && objects.Contains(sha256))
            {
                InBucket++;
                continue;
            }

            Checked[sha256] = whole is not null;
            if (order.Pool is { } pool)
            {
                Shared[sha256] = bytes;
                if (!await pool.KeepAsync(sha256, order.Earlier.Prepend(own), cancellation))
                {
                    Missing.Add(sha256);
                }

                continue;
            }

            await using var earlier = whole is null ? await order.Earlier.OpenWholeAsync(sha256, cancellation) : null;
            if ((whole ?? earlier) is { } copy)
            {
                await EmbeddedMedia.WriteAsync(sha256, copy, writer, cancellation);
                written++;
            }
            else
            {
                Missing.Add(sha256);
            }
        }

        return written;
    }

    // Within the snapshot, so that neither retention nor a move to the bucket takes the row away.
    private async Task<Stream?> OpenRowAsync(string sha256, CancellationToken cancellation)
    {
        await using var reader = await moment.Connection!.ExecuteReaderAsync(
            new CommandDefinition(
                "select bytes from media_blob where sha256 = @sha256",
                new { sha256 },
                moment,
                commandTimeout: 0,
                cancellationToken: cancellation
            ),
            CommandBehavior.SequentialAccess
        );
        await using var bytes = await reader.ReadAsync(cancellation) ? reader.GetStream(0) : null;
        return bytes is null
            ? null
            : await new Spool(database.Folder).FillAsync(file => bytes.CopyToAsync(file, cancellation));
    }
}
