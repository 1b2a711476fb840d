namespace Modules.Admin;

/// <summary>Files in a folder or a bucket. Names use slashes, and under a name there is a whole file or none.</summary>
internal interface IBackupStore
{
    /// <param name="folder">Empty, or ending with a slash. Files at any depth below it are listed.</param>
    IAsyncEnumerable<(string Name, long Bytes)> ListAsync(string folder, CancellationToken cancellation);

    /// <summary>Null where there is no such file.</summary>
    Task<Stream?> OpenAsync(string name, CancellationToken cancellation);

    /// <param name="content">At its start, and able to seek.</param>
    Task PutAsync(string name, Stream content, CancellationToken cancellation);

    Task DeleteAsync(string name, CancellationToken cancellation);
}
