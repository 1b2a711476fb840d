namespace Grains.Core;

/// <summary>
/// Bytes under their SHA-256 (lower hex). Saving what is there already makes it young again and changes nothing else.
/// </summary>
internal interface IMediaBlobs
{
    Task SaveAsync(string sha256, Stream content, CancellationToken cancellation);

    /// <summary>Null where there are none.</summary>
    Task<Stream?> OpenAsync(string sha256, CancellationToken cancellation);

    /// <summary>
    /// Takes away what was saved before <paramref name="before"/> and is named by no picture; answers how many.
    /// </summary>
    Task<int> SweepAsync(DateTimeOffset before, CancellationToken cancellation);
}
