using Grains.Study;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;
using Storage;
using Web.Core;

namespace Web.Study;

/// <summary>Takes a file, a picture or pasted HTML for an item.</summary>
[Tags("Study.Import")]
[PartOf(OptionalPart.Study)]
public sealed class TextImportRoutes : IRoutes
{
    private static readonly TimeSpan MaxTime = TimeSpan.FromSeconds(30);

    /// <summary>
    /// One conversion at a time, so that imports cannot take a node's memory and cores from the rooms.
    /// </summary>
    private static readonly SemaphoreSlim Converter = new(1);

    public void Map(IEndpointRouteBuilder api) =>
        api.MapPost("/study/items/{id}/import", Import).Takes<Stream>("application/octet-stream");

    private static async Task<Answer<ImportedText>> Import(
        string id,
        string? name,
        HttpContext context,
        Acting by,
        StudyService study,
        StudyPictures pictures,
        UploadAllowance allowance,
        Spool spools,
        MediaConverter converter,
        CancellationToken cancellation
    )
    {
        if (await study.AskEdit(by, id, cancellation) is { } refusal)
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

        using var turn = await allowance.AskAsync(
            by.Actor.Member,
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
            var prose = await Convert(spool, name, cancellation);
            return await prose.Finish(picture =>
                pictures.Store(by.Actor.Member, id, picture.Jpeg, picture.Width, picture.Height, cancellation)
            );
        }
        catch (ImportRefusedException refused)
        {
            return refused.Refusal;
        }
    }

    private static async Task<ProseWriter> Convert(FileStream spool, string? name, CancellationToken cancellation)
    {
        await Converter.WaitAsync(cancellation);
        using var limit = new CancellationTokenSource(MaxTime);
        try
        {
            var file = new byte[spool.Length];
            spool.Position = 0;
            await spool.ReadExactlyAsync(file, cancellation);
            // On its own thread, because the pool has few.
            return await Task.Factory.StartNew(
                () => TextImport.Read(file, name, limit.Token),
                cancellation,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            );
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested)
        {
            throw new ImportRefusedException(StudyRefusals.ImportLength);
        }
        finally
        {
            Converter.Release();
        }
    }
}
