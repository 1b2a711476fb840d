using Microsoft.AspNetCore.Mvc;
using Modules.Registry;

namespace Modules.Study;

/// <summary>Hours, classes, online courses, certificates and training bases.</summary>
[Tags("Training")]
[PartOf(OptionalPart.Training)]
[OpenToUnconfirmed]
internal sealed class TrainingRoutes : IRoutes
{
    /// <summary>A plan with fifty questions is larger than other requests.</summary>
    private static readonly RequestSizeLimitAttribute PlanSize = new(512 * 1024);

    public void Map(IEndpointRouteBuilder api)
    {
        // Hours come from meetings too, and members may always see and dispute their own.
        MapHours(api.MapGroup("").AlwaysOn());
        MapParticipants(api);
        MapOrganisers(api);
        MapBases(api);
        api.MapLazyPost(
            "/training/bases/{id}/remove",
            async (string id, TrainingRequest request, Acting acting, TrainingBases bases) =>
                Answers.Done(await bases.Remove(acting, id, request))
        );
    }

    private static void MapHours(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
                "/me/hours",
                async Task<Answer<OwnTraining>> (int? year, Acting acting, Hours hours, Certificates certificates) =>
                    year is { } requested && !hours.IsYear(requested)
                        ? CommonRefusals.Invalid
                        : new OwnTraining(
                            await hours.Get(acting.Actor.Member, year ?? hours.ThisYear),
                            await certificates.OfMember(acting.Actor.Member)
                        )
            )
            .Shows(Shown.SignUp);
        api.MapLazyGet(
                "/corrections/{id}/hours",
                async Task<Answer<HourFigure>> (
                    string id,
                    Acting acting,
                    CorrectionService corrections,
                    Hours hours,
                    Showing showing
                ) =>
                    await corrections.Deciding(acting, id) is { Field: CorrectionField.Hours } found
                    && hours.ParseFigure(found.About) is var (year, kind)
                        ? showing.WithAccessLog(await hours.Figure(found.MemberId, year, kind), found.MemberId)
                        : CommonRefusals.NotFound
            )
            .Shows(Shown.Request, TrainingActions.Look);
        api.MapLazyGet(
                "/nodes/{id}/training/month",
                async Task<Answer<BranchMonth>> (
                    string id,
                    string? month,
                    Acting acting,
                    MonthLines months,
                    BranchHours branch
                ) =>
                    months.Shown(month) is not { } shown ? CommonRefusals.Invalid
                    : await branch.Find(acting, id, shown) is { } found ? found
                    : CommonRefusals.NotFound
            )
            .Shows(Shown.Attendance, TrainingActions.Look);
        api.MapLazyPost(
                "/nodes/{id}/training/offers",
                async (string id, OfferClass request, Acting acting, BranchHours branch) =>
                    Answers.Done(await branch.Offer(acting, id, request))
            )
            .PartOf(OptionalPart.Training);
        api.MapLazyPost(
            "/nodes/{id}/training/exemptions",
            async (string id, ExemptMember request, Acting acting, BranchHours branch) =>
                Answers.Done(await branch.Exempt(acting, id, request))
        );
        api.MapLazyGet("/training/policy", async (Acting acting, TrainingPolicies policies) =>
            Answers.Ok(new TrainingPolicyView(await policies.Latest(), Rights.AuthorizePolicy(acting) is null))
        );
        api.MapLazyPost(
            "/training/policy",
            async (SetTrainingPolicy request, Acting acting, TrainingPolicies policies) =>
                Answers.Done(await policies.Set(acting, request))
        );
    }

    private static void MapParticipants(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/training", async (Acting acting, ClassQueries classes, TrainingBases bases) =>
            Answers.Ok(new TrainingCatalogue(await classes.Catalogue(acting), await bases.For(acting)))
        );
        api.MapLazyGet("/training/classes/{id}", async (string id, Acting acting, ClassQueries classes) =>
                Found(await classes.View(acting, id))
            )
            .Shows(Shown.SignUp);
        api.MapLazyPost(
            "/training/classes/{id}/enrol",
            async (string id, TrainingRequest request, Acting acting, Enrolments enrolments) =>
                Answers.Done(await enrolments.Enrol(acting, id, request))
        );
        api.MapLazyPost(
            "/training/classes/{id}/leave",
            async (string id, TrainingRequest request, Acting acting, Enrolments enrolments) =>
                Answers.Done(await enrolments.Leave(acting, id, request))
        );
        api.MapLazyPost(
            "/training/classes/{id}/check-in",
            async (string id, CheckInByCode request, Acting acting, CheckIns checkIns) =>
                Answers.Done(await checkIns.ByCode(acting, id, request))
        );
        api.MapLazyPost(
            "/training/classes/{id}/exam/start",
            async (string id, TrainingRequest request, Acting acting, Exams exams) =>
                Answers.Done(await exams.Start(acting, id, request))
        );
        api.MapLazyPost(
            "/training/classes/{id}/exam/answer",
            async (string id, AnswerExam request, Acting acting, Exams exams) =>
                Answers.Done(await exams.Answer(acting, id, request))
        );
        api.MapLazyPost(
            "/training/classes/{id}/exam/hand-in",
            async (string id, TrainingRequest request, Acting acting, Exams exams) =>
                Answers.Done(await exams.HandIn(acting, id, request))
        );
        api.MapLazyGet("/training/certificates/{id}", async (string id, Certificates certificates) =>
                Found(await certificates.Verify(id))
            )
            .AlwaysOn()
            .AllowAnonymous();
    }

    private static void MapOrganisers(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
            "/nodes/{id}/training/classes",
            async Task<Answer<ClassList>> (string id, int? offset, Acting acting, ClassQueries classes) =>
                offset < 0 ? CommonRefusals.Invalid : Found(await classes.List(acting, id, offset ?? 0))
        );
        api.MapLazyPost(
                "/nodes/{id}/training/classes",
                async (string id, SaveClass request, Acting acting, Classes classes) =>
                    Created(await classes.Create(acting, id, request))
            )
            .WithMetadata(PlanSize)
            .Creates();
        api.MapLazyGet(
                "/training/classes/{id}/desk",
                async Task<Answer<ClassDesk>> (string id, Acting acting, ClassQueries classes, Showing showing) =>
                    await classes.Desk(acting, id) is { } desk
                        ? showing.WithAccessLog(desk, desk.Node)
                        : CommonRefusals.NotFound
            )
            .Shows(Shown.SignUp, TrainingActions.Look);
        api.MapLazyGet("/training/classes/{id}/code", async (string id, Acting acting, CheckIns checkIns) =>
            Found(await checkIns.Hall(acting, id))
        );
        api.MapLazyPost(
                "/training/classes/{id}",
                async (string id, SaveClass request, Acting acting, Classes classes) =>
                    Answers.Done(await classes.Save(acting, id, request))
            )
            .WithMetadata(PlanSize);
        api.MapLazyPost(
            "/training/classes/{id}/show-key",
            async (string id, TrainingRequest request, Acting acting, Classes classes) =>
                Answers.Done(await classes.ShowKey(acting, id, request))
        );
        api.MapLazyPost(
            "/training/classes/{id}/open",
            async (string id, TrainingRequest request, Acting acting, Classes classes) =>
                Answers.Done(await classes.Open(acting, id, request))
        );
        api.MapLazyPost(
            "/training/classes/{id}/restore",
            async (string id, TakeStepBack request, Acting acting, ClassRestoring classes) =>
                Answers.Done(await classes.Restore(acting, id, request))
        );
        api.MapLazyPost(
            "/training/classes/{id}/cancel",
            async (string id, CancelClass request, Acting acting, Classes classes) =>
                Answers.Done(await classes.Cancel(acting, id, request))
        );
        api.MapLazyPost(
            "/training/classes/{id}/places",
            async (string id, SetClassPlaces request, Acting acting, Enrolments enrolments) =>
                Answers.Done(await enrolments.SetPlaces(acting, id, request))
        );
        api.MapLazyPost(
            "/training/classes/{id}/remove",
            async (string id, RemoveParticipant request, Acting acting, Enrolments enrolments) =>
                Answers.Done(await enrolments.Remove(acting, id, request))
        );
        api.MapLazyPost(
            "/training/classes/{id}/attendance",
            async (string id, CheckInByName request, Acting acting, CheckIns checkIns) =>
                Answers.Done(await checkIns.ByName(acting, id, request))
        );
        api.MapLazyPost(
            "/training/classes/{id}/revoke",
            async (string id, RevokeCertificate request, Acting acting, Certificates certificates) =>
                Answers.Done(await certificates.Revoke(acting, id, request))
        );
    }

    private static void MapBases(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/training/bases", async (string id, Acting acting, TrainingBases bases) =>
            Found(await bases.OfNode(acting, id) is { } found ? new BaseList(found) : null)
        );
        api.MapLazyPost(
                "/nodes/{id}/training/bases",
                async (string id, SaveBase request, Acting acting, TrainingBases bases) =>
                    Created(await bases.Create(acting, id, request))
            )
            .Creates();
        api.MapLazyGet("/training/bases/{id}", async (string id, Acting acting, TrainingBases bases, Showing showing) =>
                await bases.View(acting, id) is { } view
                    ? Answers.Ok(showing.WithAccessLog(view, view.CanManage ? view.Node : null))
                    : CommonRefusals.NotFound
            )
            .Shows(Shown.SignUp, TrainingActions.Look);
        api.MapLazyPost(
            "/training/bases/{id}",
            async (string id, SaveBase request, Acting acting, TrainingBases bases) =>
                Answers.Done(await bases.Save(acting, id, request))
        );
        api.MapLazyPost(
                "/training/bases/{id}/visits",
                async (string id, AddVisit request, Acting acting, TrainingBases bases) =>
                    Created(await bases.AddVisit(acting, id, request))
            )
            .Creates();
        api.MapLazyPost(
            "/training/visits/{id}/book",
            async (string id, BookVisit request, Acting acting, TrainingBases bases) =>
                Answers.Done(await bases.Book(acting, id, request))
        );
        api.MapLazyPost(
            "/training/visits/{id}/cancel",
            async (string id, TrainingRequest request, Acting acting, TrainingBases bases) =>
                Answers.Done(await bases.CancelVisit(acting, id, request))
        );
    }

    private static Answer<T> Found<T>(T? value)
        where T : class => value is null ? CommonRefusals.NotFound : Answers.Ok(value);

    private static Answer<TrainingCreated> Created(CommandOutcome outcome) =>
        outcome.Refusal is { } refusal ? refusal : Answers.Created(new TrainingCreated(outcome.Result));
}

/// <summary>The member's hours in one year, and all their certificates.</summary>
internal sealed record OwnTraining(YearHours Hours, IReadOnlyList<Certificate> Certificates);

internal sealed record TrainingCatalogue(IReadOnlyList<ClassBrief> Classes, IReadOnlyList<BaseBrief> Bases);

internal sealed record BaseList(IReadOnlyList<BaseBrief> Bases);

internal sealed record TrainingPolicyView(TrainingPolicy Policy, bool CanChange);

internal sealed record TrainingCreated(string Id);
