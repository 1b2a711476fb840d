using Grains;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Web.Core;

/// <summary>The closed catalogue of rules, for anyone: it holds no personal datum.</summary>
[Tags("Api")]
public sealed class RulesRoutes : IRoutes
{
    private static readonly RuleView[] All = [.. HubModules.Refusals.Select(RuleView.Of)];

    public void Map(IEndpointRouteBuilder api) => api.MapGet("/rules", static () => Answers.Ok(All)).AllowAnonymous();
}
