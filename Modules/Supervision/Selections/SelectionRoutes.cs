using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;
using Platform.Organisation;

namespace Modules.Supervision;

/// <summary>双荐双考双选: the public page, the candidates, and those who choose among them.</summary>
[Tags("Selections")]
[PartOf(OptionalPart.Recruitment)]
[OpenToUnconfirmed]
public sealed class SelectionRoutes : IRoutes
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
                    ? Answers.Refused(Rulebook.TooMany, wait)
                    : Answers.Done(await candidates.Apply(null, id, request))
        );
        open.MapLazyPost("/applicant", async Task<Answer<OwnApplication>> (ByLink request, SelectionQueries selections) =>
                await selections.Own(request) is { } own ? own : ContactRefusals.LinkInvalid
            )
            .Shows(Shown.Request);
        open.MapLazyPost("/applicant/step", async (TakeCandidateStep request, Candidates candidates) =>
            Answers.Done(await candidates.Take(null, request))
        );
        open.MapLazyPost("/enterprise-contact/choice", async (ChooseCandidate request, SelectionService selections) =>
            Answers.Done(await selections.Choose(request))
        );

        api.MapLazyGet("/me/selections", async (Acting by, SelectionQueries selections) =>
                Answers.Ok(await selections.Own(by.Actor.Member))
            )
            .Shows(Shown.Request);
        api.MapLazyPost("/me/selections/step", async (TakeCandidateStep request, Acting by, Candidates candidates) =>
            Answers.Done(await candidates.Take(by, request with { Link = null }))
        );

        api.MapLazyGet(
            "/selections",
            async Task<Answer<SelectionPost[]>> (int? skip, Acting by, SelectionQueries selections) =>
                DeskScope.PathsOf(by).Length == 0 ? RightRefusals.PersonnelOnly : await selections.Of(by, skip ?? 0)
        );
        api.MapLazyPost(
            "/selections",
            async Task<Answer<SelectionOpened>> (OpenSelection request, Acting by, SelectionService selections) =>
                await selections.Open(by, request) is var opened && opened.Refusal is { } refusal
                    ? refusal
                    : new SelectionOpened(opened.Result)
        );
        api.MapLazyGet("/selections/{id}", Read).Shows(Shown.Request, SelectionActions.Look);
        var one = api.MapGroup("/selections/{id}");
        one.MapLazyPost("/apply", async (string id, EnterSelection request, Acting by, Candidates candidates) =>
            Answers.Done(await candidates.Apply(by, id, request))
        );
        one.MapLazyPost("/recommend", async (string id, EnterSelection request, Acting by, Candidates candidates) =>
            Answers.Done(await candidates.Recommend(by, id, request))
        );
        one.MapLazyPost("/examiner", async (string id, NameExaminer request, Acting by, SelectionService selections) =>
            Answers.Done(await selections.Name(by, id, request))
        );
        one.MapLazyPost("/mark", async (string id, GiveScore request, Acting by, SelectionService selections) =>
            Answers.Done(await selections.Mark(by, id, request))
        );
        one.MapLazyPost("/examine", async (string id, GiveScore request, Acting by, SelectionService selections) =>
            Answers.Done(await selections.Examine(by, id, request))
        );
        one.MapLazyPost(
            "/dispute",
            async (string id, AnswerScoreDispute request, Acting by, SelectionService selections) =>
                Answers.Done(await selections.Answer(by, id, request))
        );
        one.MapLazyPost("/decide", async (string id, DecideCandidate request, Acting by, SelectionService selections) =>
            Answers.Done(await selections.Decide(by, id, request))
        );
        one.MapLazyPost("/end", async (string id, EndSelection request, Acting by, SelectionService selections) =>
            Answers.Done(await selections.End(by, id, request))
        );
        one.MapLazyPost("/reopen", async (string id, TakeStepBack request, Acting by, SelectionReopening reopening) =>
            Answers.Done(await reopening.Reopen(by, id, request))
        );
        one.MapLazyPost("/install", async (string id, InstallChosen request, Acting by, SelectionService selections) =>
            Answers.Done(await selections.Install(by, id, request))
        );
        api.MapLazyPost(
            "/selections/{id}/correct-mark",
            async (string id, CorrectTestScore request, Acting by, SelectionAmendments amendments) =>
                Answers.Done(await amendments.CorrectScore(by, id, request))
        );
        api.MapLazyPost(
            "/selections/{id}/undecide",
            async (string id, UndecideCandidate request, Acting by, SelectionAmendments amendments) =>
                Answers.Done(await amendments.Undecide(by, id, request))
        );
    }

    private static async Task<Answer<SelectionDesk>> Read(
        string id,
        Acting by,
        SelectionQueries selections,
        Showing showing
    ) =>
        await selections.Desk(by, id) is not { } desk
            ? Rulebook.NotFound
            : showing.Look(desk, desk.Candidates.Length > 0 ? id : null);
}

public sealed record SelectionOpened(string Id);
