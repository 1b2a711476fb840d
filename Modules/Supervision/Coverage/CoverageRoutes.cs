using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;
using Platform.Organisation;

namespace Modules.Supervision;

/// <summary>
/// Targets of coverage and demonstration units: read by who reads the node's figures, decided by its office or the one
/// above.
/// </summary>
[Tags("Coverage")]
[PartOf(OptionalPart.Enterprises)]
[OpenToUnconfirmed]
public sealed class CoverageRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/coverage/policy", Policy);
        api.MapLazyPost("/coverage/policy", async (SetCoveragePolicy asked, Acting by, CoveragePolicies policies) =>
            Answers.Done(await policies.Set(by, asked))
        );
        api.MapLazyGet("/nodes/{id}/targets", Targets);
        api.MapLazyPost(
            "/nodes/{id}/targets",
            async (string id, SetTarget asked, Acting by, CoverageService coverage) =>
                Answers.Done(await coverage.Set(by, id, asked))
        );
        api.MapLazyPost(
            "/nodes/{id}/targets/drop",
            async (string id, DropTarget asked, Acting by, CoverageService coverage) =>
                Answers.Done(await coverage.Drop(by, id, asked))
        );
        api.MapLazyGet("/nodes/{id}/demonstrations", Demonstrations);
        api.MapLazyPost(
            "/nodes/{id}/demonstrations",
            async (string id, AwardUnit asked, Acting by, CoverageService coverage) =>
                Answers.Done(await coverage.Award(by, id, asked))
        );
        api.MapLazyPost(
            "/nodes/{id}/demonstrations/review",
            async (string id, ReviewUnit asked, Acting by, CoverageService coverage) =>
                Answers.Done(await coverage.Review(by, id, asked))
        );
        api.MapLazyPost(
            "/nodes/{id}/demonstrations/revoke",
            async (string id, RevokeUnit asked, Acting by, CoverageService coverage) =>
                Answers.Done(await coverage.Revoke(by, id, asked))
        );
    }

    private static async Task<Answer<CoveragePolicyView>> Policy(
        Acting by,
        CoverageDoor door,
        CoveragePolicies policies,
        HubCalendar calendar,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var (top, refusal) = await door.Figures(by, null, cancellation);
        return top is null
            ? refusal!
            : new CoveragePolicyView(
                (await policies.On(top.Path, calendar.DateOf(clock.Now()), cancellation)).Version,
                await policies.Versions(top.Path, cancellation),
                Rights.AskPolicy(by) is null
            );
    }

    private static async Task<Answer<CoverageTargets>> Targets(
        string id,
        HttpContext context,
        StatisticsDoor door,
        CoverageService coverage,
        CancellationToken cancellation
    ) =>
        await door.OpenAsync(id, context.User.Member(), Line.Territorial, cancellation) is { } place
        && await coverage.Targets(place.Actor, place.Node, cancellation) is { } targets
            ? targets
            : Rulebook.NotFound;

    private static async Task<Answer<DemonstrationList>> Demonstrations(
        string id,
        HttpContext context,
        StatisticsDoor door,
        CoverageService coverage,
        CancellationToken cancellation
    ) =>
        await door.OpenAsync(id, context.User.Member(), Line.Territorial, cancellation) is { } place
            ? await coverage.Demonstrations(place.Actor, place.Node, cancellation)
            : Rulebook.NotFound;
}

/// <summary>The versions, the latest first; <paramref name="InForce"/> names the one that applies today.</summary>
public sealed record CoveragePolicyView(int InForce, CoveragePolicy[] Versions, bool MaySet);
