namespace Modules.Elections;

/// <summary>The yearly evaluation of a branch's members (民主评议).</summary>
[Tags("Evaluations")]
[PartOf(OptionalPart.Elections)]
[OpenToUnconfirmed]
internal sealed class EvaluationRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/evaluations", async (string id, Acting acting, EvaluationQueries queries) =>
                Answers.Found(await queries.List(acting, id))
            )
            .Shows(Shown.Evaluation);
        api.MapLazyPost(
                "/nodes/{id}/evaluations",
                async (string id, StartEvaluation request, Acting acting, EvaluationService evaluations) =>
                    StartedView.Get(await evaluations.Start(acting, id, request))
            )
            .Creates();
        api.MapLazyGet("/evaluations/{id}", Read).Shows(Shown.Evaluation, EvaluationActions.Look);
        api.MapLazyPost(
            "/evaluations/{id}/form",
            async (string id, RateMembers request, Acting acting, EvaluationService evaluations) =>
                Answers.Done(await evaluations.Rate(acting, id, request))
        );
        api.MapLazyPost(
            "/evaluations/{id}/close",
            async (string id, CloseForms request, Acting acting, EvaluationService evaluations) =>
                Answers.Done(await evaluations.Close(acting, id, request))
        );
        api.MapLazyPost(
            "/evaluations/{id}/cancel",
            async (string id, Proceed request, Acting acting, EvaluationService evaluations) =>
                Answers.Done(await evaluations.Cancel(acting, id, request))
        );
        api.MapLazyPost(
            "/evaluations/{id}/grade",
            async (string id, SetGrade request, Acting acting, EvaluationService evaluations) =>
                Answers.Done(await evaluations.Set(acting, id, request))
        );
        api.MapLazyPost(
            "/evaluations/{id}/sheet",
            async (string id, GradeSheet request, Acting acting, GradeSheets sheets) =>
                Answers.Done(await sheets.Save(acting, id, request))
        );
        api.MapLazyPost(
            "/evaluations/{id}/release",
            async (string id, Proceed request, Acting acting, EvaluationService evaluations) =>
                Answers.Done(await evaluations.Release(acting, id, request))
        );
        api.MapLazyPost(
            "/evaluations/{id}/revise",
            async (string id, ReviseGrade request, Acting acting, EvaluationRevisions revisions) =>
                Answers.Done(await revisions.Revise(acting, id, request))
        );
        api.MapLazyPost(
            "/evaluations/{id}/recount",
            async (string id, RecountForms request, Acting acting, EvaluationRevisions revisions) =>
                Answers.Done(await revisions.Recount(acting, id, request))
        );
        api.MapLazyPost(
            "/evaluations/{id}/dispute",
            async (string id, GiveReason request, Acting acting, EvaluationService evaluations) =>
                Answers.Done(await evaluations.Dispute(acting, id, request))
        );
    }

    // While forms come in, the committee's page reads this again after each of them, and nobody has a grade yet.
    private static async Task<Answer<EvaluationView>> Read(
        string id,
        Acting acting,
        EvaluationQueries queries,
        Showing showing
    )
    {
        var view = await queries.Read(acting, id);
        var showsGrades = view is { Lines.Length: > 0, Evaluation.Stage: not EvaluationStage.Rating };
        return Answers.Found(showing.WithAccessLog(view, showsGrades ? view!.Evaluation.Node : null, id));
    }
}
