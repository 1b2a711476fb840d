using Storage;

namespace Grains.Core;

/// <summary>
/// Removes from the data folder what features have deleted: the files of deleted uploads, and the old pages in SQLite's log.
/// SQLite itself overwrites deleted rows. On PostgreSQL the folder holds neither.
/// </summary>
public sealed class ErasedData(HubDatabase database) : IFeature
{
    public async Task Purge(CancellationToken cancellation)
    {
        if (IMediaBlobs.Of(database) is FileBlobs files)
        {
            await files.RemoveDeletedAsync(cancellation);
        }

        await database.EmptyLogAsync(cancellation);
    }
}
