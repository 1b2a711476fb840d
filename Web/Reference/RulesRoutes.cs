using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Modules;
using Platform.Http;

namespace Web.Reference;

/// <summary>The closed catalogue of rules, for anyone: it holds no personal datum.</summary>
[Tags("Api")]
public sealed class RulesRoutes : IRoutes
{
    private static readonly RuleView[] All = [.. HubModules.Refusals.Select(RuleView.From)];

    public void Map(IEndpointRouteBuilder api) =>
        api.MapLazyGet("/rules", static () => Answers.Ok(All)).AllowAnonymous();
}
