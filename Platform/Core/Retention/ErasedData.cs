namespace Platform.Core;

/// <summary>
/// Removes from the data folder what features have deleted: the files of deleted uploads, and the old pages in SQLite's log.
/// SQLite itself overwrites deleted rows. On PostgreSQL the folder holds neither.
/// </summary>
public sealed class ErasedData(HubDatabase database) : IFeature
{
    private const long BusyLogBytes = 2 << 20;
    private const int MaxSkippedTurns = 11;

    private int _skippedTurns;

    /// <summary>
    /// The job's turn. A commit that makes the log grow costs more than one that overwrites it, so a busy hub leaves most turns out.
    /// </summary>
    public Task PurgeUnlessBusy(CancellationToken cancellation)
    {
        _skippedTurns = database.LogBytes >= BusyLogBytes && _skippedTurns < MaxSkippedTurns ? _skippedTurns + 1 : 0;
        return _skippedTurns > 0 ? Task.CompletedTask : Purge(cancellation);
    }

    public async Task Purge(CancellationToken cancellation)
    {
        if (IMediaBlobs.From(database) is FileBlobs files)
        {
            await files.RemoveDeletedAsync(cancellation);
        }

        await database.EmptyLogAsync(cancellation);
    }
}
