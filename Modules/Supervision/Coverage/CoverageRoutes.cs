namespace Modules.Supervision;

/// <summary>
/// Targets of coverage and demonstration units: read by who reads the node's figures, decided by its office or the one
/// above.
/// </summary>
[Tags("Coverage")]
[PartOf(OptionalPart.Enterprises)]
[OpenToUnconfirmed]
internal sealed class CoverageRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/coverage/policy", Policy);
        api.MapLazyPost(
            "/coverage/policy",
            async (SetCoveragePolicy request, Acting acting, CoveragePolicies policies) =>
                Answers.Done(await policies.Set(acting, request))
        );
        api.MapLazyGet("/nodes/{id}/targets", Targets);
        api.MapLazyPost(
            "/nodes/{id}/targets",
            async (string id, SetTarget request, Acting acting, CoverageService coverage) =>
                Answers.Done(await coverage.Set(acting, id, request))
        );
        api.MapLazyPost(
            "/nodes/{id}/targets/drop",
            async (string id, DropTarget request, Acting acting, CoverageService coverage) =>
                Answers.Done(await coverage.Drop(acting, id, request))
        );
        api.MapLazyGet("/nodes/{id}/demonstrations", Demonstrations);
        api.MapLazyPost(
            "/nodes/{id}/demonstrations",
            async (string id, AwardUnit request, Acting acting, CoverageService coverage) =>
                Answers.Done(await coverage.Award(acting, id, request))
        );
        api.MapLazyPost(
            "/nodes/{id}/demonstrations/review",
            async (string id, ReviewUnit request, Acting acting, CoverageService coverage) =>
                Answers.Done(await coverage.Review(acting, id, request))
        );
        api.MapLazyPost(
            "/nodes/{id}/demonstrations/revoke",
            async (string id, RevokeUnit request, Acting acting, CoverageService coverage) =>
                Answers.Done(await coverage.Revoke(acting, id, request))
        );
    }

    private static async Task<Answer<CoveragePolicyView>> Policy(
        Acting acting,
        CoverageAccess access,
        CoveragePolicies policies,
        HubCalendar calendar,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var (top, refusal) = await access.Figures(acting, null, cancellation);
        return top is null
            ? refusal!
            : new CoveragePolicyView(
                (await policies.On(top.Path, calendar.DateOf(clock.Now()), cancellation)).Version,
                await policies.Versions(top.Path, cancellation),
                Rights.AuthorizePolicy(acting) is null
            );
    }

    private static async Task<Answer<CoverageTargets>> Targets(
        string id,
        HttpContext context,
        StatisticsAccess access,
        CoverageService coverage,
        CancellationToken cancellation
    ) =>
        await access.OpenAsync(id, context.User.Member(), Line.Territorial, cancellation) is { } place
        && await coverage.Targets(place.Actor, place.Node, cancellation) is { } targets
            ? targets
            : CommonRefusals.NotFound;

    private static async Task<Answer<DemonstrationList>> Demonstrations(
        string id,
        HttpContext context,
        StatisticsAccess access,
        CoverageService coverage,
        CancellationToken cancellation
    ) =>
        await access.OpenAsync(id, context.User.Member(), Line.Territorial, cancellation) is { } place
            ? await coverage.Demonstrations(place.Actor, place.Node, cancellation)
            : CommonRefusals.NotFound;
}

/// <summary>The versions, the latest first; <paramref name="InForce"/> names the one that applies today.</summary>
internal sealed record CoveragePolicyView(int InForce, CoveragePolicy[] Versions, bool MaySet);
