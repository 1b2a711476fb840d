using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.DependencyInjection;

namespace Modules.Cases;

/// <summary>The reporter's routes. Each is a POST, so that no address holds a word or a code.</summary>
[Tags("Disclosures")]
internal sealed class BoxRoutes : IRoutes
{
    /// <summary>Units are searched while people type.</summary>
    private const int SearchesPerTry = 4;

    /// <summary>A photographed page stays legible, and fits a seal of 1 MB.</summary>
    private static readonly PictureSize Evidence = new(2_000, 6_000, 1_000_000);

    /// <summary>Decoding takes up to 100 MB, and anybody can ask for it.</summary>
    private static readonly SemaphoreSlim Drawing = new(1, 1);

    public void Map(IEndpointRouteBuilder api)
    {
        var box = api.MapGroup(Unobserved.Page).AllowAnonymous().DisableRateLimiting();
        box.MapLazyPost("/units", static async (UnitSearch request, DeskFinder finder) =>
                Answers.Ok(await finder.Search(request.Word))
            )
            .AddEndpointFilter(Limited(SearchesPerTry));

        box.MapLazyPost("/readers", static async (CheckDisclosure request, DisclosureBox reports) =>
                Answers.Done(await reports.CheckReaders(request))
            )
            .AddEndpointFilter(Limited(SearchesPerTry));

        var coded = box.MapGroup("").AddEndpointFilter(Limited(1));
        coded.MapLazyPost("/send", static async (FileDisclosure request, DisclosureBox reports) =>
            Answers.Done(
                Receipt.TryRead(request.Receipt, out var receipt)
                    ? await reports.File(receipt, request)
                    : CommonRefusals.Invalid
            )
        );
        coded.MapLazyPost("/open", static async (OpenBox request, DisclosureBox reports) =>
            Answers.Found(Receipt.TryRead(request.Receipt, out var receipt) ? await reports.Open(receipt) : null)
        );
        coded.MapLazyPost("/add", static async (AddToBox request, DisclosureBox reports) =>
            Answers.Done(
                Receipt.TryRead(request.Receipt, out var receipt)
                    ? await reports.Add(receipt, request)
                    : CommonRefusals.NotFound
            )
        );
        coded.MapLazyPost("/picture", AddPicture);
    }

    private static Func<EndpointFilterInvocationContext, EndpointFilterDelegate, ValueTask<object?>> Limited(
        int times
    ) =>
        (call, next) =>
        {
            var services = call.HttpContext.RequestServices;
            var max = times * services.GetRequiredService<WebSettings>().DeclarationsPerAddress;
            return services
                .GetRequiredService<BoxThrottle>()
                .Allows($"{times} {Throttle.AddressOf(call.HttpContext)}", max)
                ? next(call)
                : new(Answers.Refused(CommonRefusals.TooMany, TimeSpan.FromMinutes(1)));
        };

    /// <summary>
    /// The body is the picture itself, so no file name comes with it. It is never written to a disk as it came.
    /// </summary>
    private static async Task<Answer> AddPicture(
        [FromHeader(Name = "X-Receipt")] string? code,
        HttpContext context,
        DisclosureBox reports,
        CancellationToken cancellation
    )
    {
        if (!Receipt.TryRead(code, out var receipt) || !await reports.Knows(receipt))
        {
            return CommonRefusals.NotFound;
        }

        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize =
            DisclosureRules.PictureBytes;
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body, cancellation);
        return await Redraw(body.ToArray(), cancellation) is { } picture
            ? Answers.Done(await reports.AddPicture(receipt, picture.Jpeg))
            : DisclosureRefusals.Picture;
    }

    private static async Task<SmallPicture?> Redraw(byte[] bytes, CancellationToken cancellation)
    {
        await Drawing.WaitAsync(cancellation);
        try
        {
            return PictureHeader.Read(bytes) is { Kind: not PictureKind.Gif }
                ? await HeavyWork.Compute(() => SmallPicture.From(bytes, Evidence))
                : null;
        }
        finally
        {
            Drawing.Release();
        }
    }
}

/// <summary>Part of a unit's name.</summary>
internal sealed record UnitSearch(string? Word);

/// <summary>Asks after a report.</summary>
internal sealed record OpenBox(string? Receipt)
{
    /// <summary>Never printed.</summary>
    public override string ToString() => nameof(OpenBox);
}
