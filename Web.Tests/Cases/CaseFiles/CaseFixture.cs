using Microsoft.Extensions.DependencyInjection;
using Modules.Cases;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Cases;

/// <summary>
/// An appeal by "member" against the branch, which the committee has not accepted yet. No row changes it, so all share
/// one.
/// </summary>
public sealed record CaseFixture(string Appeal = "cs-none")
{
    public static async Task<CaseFixture> SetAsync(HubServer hub)
    {
        var typed = new TypedDecision(DecisionKind.Appraisal, Tenant.Branch, new DateOnly(2020, 1, 1), null);
        var filed = await hub
            .Services.GetRequiredService<AppealService>()
            .File(
                await hub.ActorAsync(Tenant.Member),
                new FileAppeal("r-matrix-appeal", null, typed, "对鉴定不服", "事实不清")
            );
        Assert.Null(filed.Refusal);
        return new CaseFixture(filed.Result);
    }

    public string? Target(string path) =>
        path.Split('/') is [_, _, "cases" or "appeals", "{id}", ..]
            ? path.Replace("{id}", Appeal, StringComparison.Ordinal)
            : null;

    public static string? Body(string row) =>
        row switch
        {
            "POST /api/cases/{id}/steps" => $$"""{"requestId":"{{Moves.Request()}}","step":"solved"}""",
            "POST /api/case-code" or "POST /api/case-code/steps" or "POST /api/case-code/replace" =>
                """{"code":"00000-00000-00000-00000"}""",
            "POST /api/case-limits"
            or "POST /api/appeals"
            or "POST /api/appeals/preview"
            or "POST /api/appeals/{id}/extend"
            or "POST /api/appeals/{id}/suspend" => $$"""{"requestId":"{{Moves.Request()}}"}""",
            _ => null,
        };
}
