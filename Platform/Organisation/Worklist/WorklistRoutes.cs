using System.Text.Json;
using Platform.Http;

namespace Platform.Organisation;

public sealed record OutsideDecisionsView(IReadOnlyList<OutsideDecisionLine> Decisions);

/// <summary>What waits for an officer, whatever the feature; whoever may decide nothing finds nothing.</summary>
[Tags("Desks")]
[OpenToUnconfirmed]
public sealed class WorklistRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/desk", async (Acting acting, WorklistService service, CancellationToken cancellation) =>
                Answers.Ok(await service.Read(acting, cancellation))
            )
            .Shows(Shown.Request);
        api.MapLazyPost("/desk/put-off", async (PutOffLine request, Acting acting, WorklistService service) =>
            Answers.Done(await service.PutOff(acting, request))
        );
        api.MapLazyGet("/flows/{name}", async (string name, string? node, Acting acting, FlowQueries flows) =>
            Answers.Found(
                Enum.GetValues<Flow>().Where(it => JsonNamingPolicy.CamelCase.ConvertName($"{it}") == name).ToArray()
                    is [var flow]
                    ? await flows.WaitsFor(flow, acting, node)
                    : null
            )
        );
        api.MapLazyGet("/outside-decisions", async (Acting acting, FlowQueries flows) =>
                Answers.Found(
                    await flows.OutsideDecisions(acting) is { } lines ? new OutsideDecisionsView(lines) : null
                )
            )
            .Shows(Shown.Office);
    }
}
