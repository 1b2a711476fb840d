namespace Modules.Admin;

/// <summary>Backups in an S3 bucket.</summary>
internal sealed class BucketStore(Bucket bucket) : IBackupStore
{
    public IAsyncEnumerable<(string Name, long Bytes)> ListAsync(string folder, CancellationToken cancellation) =>
        bucket.ListAsync(folder, cancellation).Select(static it => (it.Name, it.Bytes));

    public async Task<Stream?> OpenAsync(string name, CancellationToken cancellation) =>
        await bucket.LengthAsync(name, cancellation) is { } length ? new BucketStream(bucket, name, length) : null;

    public Task PutAsync(string name, Stream content, CancellationToken cancellation) =>
        bucket.PutAsync(name, content, cancellation);

    public Task DeleteAsync(string name, CancellationToken cancellation) => bucket.DeleteAsync(name, cancellation);
}
