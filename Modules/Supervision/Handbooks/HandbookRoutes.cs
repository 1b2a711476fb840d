namespace Modules.Supervision;

/// <summary>The caller's zip for an organisation; absent if they have none.</summary>
internal sealed record HandbookPackView(HandbookJob? Job);

/// <summary>支部工作手册: what it lacks, a branch's own file, and a committee's zip.</summary>
[Tags("Handbooks")]
[PartOf(OptionalPart.Records)]
[OpenToUnconfirmed]
internal sealed class HandbookRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/handbook", Check).Shows(Shown.YearEnd);
        api.MapLazyGet("/nodes/{id}/handbook.docx", Export)
            .Shows(Shown.YearEnd | Shown.Minutes, HandbookActions.Export)
            .Produces<Stream>(contentType: WordWriter.ContentType);
        api.MapLazyGet("/nodes/{id}/handbooks", Progress);
        api.MapLazyPost("/nodes/{id}/handbooks", Pack);
        api.MapLazyDelete("/nodes/{id}/handbooks", Cancel);
        api.MapLazyGet("/nodes/{id}/handbooks.zip", Zip)
            .Shows(Shown.YearEnd | Shown.Minutes)
            .Produces<Stream>(contentType: "application/zip");
    }

    private static async Task<Answer<HandbookView>> Check(
        string id,
        DateOnly? from,
        DateOnly? to,
        Acting acting,
        HandbookReader reader,
        HandbookCheck check,
        HubCalendar calendar,
        TimeProvider clock,
        CancellationToken cancellation
    ) =>
        await reader.Open(acting, id, cancellation) is not { } place ? CommonRefusals.NotFound
        : HandbookSpan.Create(from, to, calendar.DateOf(clock.Now())) is not { } span ? HandbookRefusals.Span
        : await check.Read(acting, place, span, cancellation);

    private static async Task<IResult> Export(
        string id,
        DateOnly? from,
        DateOnly? to,
        Acting acting,
        HandbookReader reader,
        WordFiles files,
        Showing showing,
        HubCalendar calendar,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        if (await reader.Open(acting, id, cancellation) is not { } place)
        {
            return Answers.Refused(CommonRefusals.NotFound);
        }

        if (HandbookSpan.Create(from, to, calendar.DateOf(clock.Now())) is not { } span)
        {
            return Answers.Refused(HandbookRefusals.Span);
        }

        if (!HandbookReader.IsBranch(place.Node))
        {
            return Answers.Refused(HandbookRefusals.NoBranch);
        }

        showing.LogAccessTo([id], $"{span.From:O} {span.To:O}");

        var book = await reader.Read(acting, place, span, cancellation);
        return new Download(
            TypedResults.File(
                await files.Make(file => HandbookFile.Write(file, book, calendar), book.Pictures, cancellation),
                WordWriter.ContentType
            ),
            $"handbook-{span.From.Year}-{id}.docx",
            place.Node.Name,
            $"{book.Title}工作手册"
        );
    }

    private static async Task<Answer<HandbookPackView>> Progress(
        string id,
        Acting acting,
        HandbookReader reader,
        HandbookPacker packer,
        CancellationToken cancellation
    ) =>
        await reader.Open(acting, id, cancellation) is null
            ? CommonRefusals.NotFound
            : new HandbookPackView(await packer.Read(acting, id));

    private static async Task<Answer<HandbookJob>> Pack(
        string id,
        PackHandbooks request,
        Acting acting,
        HandbookReader reader,
        HandbookPacker packer,
        HubCalendar calendar,
        TimeProvider clock
    ) =>
        await reader.Open(acting, id, default) is not { } place ? CommonRefusals.NotFound
        : HandbookSpan.Create(request.From, request.To, calendar.DateOf(clock.Now())) is not { } span
            ? HandbookRefusals.Span
        : Answers.Either(await packer.Start(acting, place.Node, request.RequestId, span));

    private static async Task<Answer> Cancel(string id, Acting acting, HandbookReader reader, HandbookJobs jobs) =>
        Answers.Done(
            await reader.Open(acting, id, default) is null ? CommonRefusals.NotFound : await jobs.Cancel(acting, id)
        );

    private static async Task<IResult> Zip(
        string id,
        int? part,
        Acting acting,
        HttpContext context,
        HandbookReader reader,
        HandbookJobs jobs,
        MediaStore media,
        Spool spool
    )
    {
        if (await reader.Open(acting, id, context.RequestAborted) is not { } place)
        {
            return Answers.Refused(CommonRefusals.NotFound);
        }

        if (await jobs.Find(acting, id) is not { State: HandbookJobState.Done } job)
        {
            return Answers.Refused(HandbookRefusals.NoZip);
        }

        if (part is null && job.Parts is { } parts)
        {
            return new Download(
                new JoinedZip(parts.Select(static it => it.Media), media, spool),
                $"handbooks-{job.From.Year}-{id}.zip",
                place.Node.Name,
                $"{Handbook.TitleOf(new HandbookSpan(job.From, job.To))}工作手册"
            );
        }

        var file = part is null ? job.Media : job.Parts?.FirstOrDefault(it => it.Part == part)?.Media;
        return file is not null && await media.FindAsync(file) is { } row
            ? await MediaRoutes.Serve(row, context, media, context.RequestAborted)
            : Answers.Refused(part is null ? HandbookRefusals.NoZip : CommonRefusals.NotFound);
    }
}
