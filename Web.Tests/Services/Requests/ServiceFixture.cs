using Microsoft.Extensions.DependencyInjection;
using Modules.Services;
using Web.Tests.Support;

namespace Web.Tests.Services;

/// <summary>
/// An agency in the branch's directory, and a request by "member" that the branch has not accepted yet. No row changes
/// them, so all share one.
/// </summary>
public sealed record ServiceFixture(string Agency = "ag-none", string Request = "cs-none")
{
    public static async Task<ServiceFixture> SetAsync(HubServer hub)
    {
        var agency = await hub
            .Services.GetRequiredService<AgencyService>()
            .Add(
                await hub.ActorAsync(Tenant.Officer),
                new AddAgency("r-matrix-agency", Tenant.Branch, AgencyKind.Agency, "物业")
            );
        var filed = await hub
            .Services.GetRequiredService<ServiceRequests>()
            .File(
                await hub.ActorAsync(Tenant.Member),
                new FileServiceRequest("r-matrix-request", null, "装修", "加隔断", false, null, null, null)
            );
        Assert.Null(agency.Refusal ?? filed.Refusal);
        return new ServiceFixture(agency.Result, filed.Result);
    }

    public string? Target(string path) =>
        path.Split('/') switch
        {
            [_, _, "agencies", "{id}", ..] => path.Replace("{id}", Agency, StringComparison.Ordinal),
            [_, _, "service-requests" or "service-pools", "{id}", ..] => path.Replace(
                "{id}",
                Request,
                StringComparison.Ordinal
            ),
            _ => null,
        };

    public static string? Body(string row) =>
        row.Split('/') switch
        {
            ["POST ", _, "agencies" or "service-requests" or "service-pools" or "desk-duty", ..]
            or ["POST ", _, "nodes", _, "desk-rota"] =>
                $$"""{"requestId":"{{Moves.Request()}}","node":"{{Tenant.Branch}}"}""",
            ["POST ", _, "agency-link", "parts" or "answers" or "replace"]
            or ["POST ", _, "case-code", "service", ..] => """{"code":"00000-00000-00000-00000"}""",
            _ => null,
        };
}
