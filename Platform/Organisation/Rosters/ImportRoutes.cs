using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Platform.Http;

namespace Platform.Organisation;

/// <summary>Rosters into the hub: a check, then the import of the very file that was checked.</summary>
[Tags("Data")]
[OpenToUnconfirmed]
public sealed class ImportRoutes : IRoutes
{
    /// <summary>Over the web; larger ones go in by <c>./hub import</c>.</summary>
    public const long MaxFile = 64L << 20;

    internal const string Lines = "application/x-ndjson";

    private const int DefaultRegion = 110108;
    private const int MaxId = 64;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost("/imports/check", (HttpContext context, Acting acting, int? region = null) =>
                CheckAsync(context, new Importer(acting), region)
            )
            .Shows(Shown.Roster)
            .TakesTable()
            .Produces<ImportLine>(contentType: Lines);
        api.MapLazyPost(
                "/imports",
                (
                    HttpContext context,
                    Acting acting,
                    string? requestId = null,
                    string? hash = null,
                    string? tree = null,
                    int? region = null
                ) => ImportAsync(context, new Importer(acting), requestId, hash, tree, region)
            )
            .Shows(Shown.Roster)
            .TakesTable()
            .Produces<ImportLine>(contentType: Lines);
        api.MapLazyGet("/imports/{id}", Fate);
    }

    internal static Task<IResult> CheckAsync(HttpContext context, Importer importer, int? region = null) =>
        TakeAsync(context, importer, region, (service, order, lines) =>
            service.CheckAsync(order, lines, context.RequestAborted)
        );

    internal static Task<IResult> ImportAsync(
        HttpContext context,
        Importer importer,
        string? requestId,
        string? hash,
        string? tree,
        int? region = null
    ) =>
        requestId is not { Length: > 0 and <= MaxId } || hash is not { Length: 64 } || tree is not { Length: 64 }
            ? TakeAsync(context, importer, region, null)
            : TakeAsync(context, importer, region, (service, order, lines) =>
                service.ImportAsync(order, requestId, hash, tree, lines, context.RequestAborted)
            );

    private static async Task<Answer<ImportFateView>> Fate(string id, HttpContext context, ImportService service)
    {
        var counts = await service.FateAsync(context.User.Member(), id);
        return Answers.Ok(new ImportFateView(counts is not null, counts));
    }

    private static async Task<IResult> TakeAsync(
        HttpContext context,
        Importer importer,
        int? region,
        Func<ImportService, ImportOrder, ImportLines, Task>? work
    )
    {
        // Asked before a byte of the body is read.
        var refusal =
            importer.Officer is { } officer && DataRights.Rolls(officer).Count == 0 ? RightRefusals.DataRolls
            : region is < 100_000 or > 999_999 ? ImportRefusals.Region
            : work is null ? CommonRefusals.Invalid
            : null;
        if (refusal is not null)
        {
            return Answers.Refused(refusal);
        }

        await using var spool = context.RequestServices.GetRequiredService<Spool>().Create();
        var (unreadable, choices) = await TableUpload.Receive(context, spool, MaxFile, CommonRefusals.TooLarge);
        if (unreadable is not null)
        {
            return Answers.Refused(unreadable);
        }

        await using var lines = new ImportLines(context.Response);
        try
        {
            var order = new ImportOrder(
                importer.Officer,
                spool,
                region ?? DefaultRegion,
                choices with
                {
                    Under = importer.Under ?? choices.Under,
                }
            )
            {
                Session =
                    importer.Officer is null || context.Features.Get<ApiToken>() is not null
                        ? null
                        : context.User.Session(),
            };
            await HeavyWork.Run(() => work!(context.RequestServices.GetRequiredService<ImportService>(), order, lines));
        }
        catch (Exception fault) when (fault is System.Data.Common.DbException or TimeoutException)
        {
            context.RequestServices.GetRequiredService<ILogger<ImportService>>().Fault(fault, "Importing a roster");
            // The transaction may have been committed when the connection broke: the client asks.
            await lines.RefuseAsync(CommonRefusals.Uncertain);
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
        {
            // Whoever hung up has imported nothing.
        }

        return Results.Empty;
    }
}

/// <summary>Who imports a roster.</summary>
/// <param name="Officer">Null while the hub is set up; the route has checked the secret of its link then.</param>
/// <param name="Under">The organisation to import into, whatever the request chooses.</param>
internal sealed record Importer(Actor? Officer, string? Under = null);
