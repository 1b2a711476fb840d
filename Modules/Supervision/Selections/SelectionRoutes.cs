namespace Modules.Supervision;

/// <summary>双荐双考双选: the public page, the candidates, and those who choose among them.</summary>
[Tags("Selections")]
[PartOf(OptionalPart.Recruitment)]
[OpenToUnconfirmed]
internal sealed class SelectionRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        var open = api.MapGroup("").AllowAnonymous();
        open.MapLazyGet("/vacancies", async (int? skip, SelectionQueries selections) =>
            Answers.Ok(await selections.Posts(skip ?? 0))
        );
        open.MapLazyGet("/vacancies/{id}", async (string id, SelectionQueries selections) =>
            Answers.Found(await selections.Post(id))
        );
        open.MapLazyPost(
            "/vacancies/{id}/apply",
            async Task<Answer> (
                string id,
                EnterSelection request,
                HttpContext context,
                DeclarationThrottle throttle,
                Candidates candidates
            ) =>
                throttle.Count(Throttle.AddressOf(context)) is { } wait
                    ? Answers.Refused(CommonRefusals.TooMany, wait)
                    : Answers.Done(await candidates.Apply(null, id, request))
        );
        open.MapLazyPost(
                "/applicant",
                async Task<Answer<OwnApplication>> (ByLink request, SelectionQueries selections) =>
                    await selections.Own(request) is { } own ? own : ContactRefusals.LinkInvalid
            )
            .Shows(Shown.Request);
        open.MapLazyPost("/applicant/step", async (TakeCandidateStep request, Candidates candidates) =>
            Answers.Done(await candidates.Take(null, request))
        );
        open.MapLazyPost("/enterprise-contact/choice", async (ChooseCandidate request, SelectionService selections) =>
            Answers.Done(await selections.Choose(request))
        );

        api.MapLazyGet("/me/selections", async (Acting acting, SelectionQueries selections) =>
                Answers.Ok(await selections.Own(acting.Actor.Member))
            )
            .Shows(Shown.Request);
        api.MapLazyPost(
            "/me/selections/step",
            async (TakeCandidateStep request, Acting acting, Candidates candidates) =>
                Answers.Done(await candidates.Take(acting, request with { Link = null }))
        );

        api.MapLazyGet(
            "/selections",
            async Task<Answer<SelectionPost[]>> (int? skip, Acting acting, SelectionQueries selections) =>
                OfficerScope.PathsOf(acting).Length == 0
                    ? RightRefusals.PersonnelOnly
                    : await selections.GetAll(acting, skip ?? 0)
        );
        api.MapLazyPost(
            "/selections",
            async Task<Answer<SelectionOpened>> (OpenSelection request, Acting acting, SelectionService selections) =>
                await selections.Open(acting, request) is var opened && opened.Refusal is { } refusal
                    ? refusal
                    : new SelectionOpened(opened.Result)
        );
        api.MapLazyGet("/selections/{id}", Read).Shows(Shown.Request, SelectionActions.Look);
        var one = api.MapGroup("/selections/{id}");
        one.MapLazyPost("/apply", async (string id, EnterSelection request, Acting acting, Candidates candidates) =>
            Answers.Done(await candidates.Apply(acting, id, request))
        );
        one.MapLazyPost("/recommend", async (string id, EnterSelection request, Acting acting, Candidates candidates) =>
            Answers.Done(await candidates.Recommend(acting, id, request))
        );
        one.MapLazyPost(
            "/examiner",
            async (string id, NameExaminer request, Acting acting, SelectionService selections) =>
                Answers.Done(await selections.Name(acting, id, request))
        );
        one.MapLazyPost("/mark", async (string id, GiveScore request, Acting acting, SelectionService selections) =>
            Answers.Done(await selections.Mark(acting, id, request))
        );
        one.MapLazyPost("/examine", async (string id, GiveScore request, Acting acting, SelectionService selections) =>
            Answers.Done(await selections.Examine(acting, id, request))
        );
        one.MapLazyPost(
            "/dispute",
            async (string id, AnswerScoreDispute request, Acting acting, SelectionService selections) =>
                Answers.Done(await selections.Answer(acting, id, request))
        );
        one.MapLazyPost(
            "/decide",
            async (string id, DecideCandidate request, Acting acting, SelectionService selections) =>
                Answers.Done(await selections.Decide(acting, id, request))
        );
        one.MapLazyPost("/end", async (string id, EndSelection request, Acting acting, SelectionService selections) =>
            Answers.Done(await selections.End(acting, id, request))
        );
        one.MapLazyPost(
            "/reopen",
            async (string id, TakeStepBack request, Acting acting, SelectionReopening reopening) =>
                Answers.Done(await reopening.Reopen(acting, id, request))
        );
        one.MapLazyPost(
            "/install",
            async (string id, InstallChosen request, Acting acting, SelectionService selections) =>
                Answers.Done(await selections.Install(acting, id, request))
        );
        api.MapLazyPost(
            "/selections/{id}/correct-mark",
            async (string id, CorrectTestScore request, Acting acting, SelectionAmendments amendments) =>
                Answers.Done(await amendments.CorrectScore(acting, id, request))
        );
        api.MapLazyPost(
            "/selections/{id}/undecide",
            async (string id, UndecideCandidate request, Acting acting, SelectionAmendments amendments) =>
                Answers.Done(await amendments.Undecide(acting, id, request))
        );
    }

    private static async Task<Answer<SelectionDesk>> Read(
        string id,
        Acting acting,
        SelectionQueries selections,
        Showing showing
    ) =>
        await selections.Desk(acting, id) is not { } desk
            ? CommonRefusals.NotFound
            : showing.WithAccessLog(desk, desk.Candidates.Length > 0 ? id : null);
}

internal sealed record SelectionOpened(string Id);
