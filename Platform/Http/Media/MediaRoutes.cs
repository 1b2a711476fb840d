using Microsoft.AspNetCore.Http.Features;
using Microsoft.Net.Http.Headers;

namespace Platform.Http;

/// <summary>
/// Pictures and recordings: taken in by content, served only to those who may see their gathering, consultation or
/// dossier.
/// </summary>
[Tags("Media")]
[OpenToUnconfirmed]
public sealed class MediaRoutes : IRoutes
{
    /// <summary>
    /// The browser keeps it and asks each time: what was hidden, or is no longer for this member, is not shown from a
    /// cache.
    /// </summary>
    private const string AskAgain = "private, no-cache";

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost("/media", Upload)
            .Takes<MediaForm>("multipart/form-data")
            .Produces<MediaView>(StatusCodes.Status201Created);
        api.MapLazyGet(
                "/media/{id}",
                (
                    string id,
                    HttpContext context,
                    IEnumerable<IMediaOwner> owners,
                    MediaStore media,
                    CancellationToken cancellation
                ) => Serve(id, thumb: false, context, owners, media, cancellation)
            )
            .Produces<Stream>(contentType: "application/octet-stream");
        api.MapLazyGet(
                "/media/{id}/thumb",
                (
                    string id,
                    HttpContext context,
                    IEnumerable<IMediaOwner> owners,
                    MediaStore media,
                    CancellationToken cancellation
                ) => Serve(id, thumb: true, context, owners, media, cancellation)
            )
            .Produces<Stream>(contentType: "application/octet-stream");
    }

    private static async Task<IResult> Upload(
        HttpContext context,
        IEnumerable<IMediaOwner> owners,
        UploadAllowance allowance,
        Spool spools,
        MediaConverter converter,
        MediaStore media,
        string? gathering,
        string? consultation,
        string? transfer,
        CancellationToken cancellation
    )
    {
        var member = context.User.Member();
        if (new[] { gathering, consultation, transfer }.Count(static place => place is { Length: > 0 }) != 1)
        {
            return Answers.Refused(CommonRefusals.Invalid);
        }

        var place = new MediaPlace(OrNull(gathering), OrNull(consultation), OrNull(transfer));
        var owner = owners.Single(owner => owner.Owns(place));
        // Asked before a byte of the body is read.
        if (await owner.AuthorizeUploadAsync(place, member, cancellation) is { } refusal)
        {
            return Answers.Refused(refusal);
        }

        var chat = gathering is { Length: > 0 } && RoomId.IsChat(gathering);
        var max =
            owner.TakesVideo ? PictureUpload.MaxVideoBody
            : owner.TakesFiles ? PictureUpload.MaxFileBody
            : PictureUpload.MaxBody;
        // Before a refusal too: where the rest of the body may not come in, the connection ends and nobody reads the refusal.
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
        {
            size.MaxRequestBodySize = max;
        }

        using var turn = await allowance.ReserveAsync(member, context.Request.ContentLength ?? max, chat, cancellation);
        if (turn.Refusal is { } full)
        {
            return Answers.Refused(full);
        }

        await using var upload = new PictureUpload(
            spools,
            converter,
            member,
            clips: gathering is { Length: > 0 },
            owner.TakesFiles
        );
        if (await upload.ReadAsync(context.Request, cancellation) is { } wrong)
        {
            return Answers.Refused(wrong);
        }

        try
        {
            return await Store(upload, media, member, place, cancellation);
        }
        catch (MediaTooLargeException) when (chat)
        {
            return Answers.Refused(MediaRefusals.ChatFull);
        }
    }

    private static string? OrNull(string? id) => string.IsNullOrEmpty(id) ? null : id;

    private static async Task<IResult> Store(
        PictureUpload upload,
        MediaStore media,
        string member,
        MediaPlace place,
        CancellationToken cancellation
    )
    {
        if (upload.File is { } file)
        {
            var kept = await media.SaveAsync(
                new NewMedia(member, place.Gathering, MediaPurpose.File, null, "application/octet-stream", 0, 0)
                {
                    Consultation = place.Consultation,
                    Name = upload.FileName,
                    Max = UploadLimits.MaxFile,
                },
                file,
                cancellation
            );
            return Answers.Created(new FileRef(kept.Id, kept.Name!, kept.Bytes));
        }

        if (upload.Clip is { } clip)
        {
            var kind = upload.ClipKind;
            var saved = await media.SaveAsync(
                new NewMedia(
                    member,
                    place.Gathering,
                    kind == ClipKind.Voice ? MediaPurpose.Voice : MediaPurpose.Video,
                    null,
                    clip.Recording.ContentType,
                    0,
                    0
                )
                {
                    Seconds = upload.Seconds,
                    Max = SpooledClip.MaxVideo,
                },
                clip.Open(),
                cancellation
            );
            return Answers.Created(new ClipRef(saved.Id, kind, upload.Seconds, saved.Bytes));
        }

        var picture = await SaveAsync(upload.Picture!, MediaPurpose.Original, null);
        if (upload.Thumb is { } thumb)
        {
            await SaveAsync(thumb, MediaPurpose.Thumb, picture.Id);
        }

        return Answers.Created(new MediaView(picture.Id, picture.Width, picture.Height));

        Task<MediaRow> SaveAsync(SpooledPicture spooled, MediaPurpose purpose, string? original)
        {
            var facts = spooled.Facts;
            var row = new NewMedia(
                member,
                place.Gathering,
                purpose,
                original,
                facts.ContentType,
                facts.Width,
                facts.Height
            )
            {
                Consultation = place.Consultation,
                Transfer = place.Transfer,
            };
            return media.SaveAsync(row, spooled.Open(), cancellation);
        }
    }

    private static async Task<IResult> Serve(
        string id,
        bool thumb,
        HttpContext context,
        IEnumerable<IMediaOwner> owners,
        MediaStore media,
        CancellationToken cancellation
    )
    {
        var member = context.User.Member();
        if (
            await media.FindAsync(id, cancellation) is not { Purpose: not MediaPurpose.Thumb } row
            || owners.SingleOrDefault(owner =>
                owner.Owns(new MediaPlace(row.Gathering, row.Consultation, row.Transfer))
            )
                is not { } owner
            || !await owner.MaySeeAsync(row, member, cancellation)
        )
        {
            return Answers.Refused(CommonRefusals.NotFound);
        }

        await owner.ServedAsync(row, member);
        // A picture without a thumbnail stands in for it.
        return await Serve(thumb ? await media.ThumbAsync(id, cancellation) ?? row : row, context, media, cancellation);
    }

    /// <summary>Sends an upload that the caller is known to be allowed to see.</summary>
    public static async Task<IResult> Serve(
        MediaRow row,
        HttpContext context,
        MediaStore media,
        CancellationToken cancellation
    )
    {
        var headers = context.Response.Headers;
        var tag = $"\"{row.Sha256}\"";
        headers.ContentSecurityPolicy = SecurityHeaders.Sandbox;
        headers.ContentDisposition = row
            is { Purpose: MediaPurpose.File or MediaPurpose.SelfReview }
                or { Purpose: MediaPurpose.Invoice or MediaPurpose.Record, Name: not null }
            ? new ContentDispositionHeaderValue("attachment") { FileNameStar = row.Name }.ToString()
            : "inline";
        headers.CacheControl = AskAgain;
        headers.ETag = tag;
        if (context.Request.Headers.IfNoneMatch.ToString().Contains(tag, StringComparison.Ordinal))
        {
            return Results.StatusCode(StatusCodes.Status304NotModified);
        }

        if (await media.OpenAsync(row, cancellation) is not { } bytes)
        {
            headers.Remove("ETag");
            return Answers.Refused(CommonRefusals.NotFound);
        }

        // A player asks for a part of a recording; a picture is read whole.
        return Results.Stream(
            bytes,
            row.ContentType,
            entityTag: new EntityTagHeaderValue(tag),
            enableRangeProcessing: true
        );
    }
}

/// <summary>What is sent: a picture, with a small one beside it, a recording, or a file.</summary>
public sealed record MediaForm(Stream? Picture, Stream? Thumb, Stream? Voice, Stream? Video, Stream? File);

/// <summary>A picture that was taken in.</summary>
public sealed record MediaView(string Media, int Width, int Height);
