namespace Modules.Elections;

/// <summary>An evaluation's 登记表 and 汇总表 as Word files.</summary>
[Tags("Evaluations")]
[PartOf(OptionalPart.Elections)]
[OpenToUnconfirmed]
internal sealed class EvaluationFileRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/evaluations/{id}/forms.docx", Forms)
            .Shows(Shown.Evaluation, EvaluationActions.Export)
            .Produces<Stream>(contentType: WordWriter.ContentType);
        api.MapLazyGet("/evaluations/{id}/summary.docx", Summary)
            .Shows(Shown.Evaluation, EvaluationActions.Export)
            .Produces<Stream>(contentType: WordWriter.ContentType);
    }

    private static async Task<IResult> Forms(
        string id,
        string? member,
        Acting acting,
        EvaluationQueries queries,
        Showing showing
    )
    {
        var view = await queries.Read(acting, id);
        var people = Array.FindAll(view?.People ?? [], it => member is null || it.Member == member);
        if (view is null || people.Length == 0)
        {
            return Answers.Refused(CommonRefusals.NotFound);
        }

        return await Send(view, showing, ("forms", "登记表"), file => EvaluationForms.Write(file, view, people));
    }

    private static async Task<IResult> Summary(string id, Acting acting, EvaluationQueries queries, Showing showing) =>
        await queries.Read(acting, id) switch
        {
            null => Answers.Refused(CommonRefusals.NotFound),
            { Lines: [] } => Answers.Refused(ElectionRefusals.Committee),
            var view => await Send(view, showing, ("summary", "汇总表"), file =>
                EvaluationSummary.WriteAlone(file, view)
            ),
        };

    private static async Task<IResult> Send(
        EvaluationView view,
        Showing showing,
        (string Plain, string Readable) name,
        Action<Stream> write
    )
    {
        var evaluation = view.Evaluation;
        // A member gets only their own form.
        showing.LogAccessTo(view.People is [] or [_] ? [] : [evaluation.Node], evaluation.Id);

        return new Download(
            TypedResults.File(await HeavyWork.Write(write), WordWriter.ContentType),
            $"evaluation-{name.Plain}-{evaluation.Id}.docx",
            view.NodeName,
            $"{evaluation.Year}年度民主评议党员{name.Readable}{(evaluation.Stage < EvaluationStage.Review ? "（草稿）" : "")}"
        );
    }
}
