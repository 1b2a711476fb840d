using System.IO.Compression;

namespace Platform.Http;

/// <summary>
/// Makes Word files that have pictures. The Open XML SDK holds a whole package in memory and compresses every part, so it
/// gets only each picture's hash (<see cref="WordPictures"/>), and the pictures are streamed into their places afterwards.
/// </summary>
public sealed class WordFiles(MediaStore media, Spool spool) : IWebFeature
{
    private const int HashLength = 64;

    /// <summary>The finished file, to be disposed of by the caller.</summary>
    /// <param name="pictures">All that <paramref name="write"/> places. No other is read, whatever an uploaded form names.</param>
    public async Task<FileStream> Make(
        Action<Stream> write,
        IEnumerable<MediaRow?> pictures,
        CancellationToken cancellation
    )
    {
        var byHash = pictures.OfType<MediaRow>().ToLookup(static it => it.Sha256);
        using var text = new MemoryStream(await HeavyWork.Write(write));
        await using var outline = new ZipArchive(text);
        return await spool.FillAsync(async file =>
        {
            await using var package = await ZipArchive.CreateAsync(
                file,
                ZipArchiveMode.Create,
                leaveOpen: true,
                null,
                cancellation
            );
            foreach (var part in outline.Entries)
            {
                var picture = byHash[await HashIn(part, cancellation)].FirstOrDefault();
                await using var source = await Open(part, picture, cancellation);
                await using var target = await package
                    .CreateEntry(
                        part.FullName,
                        picture is null ? CompressionLevel.Optimal : CompressionLevel.NoCompression
                    )
                    .OpenAsync(cancellation);
                await source.CopyToAsync(target, cancellation);
            }
        });
    }

    private static async Task<string> HashIn(ZipArchiveEntry part, CancellationToken cancellation)
    {
        if (part.Length != HashLength)
        {
            return "";
        }

        using var reader = new StreamReader(await part.OpenAsync(cancellation));
        return await reader.ReadToEndAsync(cancellation);
    }

    private async Task<Stream> Open(ZipArchiveEntry part, MediaRow? picture, CancellationToken cancellation) =>
        picture is null
            ? await part.OpenAsync(cancellation)
            : await media.OpenAsync(picture, cancellation)
                ?? throw new IOException($"The picture {picture.Id} is gone.");
}
