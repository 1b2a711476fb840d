using System.IO.Compression;

namespace Modules.Supervision;

/// <summary>Sends the entries of several stored zips as one zip, without storing that.</summary>
internal sealed class JoinedZip(IEnumerable<string> parts, MediaStore media, Spool spool) : IResult
{
    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var cancellation = httpContext.RequestAborted;
        httpContext.Response.ContentType = "application/zip";
        // ZipArchive writes some of its headers synchronously, which Response.Body refuses.
        await using var body = httpContext.Response.BodyWriter.AsStream(leaveOpen: true);
        await using var whole = await ZipArchive.CreateAsync(
            body,
            ZipArchiveMode.Create,
            leaveOpen: true,
            null,
            cancellation
        );
        try
        {
            foreach (var part in parts)
            {
                await Append(whole, part, cancellation);
            }
        }
        catch
        {
            // Otherwise the zip would get its directory, and look complete.
            httpContext.Abort();
            throw;
        }
    }

    private async Task Append(ZipArchive whole, string part, CancellationToken cancellation)
    {
        await using var file = await Open(part, cancellation);
        await using var zip = await ZipArchive.CreateAsync(
            file,
            ZipArchiveMode.Read,
            leaveOpen: true,
            null,
            cancellation
        );
        foreach (var entry in zip.Entries)
        {
            var copy = whole.CreateEntry(entry.FullName, CompressionLevel.NoCompression);
            copy.LastWriteTime = entry.LastWriteTime;
            await using var source = await entry.OpenAsync(cancellation);
            await using var target = await copy.OpenAsync(cancellation);
            await source.CopyToAsync(target, cancellation);
        }
    }

    /// <summary>Bytes on another server can't be read as a zip is, so they are fetched first.</summary>
    private async Task<FileStream> Open(string part, CancellationToken cancellation)
    {
        if (
            await media.FindAsync(part, cancellation) is not { } row
            || await media.OpenAsync(row, cancellation) is not { } stored
        )
        {
            throw new IOException($"The zip {part} is gone.");
        }

        if (stored is FileStream local)
        {
            return local;
        }

        await using (stored)
        {
            return await spool.FillAsync(file => stored.CopyToAsync(file, cancellation));
        }
    }
}
