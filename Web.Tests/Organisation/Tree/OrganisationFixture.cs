using System.Runtime.CompilerServices;
using Grains.VirtualBranches;
using Microsoft.Extensions.DependencyInjection;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>
/// An enterprise that the branch covers, and how the routes of the tree and of enterprises are tried on it.
/// </summary>
public static class OrganisationFixture
{
    public const string Enterprise = "e-000000000000000matrix1";

    public const string Club = "l-0000000000000000000001";

    private static readonly ConditionalWeakTable<HubServer, Task> Set = [];
    private static int _requests;

    /// <summary>Registers the enterprise and founds the club, once in each hub.</summary>
    public static Task SetAsync(HubServer hub) => Set.GetValue(hub, FoundAsync);

    private static async Task FoundAsync(HubServer hub)
    {
        await hub
            .Services.GetRequiredService<EnterpriseService>()
            .Register(
                await hub.ActorAsync(Tenant.OfficerAbove),
                new RegisterEnterprise("r-scene", Enterprise, "矩阵企业", "", "", 10, Tenant.Branch)
            );
        // Led by an officer elsewhere, and nobody of the branch is in it.
        await hub
            .GrainFactory.GetGrain<IVirtualBranchGrain>(Club)
            .Submit(
                await hub.ActorAsync(Tenant.OfficerElsewhere),
                new FoundVirtual("r-scene-club", "矩阵社", "矩阵", "", null, true, 1, 1, null)
            );
    }

    /// <summary>The target of a row; null where it is none of these routes.</summary>
    public static string? Target(string path) =>
        path switch
        {
            "/api/org/tree" => $"/api/org/tree?parent={Tenant.Branch}",
            "/api/org/nodes/{id}/roster" => $"/api/org/nodes/{Tenant.Branch}/roster?day=2024-01-01",
            "/api/org/members/{id}/place" => $"/api/org/members/{Tenant.Spare.Id}/place?day=2024-01-01",
            "/api/nodes/{id}/clubs" or "/api/nodes/{id}/clubs/end" => path.Replace(
                "{id}",
                Tenant.Branch,
                StringComparison.Ordinal
            ),
            "/api/enterprises" => $"/api/enterprises?node={Tenant.Branch}",
            "/api/coverage"
            or "/api/transfers/pocket/sought"
            or "/api/transfers/pocket/grids"
            or "/api/transfers/pocket/namesakes" => $"{path}?node={Tenant.Branch}",
            _ when path.StartsWith("/api/gaps/", StringComparison.Ordinal)
                    || path.StartsWith("/api/instructors", StringComparison.Ordinal) => $"{path}?node={Tenant.Branch}",
            _ when path.StartsWith("/api/org/nodes", StringComparison.Ordinal) => path.Replace(
                "{id}",
                Tenant.Branch,
                StringComparison.Ordinal
            ),
            _ when path.StartsWith("/api/enterprises/", StringComparison.Ordinal) => path.Replace(
                "{id}",
                Enterprise,
                StringComparison.Ordinal
            ),
            _ => null,
        };

    /// <summary>
    /// Bodies of commands. Those that would end or move something ask for what a rule refuses afterwards (409, 400), so that
    /// the next row finds the same organisation: who may not do it at all has another answer before that.
    /// </summary>
    public static string? Body(string row)
    {
        var request = $"\"requestId\":\"r-matrix-{Interlocked.Increment(ref _requests)}\"";
        return row switch
        {
            "POST /api/org/nodes" =>
                $$"""{{{request}},"kind":"group","name":"矩阵{{_requests}}小组","parent":"{{Tenant.Branch}}"}""",
            "POST /api/org/nodes/{id}/rename" => $$"""{{{request}},"name":""}""",
            "POST /api/org/nodes/{id}/move" => $$"""{{{request}},"parent":"{{Tenant.Root}}"}""",
            "POST /api/org/nodes/{id}/merge" => $$"""{{{request}},"into":"{{Tenant.Branch}}"}""",
            "POST /api/org/nodes/{id}/dissolve" => $$"""{{{request}}}""",
            "POST /api/org/nodes/{id}/paper" => $$"""{{{request}},"change":0}""",
            "POST /api/org/nodes/{id}/restore" or "POST /api/members/{id}/decisions/withdraw" =>
                $$"""{{{request}},"reason":"录错了"}""",
            "POST /api/org/nodes/{id}/kind" => $$"""{{{request}},"kind":"branch"}""",
            "POST /api/censuses/{id}/reopen" => $$"""{{{request}},"closesAt":0}""",
            "POST /api/org/nodes/{id}/sector" => $$"""{{{request}}}""",
            "POST /api/nodes/{id}/clubs" or "POST /api/nodes/{id}/clubs/end" => $$"""{{{request}},"club":"{{Club}}"}""",
            "POST /api/enterprises" =>
                $$"""{{{request}},"id":"e-{{_requests:D22}}","name":"新企业{{_requests}}","staff":3,"node":"{{Tenant.Branch}}"}""",
            "POST /api/enterprises/{id}/amend" => $$"""{{{request}},"name":"矩阵企业","staff":11}""",
            "POST /api/enterprises/{id}/cover" => $$"""{{{request}},"node":"{{Tenant.Branch}}"}""",
            "POST /api/enterprises/{id}/declare" => $$"""{{{request}},"name":"申报{{_requests}}","category":"full"}""",
            "POST /api/enterprises/{id}/withdraw" => $$"""{{{request}},"id":"d-none"}""",
            "POST /api/enterprises/{id}/seat" =>
                $$"""{{{request}},"name":"查无此人","number":"{{Tenant.Spare.Number}}"}""",
            "POST /api/enterprises/{id}/mass"
            or "POST /api/enterprises/{id}/ties"
            or "POST /api/enterprises/{id}/visits"
            or "POST /api/ties/{id}/end"
            or "POST /api/nodes/{id}/workers"
            or "POST /api/coverage/policy"
            or "POST /api/members/{id}/invitation"
            or "POST /api/members/{id}/apart"
            or "POST /api/me/invitations/{id}" => $$"""{{{request}}}""",
            "POST /api/enterprises/{id}/end-seat" or "POST /api/enterprises/{id}/reopen" => $$"""{{{request}}}""",
            "POST /api/enterprises/{id}/end" => $$"""{{{request}},"to":"{{Tenant.Elsewhere}}"}""",
            _ => null,
        };
    }
}
