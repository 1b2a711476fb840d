namespace Modules.Admin;

/// <summary>Backups on a disk. It never makes its root, which may be missing because the disk is not mounted.</summary>
/// <param name="freeMegabytes">What a write has to leave free.</param>
internal sealed class FolderStore(string root, long freeMegabytes = 0) : IBackupStore
{
    public IAsyncEnumerable<(string Name, long Bytes)> ListAsync(string folder, CancellationToken cancellation)
    {
        var top = new DirectoryInfo(Place(folder));
        // The root of a disk has a lost+found that the hub may not read.
        var options = new EnumerationOptions { RecurseSubdirectories = true, IgnoreInaccessible = folder.Length == 0 };
        return (top.Exists ? top.EnumerateFiles("*", options) : [])
            .Select(file => (Path.GetRelativePath(root, file.FullName).Replace('\\', '/'), file.Length))
            .ToAsyncEnumerable();
    }

    public Task<Stream?> OpenAsync(string name, CancellationToken cancellation) =>
        Task.FromResult<Stream?>(File.Exists(Place(name)) ? HeavyFile.OpenRead(Place(name)) : null);

    public Task PutAsync(string name, Stream content, CancellationToken cancellation)
    {
        var place = Place(name);
        if (DiskSpace.From(root)?.Free < content.Length + (freeMegabytes << 20))
        {
            throw new BackupRefusedException(BackupCause.Full(root, freeMegabytes));
        }

        _ = name.Split('/')[..^1]
            .Aggregate(root, static (above, step) => PrivateFiles.Create(Path.Combine(above, step)));
        return PrivateFiles.ReplaceAsync(place, content, cancellation);
    }

    public Task DeleteAsync(string name, CancellationToken cancellation)
    {
        File.Delete(Place(name));
        return Task.CompletedTask;
    }

    private string Place(string name)
    {
        if (!Directory.Exists(root))
        {
            throw new BackupRefusedException(BackupCause.Absent(root));
        }

        // Parts of a name come from a backup's manifest.
        var place = Path.Combine(root, name);
        return PrivateFiles.IsWithin(place, root)
            ? place
            : throw new InvalidDataException($"{name} leads out of {root}");
    }
}
