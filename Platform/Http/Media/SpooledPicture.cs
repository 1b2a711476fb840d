namespace Platform.Http;

/// <summary>
/// A picture on its way in: its bytes in a file that vanishes when closed, its facts from its own header.
/// </summary>
public sealed class SpooledPicture : IAsyncDisposable
{
    private readonly FileStream _file;

    private SpooledPicture(FileStream file, PictureInfo facts)
    {
        _file = file;
        Facts = facts;
    }

    public PictureInfo Facts { get; }

    /// <summary>It came as HEIC.</summary>
    public bool IsConverted { get; private init; }

    public long Length => _file.Length;

    /// <summary>The bytes from the start.</summary>
    public Stream Open()
    {
        _file.Position = 0;
        return _file;
    }

    /// <summary>
    /// Copies at most <paramref name="max"/> bytes and looks at them; a refusal where they are more or no picture.
    /// </summary>
    public static async Task<(SpooledPicture? Picture, Refusal? Refusal)> TakeAsync(
        Spool spools,
        MediaConverter? converter,
        Stream source,
        long max,
        CancellationToken cancellation
    )
    {
        var file = spools.Create();
        try
        {
            var refusal = await Spool.CopyAsync(source, file, max, cancellation) ? null : MediaRefusals.Size;
            var heic = Geotags.IsHeif(file);
            refusal ??= converter is null ? null : await converter.HeicToJpegAsync(file, cancellation);
            var facts = refusal is null ? await LookAsync(file, cancellation) : null;
            refusal ??=
                facts is null ? MediaRefusals.Type
                : facts.Value.Bomb ? MediaRefusals.Size
                : null;
            if (refusal is null)
            {
                return (new SpooledPicture(file, facts!.Value) { IsConverted = heic }, null);
            }

            await file.DisposeAsync();
            return (null, refusal);
        }
        catch
        {
            await file.DisposeAsync();
            throw;
        }
    }

    public ValueTask DisposeAsync() => _file.DisposeAsync();

    private static async Task<PictureInfo?> LookAsync(FileStream file, CancellationToken cancellation)
    {
        file.Position = 0;
        var start = new byte[Math.Min(PictureHeader.Enough, file.Length)];
        await file.ReadExactlyAsync(start, cancellation);
        return PictureHeader.Read(start);
    }
}
