using Platform.Http;

namespace Platform.Organisation;

/// <summary>Tells apart the people whom a page shows, whichever route it has them from.</summary>
[Tags("Search")]
[OpenToUnconfirmed]
public sealed class NamesakeRoutes : IRoutes
{
    private const int MaxMembers = 100;

    public void Map(IEndpointRouteBuilder api) => api.MapLazyGet("/namesakes", Read);

    private static async Task<Answer<NamesakeHintsView>> Read(string? members, Acting acting, NamesakeHints namesakes)
    {
        var ids = (members ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries);
        return ids.Length > MaxMembers || !ids.All(static id => Shape.Id(id))
            ? CommonRefusals.Invalid
            : new NamesakeHintsView(await namesakes.Get(acting, ids));
    }
}

/// <param name="Hints">By member, for those who have a namesake.</param>
public sealed record NamesakeHintsView(Dictionary<string, NamesakeHint> Hints);
