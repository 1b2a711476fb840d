using Storage;
using Storage.Backups;

namespace Grains.Admin;

/// <summary>Encrypts whatever goes into another store. Each key has its own folder there.</summary>
internal sealed class EncryptedStore(IBackupStore store, BackupKey key, Spool spool) : IBackupStore
{
    private readonly string _folder = $"key-{key.Id}/";

    public IAsyncEnumerable<(string Name, long Bytes)> ListAsync(string folder, CancellationToken cancellation) =>
        store
            .ListAsync(_folder + folder, cancellation)
            .Select(it => (it.Name[_folder.Length..], StreamCipher.PlainLength(it.Bytes)));

    /// <summary>A file that does not decrypt is as good as none.</summary>
    public async Task<Stream?> OpenAsync(string name, CancellationToken cancellation)
    {
        await using var encrypted = await store.OpenAsync(_folder + name, cancellation);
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
        await store.PutAsync(_folder + name, encrypted, cancellation);
    }

    public Task DeleteAsync(string name, CancellationToken cancellation) =>
        store.DeleteAsync(_folder + name, cancellation);
}
