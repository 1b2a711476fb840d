namespace Modules.Supervision;

/// <summary>
/// The files of secretaries and instructors. Every look at somebody else's is on record, where that person can see it.
/// </summary>
[Tags("SecretaryFiles")]
[PartOf(OptionalPart.Assessment)]
[OpenToUnconfirmed]
internal sealed class SecretaryFileRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/secretary-files", List).Shows(Shown.Office, SecretaryFileActions.Look, "names");
        api.MapLazyGet("/secretary-files/{id}", Read).Shows(Shown.Office, SecretaryFileActions.Look);
        api.MapLazyGet("/secretary-files/{id}/debrief.docx", Debrief)
            .Shows(Shown.Office, SecretaryFileActions.Export)
            .Produces<Stream>(contentType: DebriefDocument.ContentType);
        api.MapLazyPost(
            "/secretary-files/{id}/debrief",
            async (string id, WriteDebrief request, Acting acting, SecretaryFileService files) =>
                Answers.Done(await files.Write(acting, id, request))
        );
        api.MapLazyPost(
            "/secretary-files/{id}/objections",
            async (string id, ObjectToFile request, Acting acting, SecretaryFileService files) =>
                Answers.Done(await files.Object(acting, id, request))
        );
        api.MapLazyPost(
            "/file-objections/{id}/answer",
            async (string id, AnswerObjection request, Acting acting, SecretaryFileService files) =>
                Answers.Done(await files.Answer(acting, id, request))
        );
        api.MapLazyPost(
            "/secretary-files/{id}/goals",
            async (string id, ProposeGoal request, Acting acting, Goals goals) =>
                Answers.Done(await goals.Propose(acting, id, request))
        );
        api.MapLazyPost("/goals/{id}/steps", async (string id, StepGoal request, Acting acting, Goals goals) =>
            Answers.Done(await goals.Step(acting, id, request))
        );
    }

    private static async Task<Answer<FileTerm[]>> List(
        string? name,
        int? from,
        Acting acting,
        FileTerms terms,
        Showing showing,
        CancellationToken cancellation
    )
    {
        var found = await terms.List(acting, name ?? "", from ?? 0, cancellation);
        return showing.WithAccessLog(
            found,
            found.Any(it => it.Member != acting.Actor.Member) ? acting.Actor.Offices[0].Node : null
        );
    }

    private static async Task<Answer<SecretaryFile>> Read(
        string id,
        int? year,
        Acting acting,
        SecretaryFileQueries files,
        Showing showing,
        CancellationToken cancellation
    ) =>
        await files.Read(acting, id, year, cancellation) is not { } file
            ? CommonRefusals.NotFound
            : showing.WithAccessLog(file, file.IsOwn ? null : id, $"{file.Year}");

    private static async Task<IResult> Debrief(
        string id,
        int? year,
        bool? prompts,
        Acting acting,
        SecretaryFileQueries files,
        SecretaryFileService service,
        Showing showing,
        HubCalendar calendar,
        CancellationToken cancellation
    )
    {
        var file = await files.Read(acting, id, year, cancellation);
        var refusal =
            file is not { IsSecretary: true } ? CommonRefusals.NotFound
            : file.Debrief is null ? SecretaryFileRefusals.DebriefEarly
            : file.IsOwn ? await service.Fetched(file)
            : null;
        showing.LogAccessTo(file is { IsOwn: false } ? [id] : [], $"{file?.Year}");
        return refusal is not null
            ? Answers.Refused(refusal)
            : new Download(
                Results.File(DebriefDocument.Write(file!, calendar, prompts ?? true), DebriefDocument.ContentType),
                $"debrief-{file!.Year}.docx",
                file.Name,
                $"{file.Year}年述职报告"
            );
    }
}
