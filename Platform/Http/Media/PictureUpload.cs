using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Net.Http.Headers;

namespace Platform.Http;

/// <summary>
/// Takes a picture, a recording where <paramref name="clips"/> may be sent, or a file where <paramref name="files"/> may, out of a multipart body, part by part into spool files, each bounded and known by its own bytes. The
/// names and types that the sender claims are not read at all, but for what a file is called.
/// </summary>
public sealed class PictureUpload(Spool spools, MediaConverter converter, string member, bool clips, bool files)
    : IAsyncDisposable
{
    public const long MaxPicture = 10 * 1024 * 1024;
    public const long MaxThumb = 200 * 1024;

    /// <summary>Both pictures with the multipart frame around them.</summary>
    public const long MaxBody = MaxPicture + MaxThumb + (16 * 1024);

    /// <summary>The same for a room or chat, which takes videos.</summary>
    public const long MaxVideoBody = SpooledClip.MaxVideo + (16 * 1024);

    /// <summary>The same for a place that takes files, but no videos.</summary>
    public const long MaxFileBody = UploadLimits.MaxFile + (16 * 1024);

    private const int MaxParts = 8;
    private const int MaxBoundary = 100;
    private static readonly PictureSize ThumbSize = new(360, 360, MaxThumb);

    public SpooledPicture? Picture { get; private set; }

    public SpooledPicture? Thumb { get; private set; }

    public SpooledClip? Clip { get; private set; }

    public ClipKind ClipKind { get; private set; }

    public FileStream? File { get; private set; }

    public string FileName { get; private set; } = "";

    /// <summary>Length of the recording as measured.</summary>
    public int Seconds => Clip?.Recording is { Duration: > 0 } recording ? recording.Seconds : 0;

    /// <summary>
    /// Reads the whole body; a refusal where it is not a picture (with or without a thumbnail) within its limits.
    /// </summary>
    /// <exception cref="InvalidDataException">The multipart frame is broken.</exception>
    public async Task<Refusal?> ReadAsync(HttpRequest request, CancellationToken cancellation)
    {
        if (
            !MediaTypeHeaderValue.TryParse(request.ContentType, out var type)
            || !type.MediaType.Equals("multipart/form-data", StringComparison.OrdinalIgnoreCase)
            || HeaderUtilities.RemoveQuotes(type.Boundary) is not { Length: > 0 and <= MaxBoundary } boundary
        )
        {
            return MediaRefusals.Type;
        }

        var reader = new MultipartReader(boundary.Value!, request.Body);
        for (var parts = 0; await reader.ReadNextSectionAsync(cancellation) is { } section; parts++)
        {
            if (parts >= MaxParts)
            {
                return CommonRefusals.Invalid;
            }

            if (await TakeAsync(section, cancellation) is { } refusal)
            {
                return refusal;
            }
        }

        if (Picture is { IsConverted: true })
        {
            Thumb ??= await DrawThumbAsync(Picture, cancellation);
        }

        return File is not null
            ? Picture is null && Clip is null
                ? null
                : CommonRefusals.Invalid
            : Clip is not null
                ? Picture is null
                && Seconds > 0
                && Seconds <= (ClipKind == ClipKind.Video ? UploadLimits.VideoSeconds : UploadLimits.ClipSeconds)
                    ? null
                    : MediaRefusals.ClipSize
                : Picture is null
                    ? CommonRefusals.Invalid
                    : null;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var spooled in new IAsyncDisposable?[] { Picture, Thumb, Clip, File })
        {
            if (spooled is not null)
            {
                await spooled.DisposeAsync();
            }
        }
    }

    /// <summary>A browser that cannot read a picture cannot make its thumbnail either.</summary>
    private async Task<SpooledPicture?> DrawThumbAsync(SpooledPicture picture, CancellationToken cancellation)
    {
        var bytes = new byte[picture.Length];
        await picture.Open().ReadExactlyAsync(bytes, cancellation);
        using var small = new MemoryStream(
            await HeavyWork.Compute(() => SmallPicture.From(bytes, ThumbSize)?.Jpeg ?? [])
        );
        return (await SpooledPicture.TakeAsync(spools, null, small, MaxThumb, cancellation)).Picture;
    }

    /// <summary>Where a video can only go as a file, it is converted as one. If that fails, it goes as it is.</summary>
    private async Task<Refusal?> MakeViewableAsync(FileStream file, CancellationToken cancellation)
    {
        if (!clips)
        {
            await converter.HevcToH264Async(file, member, MediaRefusals.ClipSize, cancellation);
        }

        return file.Length > UploadLimits.MaxFile ? MediaRefusals.FileSize : null;
    }

    private async Task<Refusal?> TakeAsync(MultipartSection section, CancellationToken cancellation)
    {
        var name = section.GetContentDispositionHeader()?.Name.Value?.Trim('"');
        switch (name)
        {
            case "picture" when Picture is null:
                (Picture, var wrong) = await SpooledPicture.TakeAsync(
                    spools,
                    converter,
                    section.Body,
                    MaxPicture,
                    cancellation
                );
                return wrong;
            case "thumb" when Thumb is null:
                (Thumb, wrong) = await SpooledPicture.TakeAsync(spools, null, section.Body, MaxThumb, cancellation);
                return wrong;
            case "voice" or "video" when clips && Clip is null:
                ClipKind = name == "voice" ? ClipKind.Voice : ClipKind.Video;
                (Clip, wrong) = await SpooledClip.TakeAsync(
                    spools,
                    section.Body,
                    ClipKind == ClipKind.Voice ? SpooledClip.MaxVoice : SpooledClip.MaxVideo,
                    ClipKind == ClipKind.Voice
                        ? null
                        : file => converter.HevcToH264Async(file, member, MediaRefusals.ClipSize, cancellation),
                    cancellation
                );
                return wrong
                    ?? (Clip?.Recording.IsVideo == (ClipKind == ClipKind.Video) ? null : MediaRefusals.RecordingType);
            case "file" when files && File is null:
                FileName = PlainText.Clean(
                    section.GetContentDispositionHeader()?.FileNameStar.Value
                        ?? section.GetContentDispositionHeader()?.FileName.Value?.Trim('"')
                );
                File = spools.Create();
                return
                    FileName.Length is 0 or > UploadLimits.FileNameLength
                    || !await Spool.CopyAsync(section.Body, File, UploadLimits.MaxFile, cancellation)
                    ? MediaRefusals.FileSize
                    : await MakeViewableAsync(File, cancellation);
            case "seconds" or "width" or "height":
                // What the file itself says is believed instead.
                return null;
            default:
                return CommonRefusals.Invalid;
        }
    }
}
