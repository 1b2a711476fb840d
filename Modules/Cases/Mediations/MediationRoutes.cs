namespace Modules.Cases;

/// <summary>What mediations have beside the routes of all cases. A side without an account comes by its code.</summary>
[Tags("Mediations")]
[OpenToUnconfirmed]
internal sealed class MediationRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
                "/me/mediators",
                async (Acting acting, MediationQueries mediations, CancellationToken cancellation) =>
                    Answers.Ok(await mediations.Choices(acting, cancellation))
            )
            .Shows(Shown.Office);
        api.MapLazyPost("/mediations", async (RaiseMediation request, Acting acting, MediationService mediations) =>
            CaseRoutes.Filed(await mediations.Raise(acting, request))
        );
        api.MapLazyGet(
            "/mediations/{id}",
            async (string id, Acting acting, MediationQueries mediations, CancellationToken cancellation) =>
                Answers.Found(await mediations.Open(CaseCaller.From(acting), id, cancellation))
        );
        api.MapLazyGet("/mediations/{id}/namesakes", Namesakes).Shows(Shown.Request, CaseActions.Look);
        api.MapLazyPost(
            "/mediations/{id}/steps",
            async (string id, TakeMediationStep request, Acting acting, MediationService mediations) =>
                Answers.Done(
                    await mediations.Take(CaseCaller.From(acting), id, request, CaseCodes.SecretOf(request.Code))
                )
        );

        api.MapLazyPost(
                "/case-code/mediation",
                (CaseCode request, HttpContext context, CaseCodes codes, MediationQueries mediations) =>
                    codes.Read(context, request.Code, (id, caller) =>
                        mediations.Open(caller, id, context.RequestAborted)
                    )
            )
            .AllowAnonymous();
        api.MapLazyPost(
                "/case-code/mediation/steps",
                (MediationStepByCode request, HttpContext context, CaseCodes codes, MediationService mediations) =>
                    codes.Act(context, request.Code, async (id, caller) =>
                        request.Step is null ? CommonRefusals.Invalid : await mediations.Take(caller, id, request.Step)
                    )
            )
            .AllowAnonymous();
    }

    private static async Task<Answer<NamesakesView>> Namesakes(
        string id,
        string? side,
        Acting acting,
        MediationQueries mediations,
        Showing showing,
        CancellationToken cancellation
    ) =>
        await mediations.Namesakes(acting, id, side, cancellation) is not var (node, people)
            ? CommonRefusals.NotFound
            : showing.WithAccessLog(new NamesakesView(people), node, id);
}

internal sealed record MediationStepByCode(string? Code, TakeMediationStep? Step);

internal sealed record NamesakesView(IReadOnlyList<Namesake> Items);
