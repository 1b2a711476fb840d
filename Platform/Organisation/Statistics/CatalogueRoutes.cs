using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// The catalogue's figures of a period, for officers on either line, and what members state for them.
/// </summary>
[Tags("Statistics")]
[OpenToUnconfirmed]
public sealed class CatalogueRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/definitions", static (Catalogue catalogue) => Answers.Ok(catalogue.All));
        api.MapLazyGet("/nodes/{id}/figures", Figures);
        api.MapLazyGet("/nodes/{id}/figures/parts", Parts);
        api.MapLazyGet("/me/work", async (Acting acting, StatedFigures stated, CancellationToken cancellation) =>
            Answers.Ok(await stated.Get(acting.Actor.Member, cancellation))
        );
        api.MapLazyPost("/me/work", async (WorkStatement said, Acting acting, StatedFigures stated) =>
            Answers.Done(await stated.State(acting, said))
        );
    }

    private static async Task<Answer<PeriodFigures>> Figures(
        string id,
        string? period,
        Acting acting,
        StatisticsAccess access,
        Catalogue catalogue,
        CancellationToken cancellation
    ) =>
        await access.OpenOnRecordAsync(id, acting, cancellation) is not { } place ? CommonRefusals.NotFound
        : !place.Officer ? RightRefusals.OfficerOnly
        : Period.Parse(period) is not { } requested ? CommonRefusals.Invalid
        : await catalogue.Figures(place.Node, requested, cancellation);

    private static async Task<Answer<FigureParts>> Parts(
        string id,
        string? figure,
        string? period,
        int? offset,
        Acting acting,
        StatisticsAccess access,
        Catalogue catalogue,
        CancellationToken cancellation
    ) =>
        await access.OpenOnRecordAsync(id, acting, cancellation) is not { } place ? CommonRefusals.NotFound
        : !place.Officer ? RightRefusals.OfficerOnly
        : Period.Parse(period) is not { } requested || catalogue.Find(figure) is not { } definition || offset < 0
            ? CommonRefusals.Invalid
        : await catalogue.Parts(definition, place.Node, requested, offset ?? 0, cancellation);
}
