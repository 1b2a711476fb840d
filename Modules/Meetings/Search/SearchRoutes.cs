using System.Globalization;

namespace Modules.Meetings;

/// <summary>What somebody looks for.</summary>
/// <param name="After">The <c>next</c> of the page before.</param>
internal sealed record SearchFor([Text(SearchWords.MaxCodePoints)] string? Words, [Optional] string? After);

/// <summary>
/// Searches what the member may read. The words come in the body: addresses are kept by proxies and browsers.
/// </summary>
[Tags("Search")]
[OpenToUnconfirmed]
internal sealed class SearchRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) => api.MapLazyPost("/search", Find).Shows(Shown.Speech);

    private static async Task<Answer<SearchPage>> Find(
        SearchFor request,
        Acting acting,
        SearchQueries search,
        CancellationToken cancellation
    )
    {
        var before = long.MaxValue;
        return PlainText.CodePoints(request.Words ?? "") > SearchWords.MaxCodePoints ? SearchRefusals.Long
            : SearchWords.From(request.Words ?? "") is not { } words ? SearchRefusals.Short
            : request.After is { } after
            && !long.TryParse(after, NumberStyles.None, CultureInfo.InvariantCulture, out before)
                ? CommonRefusals.Invalid
            : await search.Find(acting, words, before, cancellation);
    }
}
