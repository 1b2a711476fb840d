namespace Platform.Http;

/// <summary>
/// A recording on its way in: its bytes in a file that vanishes when closed, its format from its content.
/// </summary>
public sealed class SpooledClip : IAsyncDisposable
{
    /// <summary>2 MB: a minute of speech at 256 kbit/s, eight times what phones record.</summary>
    public const long MaxVoice = 2 * 1024 * 1024;

    /// <summary>200 MB, because a video may be taken with the phone's camera.</summary>
    public const long MaxVideo = 200L * 1024 * 1024;

    private readonly FileStream _file;

    private SpooledClip(FileStream file, Recording recording) => (_file, Recording) = (file, recording);

    public Recording Recording { get; }

    /// <summary>The bytes from the start.</summary>
    public Stream Open()
    {
        _file.Position = 0;
        return _file;
    }

    /// <summary>
    /// Copies at most <paramref name="max"/> bytes and looks at them; a refusal where they are more or no recording.
    /// </summary>
    public static async Task<(SpooledClip? Clip, Refusal? Refusal)> TakeAsync(
        Spool spools,
        Stream source,
        long max,
        Func<Stream, Task<Refusal?>>? convert,
        CancellationToken cancellation
    )
    {
        var file = spools.Create();
        try
        {
            if (!await Spool.CopyAsync(source, file, max, cancellation))
            {
                await file.DisposeAsync();
                return (null, MediaRefusals.ClipSize);
            }

            if (convert is not null && await convert(file) is { } refusal)
            {
                await file.DisposeAsync();
                return (null, refusal);
            }

            if (Recording.Probe(file) is { } recording)
            {
                return (new SpooledClip(file, recording), null);
            }

            await file.DisposeAsync();
            return (null, MediaRefusals.RecordingType);
        }
        catch
        {
            await file.DisposeAsync();
            throw;
        }
    }

    public ValueTask DisposeAsync() => _file.DisposeAsync();
}
