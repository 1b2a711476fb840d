using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>Encrypts whatever goes into another store.</summary>
/// <param name="root">Its folder in that store: empty, or ending with a slash.</param>
internal sealed class EncryptedStore(IBackupStore store, string root, BackupKey key, Spool spool) : IBackupStore
{
    public IAsyncEnumerable<(string Name, long Bytes)> ListAsync(string folder, CancellationToken cancellation) =>
        store
            .ListAsync(root + folder, cancellation)
            .Select(it => (it.Name[root.Length..], StreamCipher.PlainLength(it.Bytes)));

    /// <summary>A file that does not decrypt is as good as none.</summary>
    public async Task<Stream?> OpenAsync(string name, CancellationToken cancellation)
    {
        await using var encrypted = await store.OpenAsync(root + name, cancellation);
        try
        {
            return encrypted is null
                ? null
                : await spool.FillAsync(file => key.Cipher.DecryptAsync(name, encrypted, file, cancellation));
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    public async Task PutAsync(string name, Stream content, CancellationToken cancellation)
    {
        await using var encrypted = await spool.FillAsync(file =>
            key.Cipher.EncryptAsync(name, content, file, cancellation)
        );
        await store.PutAsync(root + name, encrypted, cancellation);
    }

    public Task DeleteAsync(string name, CancellationToken cancellation) =>
        store.DeleteAsync(root + name, cancellation);
}
