using Microsoft.AspNetCore.Http.Features;

namespace Modules.Study;

/// <summary>
/// The resumable upload of a lesson's recording. It has the lesson's id, and only its sender can see it.
/// </summary>
[Tags("Media")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
internal sealed class UploadRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
            "/uploads/{id}",
            async Task<Answer<UploadProgress>> (
                string id,
                HttpContext context,
                ResumableUploads uploads,
                CancellationToken cancellation
            ) =>
                LessonRules.IsId(id)
                    ? new UploadProgress(await uploads.Received(context.User.Member(), id, cancellation))
                    : CommonRefusals.Invalid
        );
        api.MapLazyPost("/uploads/{id}", Append).Takes<Stream>("application/octet-stream");
    }

    private static async Task<Answer<UploadProgress>> Append(
        string id,
        long offset,
        HttpContext context,
        ResumableUploads uploads,
        UploadAllowance allowance,
        Spool spool,
        CancellationToken cancellation
    )
    {
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
        {
            // More than a part, so that the sender of a slightly larger one can still read the refusal.
            size.MaxRequestBodySize = 2 * ResumableUploads.MaxPart;
        }

        var member = context.User.Member();
        using var turn = await allowance.ReserveAsync(member, ResumableUploads.MaxPart, ownLimit: true, cancellation);
        if ((LessonRules.IsId(id) ? turn.Refusal : CommonRefusals.Invalid) is { } refused)
        {
            return refused;
        }

        await using var part = spool.Create();
        if (!await Spool.CopyAsync(context.Request.Body, part, ResumableUploads.MaxPart, cancellation))
        {
            return CommonRefusals.TooLarge;
        }

        var (refusal, received) = await uploads.Append(member, id, offset, part, cancellation);
        return refusal is null ? new UploadProgress(received) : refusal;
    }
}

/// <summary>How many bytes are stored. The next part starts there.</summary>
internal sealed record UploadProgress(long Received);
