namespace Modules.Supervision;

internal sealed record YearTextsView(string Node, string Name, int Year, YearFact[] Facts, YearWriting Writing);

/// <summary>A branch's summary, 述职 and plan: the year's facts, and what people have written.</summary>
[Tags("YearEnds")]
[PartOf(OptionalPart.Records)]
[OpenToUnconfirmed]
internal sealed class YearTextRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/year-texts", Read).Shows(Shown.YearEnd | Shown.Office, YearEndActions.Look);
        api.MapLazyPost(
            "/nodes/{id}/year-texts",
            async (string id, SaveYearText request, Acting acting, YearTexts texts) =>
                Answers.Done(await texts.Save(acting, id, request))
        );
        api.MapLazyGet("/nodes/{id}/year-texts.docx", Export)
            .Shows(Shown.YearEnd | Shown.Office, YearEndActions.Look)
            .Produces<Stream>(contentType: WordWriter.ContentType);
    }

    private static async Task<Answer<YearTextsView>> Read(
        string id,
        int? year,
        Acting acting,
        YearEndAccessLog accessLog,
        HandbookReader reader,
        CancellationToken cancellation
    )
    {
        var (refusal, open) = await accessLog.Open(acting, id, year);
        if (open is null)
        {
            return refusal!;
        }

        var chapters = (await reader.WithYears(acting, open.Place, open.Span, cancellation)).Years[0];
        return new YearTextsView(id, open.Node.Name, open.Year, chapters.Facts, chapters.Writing);
    }

    private static async Task<IResult> Export(
        string id,
        int? year,
        string? paper,
        Acting acting,
        YearEndAccessLog accessLog,
        HandbookReader reader,
        HubCalendar calendar,
        CancellationToken cancellation
    )
    {
        var (refusal, open) = await accessLog.Open(acting, id, year);
        if (open is null || PaperOf(paper ?? "summary", open.Year) is not var (title, write))
        {
            return Answers.Refused(refusal ?? CommonRefusals.Invalid);
        }

        var book = await reader.WithYears(acting, open.Place, open.Span, cancellation);
        var written = await HeavyWork.Write(file =>
        {
            using var word = new WordWriter(file, WordLayout.Record, title, "");
            word.Text(WordStyle.Title, title);
            word.Text(WordStyle.Subtitle, open.Node.Name);
            write(new YearPages(word, book, book.Years[0], calendar));
        });
        return new Download(
            TypedResults.File(written, WordWriter.ContentType),
            $"{paper ?? "summary"}-{open.Year}-{id}.docx",
            open.Node.Name,
            title
        );
    }

    private static (string Title, Action<YearPages> Write)? PaperOf(string name, int year) =>
        name switch
        {
            "summary" => ($"{year}年度工作总结", static it => it.Summary()),
            "debrief" => ($"{year}年度抓党建工作述职报告", static it => it.Debriefs()),
            "plan" => ($"{year}年度工作计划", static it => it.Plan()),
            "nextPlan" => ($"{year + 1}年度工作计划", static it => it.NextPlan()),
            "rectifications" => ($"{year}年度整改清单", static it => it.Rectifications()),
            _ => null,
        };
}
