using Microsoft.AspNetCore.Http.Features;

namespace Modules.Dues;

/// <summary>The minutes and documents that spending rests on.</summary>
[Tags("Funds")]
[PartOf(OptionalPart.Dues)]
[OpenToUnconfirmed]
internal sealed class EvidenceRoutes : IRoutes
{
    private const string Bytes = "application/octet-stream";

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/funds/minutes", async (string id, Acting acting, SpendingEvidence evidence) =>
            Answers.Found(await evidence.Minutes(acting, id) is { } minutes ? new CitableMinutesView(minutes) : null)
        );
        api.MapLazyPost("/nodes/{id}/funds/documents", Upload).Takes<Stream>(Bytes).Creates();
        api.MapLazyGet("/funds/entries/{id}/document", Download).Produces<Stream>(contentType: Bytes);
    }

    private static async Task<IResult> Download(
        string id,
        Acting acting,
        SpendingEvidence evidence,
        MediaStore media,
        HttpContext context
    ) =>
        await evidence.Document(acting, id) is { } upload
            ? await MediaRoutes.Serve(upload, context, media, context.RequestAborted)
            : Answers.Refused(CommonRefusals.NotFound);

    private static async Task<Answer<FundDocumentView>> Upload(
        string id,
        Acting acting,
        SpendingEvidence evidence,
        UploadAllowance allowance,
        Spool spool,
        MediaConverter converter,
        MediaStore media,
        HttpContext context,
        CancellationToken cancellation
    )
    {
        if (!await evidence.MaySpend(acting, id))
        {
            return CommonRefusals.NotFound;
        }

        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
        {
            size.MaxRequestBodySize = PictureUpload.MaxBody;
        }

        using var turn = await allowance.ReserveAsync(
            acting.Actor.Member,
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
            return FundsRefusals.Document;
        }

        if (await converter.HeicToJpegAsync(file, cancellation) is { } unconverted)
        {
            return unconverted;
        }

        if (await Recognise(file, acting.Actor.Member) is not { } document)
        {
            return FundsRefusals.Document;
        }

        return Answers.Created(new FundDocumentView((await media.SaveAsync(document, file, cancellation)).Id));
    }

    /// <summary>By its content. A picture is shown in the browser; a PDF gets a name and is downloaded.</summary>
    private static async Task<NewMedia?> Recognise(FileStream file, string owner)
    {
        var start = new byte[Math.Min(PictureHeader.Enough, file.Length)];
        file.Position = 0;
        await file.ReadExactlyAsync(start);
        if (start.AsSpan().StartsWith("%PDF-"u8))
        {
            return new NewMedia(owner, null, MediaPurpose.Invoice, null, "application/pdf", 0, 0) { Name = "票据.pdf" };
        }

        return PictureHeader.Read(start) is { Bomb: false } it
            ? new NewMedia(owner, null, MediaPurpose.Invoice, null, it.ContentType, it.Width, it.Height)
            : null;
    }
}

internal sealed record CitableMinutesView(IReadOnlyList<CitableMinutes> Minutes);

internal sealed record FundDocumentView(string Id);
