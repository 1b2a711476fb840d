using Modules;
using Platform.Http;

namespace Web.Reference;

/// <summary>
/// The route that lists every rule by which the hub may refuse a request. It needs no sign-in, because the list holds
/// no personal data.
/// </summary>
[Tags("Api")]
public sealed class RulesRoutes : IRoutes
{
    private static readonly RuleView[] All = [.. HubModules.Refusals.Select(RuleView.From)];

    public void Map(IEndpointRouteBuilder api) =>
        api.MapLazyGet("/rules", static () => Answers.Ok(All)).AllowAnonymous();
}
