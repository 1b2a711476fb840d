using Microsoft.AspNetCore.Http.Features;

namespace Modules.Meetings;

/// <summary>The form that holds for an organisation, absent where that is the hub's own layout, and what a form may ask for.</summary>
internal sealed record RecordFormView(RecordForm? Form, string[] Placeholders);

/// <summary>An office's own Word form for 会议记录.</summary>
[Tags("Documents")]
[OpenToUnconfirmed]
internal sealed class RecordFormRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/record-form", Read).Shows(Shown.Office);
        api.MapLazyGet("/nodes/{id}/record-form.docx", Download).Produces<Stream>(contentType: WordWriter.ContentType);
        api.MapLazyPost("/nodes/{id}/record-form", Upload).Takes<Stream>("application/octet-stream");
        api.MapLazyDelete("/nodes/{id}/record-form", Remove);
    }

    private static async Task<Answer<RecordFormView>> Read(
        string id,
        Acting acting,
        IOrganisationStore organisation,
        RecordForms forms
    ) =>
        await Kept(acting, id, organisation) is { } node
            ? new RecordFormView(await forms.For(node.Path), RecordFormFile.Placeholders)
            : CommonRefusals.NotFound;

    private static async Task<IResult> Download(
        string id,
        Acting acting,
        HttpContext context,
        IOrganisationStore organisation,
        RecordForms forms,
        MediaStore media
    )
    {
        if (await Kept(acting, id, organisation) is not { } node)
        {
            return Answers.Refused(CommonRefusals.NotFound);
        }

        return await forms.For(node.Path) is { } form && await media.FindAsync(form.Media) is { } row
            ? await MediaRoutes.Serve(row, context, media, context.RequestAborted)
            : new Download(
                TypedResults.File(await HeavyWork.Write(RecordFormFile.WriteSample), WordWriter.ContentType),
                "record-form.docx",
                "会议记录模板"
            );
    }

    private static async Task<Answer> Upload(
        string id,
        string? requestId,
        string? name,
        Acting acting,
        HttpContext context,
        IOrganisationStore organisation,
        RecordForms forms,
        UploadAllowance allowance,
        Spool spool
    )
    {
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
        {
            // More than the limit, so that the sender of a larger file can still read the refusal.
            size.MaxRequestBodySize = 4 * RecordForms.MaxBytes;
        }

        if (await Kept(acting, id, organisation) is not { } node)
        {
            return CommonRefusals.NotFound;
        }

        using var turn = await allowance.ReserveAsync(
            acting.Actor.Member,
            RecordForms.MaxBytes,
            ownLimit: false,
            context.RequestAborted
        );
        if (
            (
                turn.Refusal
                ?? (context.Request.ContentLength > RecordForms.MaxBytes ? DocumentRefusals.FormSize : null)
            ) is
            { } full
        )
        {
            return full;
        }

        await using var file = spool.Create();
        if (!await Spool.CopyAsync(context.Request.Body, file, RecordForms.MaxBytes, context.RequestAborted))
        {
            return DocumentRefusals.FormSize;
        }

        await SentContent.IncludeAsync(file, context.RequestAborted);
        var title = Path.GetFileNameWithoutExtension(PlainText.Clean(name).Replace('\\', '/'));
        return Answers.Done(
            await HeavyWork.Compute(() => RecordFormFile.Check(file))
                ?? await forms.Set(
                    acting,
                    node,
                    requestId,
                    $"{(title.Length is 0 or > UploadLimits.FileNameLength ? "会议记录模板" : title)}.docx",
                    file
                )
        );
    }

    private static async Task<Answer> Remove(
        string id,
        Acting acting,
        IOrganisationStore organisation,
        RecordForms forms
    ) =>
        Answers.Done(
            await Kept(acting, id, organisation) is { } node
                ? await forms.Remove(acting, node)
                : CommonRefusals.NotFound
        );

    private static async Task<NodeRow?> Kept(Actor actor, string id, IOrganisationStore organisation) =>
        await organisation.Node(id, default) is { } node && RecordForms.AuthorizeChange(actor, node) is null
            ? node
            : null;
}
