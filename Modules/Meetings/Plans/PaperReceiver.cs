using Grains.Gatherings;
using Microsoft.AspNetCore.Http.Features;

namespace Modules.Meetings;

/// <summary>Takes a document that is the body of a request, and checks it by its content.</summary>
public sealed class PaperReceiver(UploadAllowance allowance, MediaConverter converter, Spool spool) : IWebFeature
{
    /// <summary>More than the limit, so that the sender of a larger file can still read the refusal.</summary>
    public static void AllowSize(HttpContext context)
    {
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
        {
            size.MaxRequestBodySize = 2 * PlanRules.MaxPaperBytes;
        }
    }

    /// <param name="store">Gets the name, with the extension that fits the content.</param>
    public async Task<Refusal?> Receive(
        HttpContext context,
        Actor actor,
        string? name,
        Func<string, Stream, Task<Refusal?>> store
    )
    {
        using var turn = await allowance.ReserveAsync(
            actor.Member,
            PlanRules.MaxPaperBytes,
            ownLimit: false,
            context.RequestAborted
        );
        if (turn.Refusal is { } full)
        {
            return full;
        }

        var title = Path.GetFileNameWithoutExtension(PlainText.Clean(name).Replace('\\', '/'));
        if (title.Length is 0 or > UploadLimits.FileNameLength)
        {
            return PlanRefusals.PaperName;
        }

        await using var file = spool.Create();
        if (!await Spool.CopyAsync(context.Request.Body, file, PlanRules.MaxPaperBytes, context.RequestAborted))
        {
            return PlanRefusals.PaperSize;
        }

        await SentContent.IncludeAsync(file, context.RequestAborted);
        return await converter.HeicToJpegAsync(file, context.RequestAborted)
            ?? (
                PaperFormat.ExtensionOf(file) is { } extension
                    ? await store(title + extension, file)
                    : PlanRefusals.PaperFormat
            );
    }
}
