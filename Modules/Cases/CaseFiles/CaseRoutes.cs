namespace Modules.Cases;

/// <summary>Cases of every kind, once they are filed. Each kind has a route of its own for filing.</summary>
[Tags("Cases")]
[OpenToUnconfirmed]
public sealed class CaseRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/me/cases", async (Acting acting, CaseLists desk, CancellationToken cancellation) =>
                Answers.Ok(
                    new OwnCasesView([
                        .. (await desk.GetAll(acting, threads: false, cancellation)).Select(CaseSummary.From),
                    ])
                )
            )
            .Shows(Shown.Request);
        api.MapLazyGet(
                "/cases",
                async (
                    Acting acting,
                    CaseLists desk,
                    string? after,
                    CancellationToken cancellation,
                    bool done = false
                ) => Answers.Ok(await desk.List(acting, done, after, cancellation))
            )
            .Shows(Shown.Request);
        api.MapLazyGet("/cases/{id}", Read).Shows(Shown.Request | Shown.Office, CaseActions.Look);
        api.MapLazyPost(
            "/cases/{id}/steps",
            async (string id, TakeCaseStep request, Acting acting, CaseService cases) =>
                Answers.Done(await cases.Take(CaseCaller.From(acting), id, request))
        );

        api.MapLazyPost("/case-code", (CaseCode request, HttpContext context, CaseCodes codes, CaseService cases) =>
                codes.Read(context, request.Code, async (id, caller) =>
                    await cases.Open(caller, id, context.RequestAborted) is { } file ? CaseView.From(file) : null
                )
            )
            .Shows(Shown.Request)
            .AllowAnonymous();
        api.MapLazyPost(
                "/case-code/steps",
                (StepByCode request, HttpContext context, CaseCodes codes, CaseService cases) =>
                    codes.Act(context, request.Code, async (id, caller) =>
                        request.Step is null ? CommonRefusals.Invalid : await cases.Take(caller, id, request.Step)
                    )
            )
            .AllowAnonymous();
        api.MapLazyPost(
                "/case-code/replace",
                (ReplaceCode request, HttpContext context, CaseCodes codes, CaseService cases) =>
                    codes.Act(context, request.Code, async (id, caller) =>
                        CaseCodes.SecretOf(request.Next) is { } secret
                            ? await cases.ReplaceCode(caller, id, request.RequestId, secret)
                            : CommonRefusals.Invalid
                    )
            )
            .AllowAnonymous();

        api.MapLazyGet(
                "/case-limits",
                async (Acting acting, CaseLimits limits, TimeProvider clock, CancellationToken cancellation) =>
                    Answers.Ok(
                        new CaseLimitsView(
                            await limits.All(clock.Now(), cancellation),
                            Rights.AuthorizePolicy(acting) is null
                        )
                    )
            )
            .Shows(Shown.Office);
        api.MapLazyPost("/case-limits", async (SetCaseLimit request, Acting acting, CaseLimits limits) =>
            Answers.Done(await limits.Set(acting, request))
        );
    }

    /// <summary>What a route that files a case answers.</summary>
    public static Answer<FiledCase> Filed(CommandOutcome outcome) =>
        outcome.Refusal ?? Answers.Ok(new FiledCase(outcome.Result));

    /// <summary>
    /// The desk's list has no names. They come with the case, so an officer's look at one is on record.
    /// </summary>
    private static async Task<Answer<CaseView>> Read(
        string id,
        Acting acting,
        CaseService cases,
        Showing showing,
        CancellationToken cancellation
    ) =>
        await cases.Open(CaseCaller.From(acting), id, cancellation) is not { } file
            ? CommonRefusals.NotFound
            : showing.WithAccessLog(CaseView.From(file), file.AtDesk ? file.Row.Node : null, id);
}

internal sealed record OwnCasesView(CaseSummary[] Items);

public sealed record FiledCase(string Id);

/// <summary>A code travels in the body, so that it stands in no address and no log.</summary>
public sealed record CaseCode(string? Code);

/// <param name="Next">Made by the holder's own device. From now on it is the only one that opens anything.</param>
public sealed record ReplaceCode(string? RequestId, string? Code, string? Next);

internal sealed record StepByCode(string? Code, TakeCaseStep? Step);

/// <param name="MaySet">The reader can add a version.</param>
internal sealed record CaseLimitsView(CaseLimitView[] Limits, bool MaySet);
