namespace Platform.Storage;

/// <summary>
/// Where uploads and exports stand while they are made: files on the data folder's disk that have no name, so that
/// nobody else can open one and nothing is left of them, however the process ends.
/// </summary>
public sealed class Spool(string data)
{
    private const int Chunk = 64 * 1024;

    private readonly string _folder = Path.Combine(data, "spool");
    private readonly Lock _sweeping = new();

    /// <summary>An empty file to write and read; gone when closed.</summary>
    public FileStream Create()
    {
        var path = Path.Combine(PrivateFiles.Create(_folder), Path.GetRandomFileName());
        var file = HeavyFile.Open(path, PrivateFiles.New(FileOptions.DeleteOnClose | FileOptions.Asynchronous));
        if (!OperatingSystem.IsWindows())
        {
            File.Delete(path);
        }

        return file;
    }

    /// <summary>A file with what <paramref name="write"/> puts into it, ready to be read from its start.</summary>
    public async Task<FileStream> FillAsync(Func<FileStream, Task> write)
    {
        var file = Create();
        try
        {
            await write(file);
            file.Position = 0;
            return file;
        }
        catch
        {
            await file.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// For another program, which needs files with names. The caller deletes it; one that a crash left behind goes with
    /// the first call a day later.
    /// </summary>
    public DirectoryInfo CreateFolder()
    {
        lock (_sweeping)
        {
            var folders = new DirectoryInfo(PrivateFiles.Create(_folder)).GetDirectories("work-*");
            foreach (
                var left in folders.Where(static it => it.Exists && it.LastWriteTimeUtc < DateTime.UtcNow.AddDays(-1))
            )
            {
                left.Delete(recursive: true);
            }
        }

        return new DirectoryInfo(PrivateFiles.Create(Path.Combine(_folder, $"work-{Path.GetRandomFileName()}")));
    }

    /// <summary>Copies at most <paramref name="max"/> bytes; false where they are more.</summary>
    public static async Task<bool> CopyAsync(Stream source, FileStream file, long max, CancellationToken cancellation)
    {
        var chunk = new byte[Chunk];
        long taken = 0;
        int read;
        while ((read = await source.ReadAsync(chunk, cancellation)) > 0)
        {
            taken += read;
            if (taken > max)
            {
                return false;
            }

            await file.WriteAsync(chunk.AsMemory(0, read), cancellation);
        }

        return true;
    }

    /// <summary>Bytes that are free for the hub on that disk, where SQLite and its pictures stand too; null if unknown.</summary>
    public long? Free() => DiskSpace.From(PrivateFiles.Create(_folder))?.Free;
}
