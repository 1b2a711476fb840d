using System.Runtime.CompilerServices;
using System.Security.Cryptography;

namespace Platform.Core;

/// <summary>
/// Bytes as files, in 256 folders by the first byte of the hash. A file is written beside its place, flushed to the
/// disk and renamed, so that a crash leaves the whole file or none. A disk error is an <see cref="IOException"/>.
/// </summary>
public sealed class FileBlobs(HubDatabase database) : IMediaBlobs
{
    private const int Buffer = 64 * 1024;

    /// <summary>Files that one question asks for.</summary>
    private const int Asked = 500;

    /// <summary>Backups share this lock, and a sweep needs it alone.</summary>
    private const string LockName = "hub.lock.media";

    private readonly string _folder = Path.Combine(database.Folder, "media");

    /// <summary>
    /// No process sweeps the folder until the answer is disposed of. Waits for a sweep that is under way.
    /// </summary>
    public static Task<IDisposable> KeepAsync(string data, CancellationToken cancellation) =>
        LockAsync(data, FileShare.Read, cancellation);

    public async Task SaveAsync(string sha256, Stream content, CancellationToken cancellation)
    {
        var place = Place(sha256);
        if (File.Exists(place))
        {
            File.SetLastWriteTimeUtc(place, DateTime.UtcNow);
            if (await IsWholeAsync(sha256, cancellation))
            {
                return;
            }
        }

        PrivateFiles.Create(_folder);
        PrivateFiles.Create(Path.GetDirectoryName(place)!);
        await PrivateFiles.ReplaceAsync(place, content, cancellation);
    }

    public Task<Stream?> OpenAsync(string sha256, CancellationToken cancellation)
    {
        try
        {
            return Task.FromResult<Stream?>(
                HeavyFile.Open(
                    Place(sha256),
                    new FileStreamOptions
                    {
                        Share = FileShare.Read | FileShare.Delete,
                        BufferSize = Buffer,
                        Options = FileOptions.Asynchronous,
                    }
                )
            );
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            return Task.FromResult<Stream?>(null);
        }
    }

    public Task<bool> HasAsync(string sha256, CancellationToken cancellation) =>
        Task.FromResult(File.Exists(Place(sha256)));

    public async Task RemoveAsync(string sha256, CancellationToken cancellation)
    {
        using var alone = await LockAsync(database.Folder, FileShare.None, cancellation);
        File.Delete(Place(sha256));
    }

    public Task<int> SweepAsync(DateTimeOffset before, CancellationToken cancellation) =>
        SweepAsync(before, sparesStrays: false, cancellation);

    public async Task<int> SweepAsync(DateTimeOffset before, bool sparesStrays, CancellationToken cancellation)
    {
        await using var alone = Lock(database.Folder, FileShare.None);
        if (alone is null)
        {
            return 0;
        }

        var gone = 0;
        await foreach (var (file, isStray) in UnnamedAsync(before, cancellation))
        {
            // Looked at again: who saves the same picture just now makes its file young.
            file.Refresh();
            if (!(isStray && sparesStrays) && file.Exists && IsOld(file, before))
            {
                file.Delete();
                gone++;
            }
        }

        var deleted = await database.Query<string>($"select sha256 from deleted_media", cancellation);
        foreach (var some in deleted.Where(it => !File.Exists(Place(it))).Chunk(Asked))
        {
            await database.Execute($"delete from deleted_media where sha256 in {some}", cancellation);
        }

        return gone;
    }

    /// <summary>Deletes the files whose last upload has been deleted. They stay while a backup runs.</summary>
    public async Task RemoveDeletedAsync(CancellationToken cancellation)
    {
        Sql some = $"select sha256 from deleted_media order by sha256 limit {Asked}";
        while (await database.First<string>(some, cancellation) is not null)
        {
            await using var alone = Lock(database.Folder, FileShare.None);
            if (alone is null)
            {
                return;
            }

            // In a transaction, so that no upload of the same bytes gets its row in between.
            await database.WriteAsync(
                async (_, transaction) =>
                {
                    var deleted = await transaction.Query<string>(some);
                    var named = await transaction.Query<string>($"select sha256 from media where sha256 in ({some})");
                    foreach (var file in deleted.Except(named).Select(Place).Where(File.Exists))
                    {
                        File.Delete(file);
                    }

                    return await transaction.Execute($"delete from deleted_media where sha256 in ({some})");
                },
                cancellation
            );
        }
    }

    public ValueTask<int> CountStraysAsync(DateTimeOffset before, CancellationToken cancellation) =>
        UnnamedAsync(before, cancellation).CountAsync(static it => it.IsStray, cancellation);

    private static bool IsOld(FileInfo file, DateTimeOffset before) => file.LastWriteTimeUtc < before.UtcDateTime;

    // A file that a crash left half written is named by no picture either, but is no stray.
    private async IAsyncEnumerable<(FileInfo File, bool IsStray)> UnnamedAsync(
        DateTimeOffset before,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        var folder = new DirectoryInfo(_folder);
        var files = folder.Exists ? folder.EnumerateFiles("*", SearchOption.AllDirectories) : [];
        foreach (var some in files.Where(it => IsOld(it, before)).Chunk(Asked))
        {
            var names = Array.ConvertAll(some, static file => file.Name);
            var named = await database.Query<string>(
                $"select distinct sha256 from media where sha256 in {names}",
                cancellation
            );
            var deleted = await database.Query<string>(
                $"select sha256 from deleted_media where sha256 in {names}",
                cancellation
            );
            foreach (var file in some.ExceptBy(named, static it => it.Name))
            {
                yield return (file, file.Extension != ".tmp" && !deleted.Contains(file.Name));
            }
        }
    }

    private static async Task<IDisposable> LockAsync(string data, FileShare share, CancellationToken cancellation)
    {
        FileStream? held;
        while ((held = Lock(data, share)) is null)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, cancellation);
        }

        return held;
    }

    private static FileStream? Lock(string data, FileShare share)
    {
        var path = Path.Combine(data, LockName);
        try
        {
            return new FileStream(path, FileMode.OpenOrCreate, FileAccess.Read, share);
        }
        catch (IOException) when (File.Exists(path))
        {
            return null;
        }
    }

    private async Task<bool> IsWholeAsync(string sha256, CancellationToken cancellation)
    {
        try
        {
            await using var bytes = await OpenAsync(sha256, cancellation);
            return bytes is not null
                && Convert.ToHexStringLower(await SHA256.HashDataAsync(bytes, cancellation)) == sha256;
        }
        catch (IOException)
        {
            return false;
        }
    }

    private string Place(string sha256) => Path.Combine(_folder, sha256[..2], sha256);
}
