using System.Security.Cryptography;

namespace Modules.Admin;

/// <summary>Opens what some place holds under a hash, as a stream that can seek. Null: it holds nothing.</summary>
public delegate Task<Stream?> MediaSource(string sha256, CancellationToken cancellation);

/// <summary>Backups, restores and repairs read media only through these, so none of them passes damage on.</summary>
internal static class MediaSources
{
    /// <summary>The first copy that matches the hash, at its start.</summary>
    public static async Task<Stream?> OpenWholeAsync(
        this IEnumerable<MediaSource> sources,
        string sha256,
        CancellationToken cancellation
    )
    {
        foreach (var source in sources)
        {
            var bytes = await TryOpenAsync(source, sha256, cancellation);
            try
            {
                if (
                    bytes is not null
                    && Convert.ToHexStringLower(await SHA256.HashDataAsync(bytes, cancellation)) == sha256
                )
                {
                    bytes.Position = 0;
                    (var whole, bytes) = (bytes, null);
                    return whole;
                }
            }
            catch (IOException fault) when (fault is not BucketException)
            {
                // A bad sector is damage too. A bucket that is away is not.
            }
            finally
            {
                await (bytes?.DisposeAsync() ?? ValueTask.CompletedTask);
            }
        }

        return null;
    }

    public static async Task<bool> HasWholeAsync(this MediaSource source, string sha256, CancellationToken cancellation)
    {
        await using var whole = await OpenWholeAsync([source], sha256, cancellation);
        return whole is not null;
    }

    /// <summary>
    /// Which remote media to read again today, since downloads cost money: about 256 MB, and more where that would not
    /// reach all of them in 30 days.
    /// </summary>
    public static Func<string, bool> DailyShare(long totalBytes, DateTimeOffset now)
    {
        var days = Math.Min(30, (totalBytes >> 28) + 1);
        var today = (now - DateTimeOffset.UnixEpoch).Days % days;
        return sha256 => Convert.ToInt32(sha256[..4], 16) % days == today;
    }

    private static async Task<Stream?> TryOpenAsync(MediaSource source, string sha256, CancellationToken cancellation)
    {
        try
        {
            return await source(sha256, cancellation);
        }
        catch (Exception fault)
            when (fault is InvalidDataException or EndOfStreamException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
