using Microsoft.AspNetCore.Http.Features;

namespace Modules.Study;

/// <summary>Takes a file, a picture or pasted HTML for an item.</summary>
[Tags("Study.Import")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
internal sealed class TextImportRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) =>
        api.MapLazyPost("/study/items/{id}/import", Import).Takes<Stream>("application/octet-stream");

    private static async Task<Answer<ImportedText>> Import(
        string id,
        string? name,
        HttpContext context,
        Acting acting,
        StudyService study,
        StudyPictures pictures,
        UploadAllowance allowance,
        Spool spools,
        MediaConverter converter,
        DocumentConverter documents,
        CancellationToken cancellation
    )
    {
        if (await study.AuthorizeEdit(acting, id, cancellation) is { } refusal)
        {
            return refusal;
        }

        // A file that is somewhat too large may still arrive: otherwise the connection ends before its sender reads why.
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
        {
            size.MaxRequestBodySize = 2 * TextImport.MaxFileBytes;
        }

        if (context.Request.ContentLength > TextImport.MaxFileBytes)
        {
            return StudyRefusals.ImportSize;
        }

        using var turn = await allowance.ReserveAsync(
            acting.Actor.Member,
            context.Request.ContentLength ?? TextImport.MaxFileBytes,
            ownLimit: false,
            cancellation
        );
        if (turn.Refusal is { } full)
        {
            return full;
        }

        await using var spool = spools.Create();
        if (!await Spool.CopyAsync(context.Request.Body, spool, TextImport.MaxFileBytes, cancellation))
        {
            return StudyRefusals.ImportSize;
        }

        if (await converter.HeicToJpegAsync(spool, cancellation) is { } unconverted)
        {
            return unconverted;
        }

        try
        {
            var prose = await documents.ConvertAsync(spool, name, cancellation);
            return await prose.Finish(picture =>
                pictures.Store(acting.Actor.Member, id, picture.Jpeg, picture.Width, picture.Height, cancellation)
            );
        }
        catch (ImportRefusedException refused)
        {
            return refused.Refusal;
        }
    }
}
