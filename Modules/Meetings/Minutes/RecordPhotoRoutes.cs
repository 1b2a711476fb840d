using Grains.Gatherings;
using Microsoft.AspNetCore.Http.Features;

namespace Modules.Meetings;

/// <summary>The photos and scans in a meeting's record.</summary>
[Tags("Minutes")]
[OpenToUnconfirmed]
internal sealed class RecordPhotoRoutes : IRoutes
{
    private const string Bytes = "application/octet-stream";
    private const int MaxName = 100;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost("/gatherings/{id}/record/photos", Upload).Takes<Stream>(Bytes);
        api.MapLazyGet("/gatherings/{id}/record/photos/{file}", Download)
            .ReadsRecord()
            .Produces<Stream>(contentType: Bytes);
    }

    private static async Task<IResult> Download(
        string file,
        Entrance? entrance,
        RecordPhotos photos,
        MediaStore media,
        HttpContext context
    ) =>
        entrance is not null && await photos.Find(entrance.Actor, entrance.Gathering, file) is { } upload
            ? await MediaRoutes.Serve(upload, context, media, context.RequestAborted)
            : Answers.Refused(CommonRefusals.NotFound);

    private static async Task<Answer> Upload(
        string? requestId,
        string? name,
        Entrance? entrance,
        RecordPhotos photos,
        UploadAllowance allowance,
        Spool spool,
        MediaConverter converter,
        HttpContext context
    )
    {
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
        {
            size.MaxRequestBodySize = PictureUpload.MaxBody;
        }

        if (
            (entrance is null ? CommonRefusals.NotFound : RecordEditing.Validate(entrance.Actor, entrance.Gathering)) is
            { } refusal
        )
        {
            return refusal;
        }

        var (actor, cancellation) = (entrance!.Actor, context.RequestAborted);
        using var turn = await allowance.ReserveAsync(
            actor.Member,
            context.Request.ContentLength ?? MediaStore.MaxBytes,
            ownLimit: false,
            cancellation
        );
        if (turn.Refusal is { } full)
        {
            return full;
        }

        await using var file = spool.Create();
        if (!await Spool.CopyAsync(context.Request.Body, file, MediaStore.MaxBytes, cancellation))
        {
            return RecordRefusals.Photo;
        }

        await SentContent.IncludeAsync(file, context.RequestAborted);
        if (await converter.HeicToJpegAsync(file, cancellation) is { } unconverted)
        {
            return unconverted;
        }

        var shown = PlainText.Clean(name) is { Length: > 0 } typed ? TableText.Shorten(typed, MaxName) : "照片";
        return Answers.Done(
            await Recognise(file, actor.Member) is { } kind
                ? await photos.Add(actor, entrance.Id, requestId, shown, kind, file)
                : RecordRefusals.Photo
        );
    }

    /// <summary>By its content. A picture is shown in the browser; a PDF gets a name and is downloaded.</summary>
    private static async Task<NewMedia?> Recognise(FileStream file, string owner)
    {
        var start = new byte[Math.Min(PictureHeader.Enough, file.Length)];
        file.Position = 0;
        await file.ReadExactlyAsync(start);
        if (start.AsSpan().StartsWith("%PDF-"u8))
        {
            return new NewMedia(owner, null, MediaPurpose.Record, null, "application/pdf", 0, 0)
            {
                Name = "扫描件.pdf",
            };
        }

        return PictureHeader.Read(start) is { Bomb: false } it
            ? new NewMedia(owner, null, MediaPurpose.Record, null, it.ContentType, it.Width, it.Height)
            : null;
    }
}
