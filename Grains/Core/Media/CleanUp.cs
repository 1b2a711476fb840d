namespace Grains.Core;

/// <summary>What a round took away.</summary>
/// <param name="Uploads">Pictures and recordings, with their thumbnails, that nothing refers to.</param>
/// <param name="Files">Files or rows of bytes that no upload names.</param>
public sealed record Cleaned(int Uploads, int Files);

/// <summary>
/// Takes away uploads that went into no message and no dossier within <see cref="Age"/>. Safe to run anywhere at any
/// time.
/// </summary>
public sealed class CleanUp(MediaStore media, TimeProvider time) : IFeature
{
    public static readonly TimeSpan Age = TimeSpan.FromDays(1);

    /// <summary>Uploads deleted in one go: a SQLite database has one writer.</summary>
    private const int Some = 200;

    /// <summary>
    /// Up to here uploads have been looked at. What is referred to mostly stays so; the first round after a start looks
    /// at all.
    /// </summary>
    private DateTimeOffset _seen = DateTimeOffset.UnixEpoch;

    public async Task<Cleaned> RunAsync(CancellationToken cancellation = default)
    {
        var (before, uploads) = (time.GetUtcNow() - Age, 0);
        while (await media.OrphansAsync(_seen, before, Some, cancellation) is { Count: > 0 } orphans)
        {
            uploads += await media.DeleteAsync(orphans, cancellation);
        }

        _seen = before;
        return new Cleaned(uploads, await media.SweepAsync(before, cancellation));
    }
}
