namespace Platform.Core;

/// <summary>
/// Bytes under their SHA-256 (lower hex). Saving what is there already makes it young again, and mends it if it was damaged.
/// </summary>
public interface IMediaBlobs
{
    /// <summary>Where the hub keeps media itself.</summary>
    /// <param name="bucket">Where bytes may be moved while they are read.</param>
    static IMediaBlobs From(HubDatabase database, BucketBlobs? bucket = null) =>
        database.Product == "sqlite" ? new FileBlobs(database) : new PostgresBlobs(database, bucket);

    Task SaveAsync(string sha256, Stream content, CancellationToken cancellation);

    /// <summary>Null where there are none.</summary>
    Task<Stream?> OpenAsync(string sha256, CancellationToken cancellation);

    Task<bool> HasAsync(string sha256, CancellationToken cancellation);

    /// <summary>Takes away bytes that now lie elsewhere. Readers and backups that have begun still get them.</summary>
    Task RemoveAsync(string sha256, CancellationToken cancellation);

    /// <summary>
    /// Takes away what was saved before <paramref name="before"/> and is named by no picture; answers how many.
    /// </summary>
    Task<int> SweepAsync(DateTimeOffset before, CancellationToken cancellation);
}
