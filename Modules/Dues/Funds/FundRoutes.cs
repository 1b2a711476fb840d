namespace Modules.Dues;

/// <summary>Funds, the books behind them, and the yearly report.</summary>
[Tags("Funds")]
[PartOf(OptionalPart.Dues)]
[OpenToUnconfirmed]
internal sealed class FundRoutes : IRoutes
{
    private const string JsonLines = "application/x-ndjson";
    private static readonly ExportFile Workbook = ExportFile.Xlsx("funds");

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/funds", async (Acting acting, FundQueries funds) => Answers.Ok(await funds.Desks(acting)));
        api.MapLazyGet("/nodes/{id}/funds", async (string id, Acting acting, FundQueries funds) =>
                Answers.Found(await funds.Read(acting, id))
            )
            .Shows(Shown.Office);
        api.MapLazyGet("/nodes/{id}/funds/entries", async (string id, int? page, Acting acting, FundQueries funds) =>
                Answers.Found(await funds.Entries(acting, id, page ?? 0))
            )
            .Shows(Shown.Office);
        api.MapLazyPost("/nodes/{id}/funds/entries", Make).Creates();
        api.MapLazyPost(
            "/funds/entries/{id}",
            async (string id, SignFundEntry request, Acting acting, FundService funds) =>
                Answers.Done(await funds.Sign(acting, id, request))
        );
        api.MapLazyGet("/nodes/{id}/funds/report", async (string id, int? year, Acting acting, FundQueries funds) =>
            Answers.Found(await funds.Report(acting, id, year))
        );
        api.MapLazyGet("/nodes/{id}/funds/report.xlsx", Export)
            .Shows(Shown.Office, FundActions.Export)
            .Produces<Stream>(contentType: Workbook.ContentType);

        api.MapLazyPost("/books/{id}", async (string id, OpenBooks request, Acting acting, Closing closing) =>
            Answers.Done(await closing.Open(acting, id, request))
        );
        api.MapLazyGet(
            "/books/{id}/vouchers",
            async (string id, DateOnly? month, int? page, Acting acting, FundQueries funds) =>
                Answers.Found(await funds.Vouchers(acting, id, month, page ?? 0))
        );
        api.MapLazyGet("/books/{id}/statements", async (string id, int? page, Acting acting, FundQueries funds) =>
            Answers.Found(await funds.StatementLines(acting, id, page ?? 0))
        );
        api.MapLazyPost("/books/{id}/statements", async (string id, Acting acting, Statements statements) =>
            Answers.Done(await statements.Fetch(acting, id))
        );
        api.MapLazyPost(
            "/books/{id}/close",
            async (string id, CloseBooksMonth request, Acting acting, Closing closing) =>
                Answers.Done(await closing.Close(acting, id, request))
        );
        api.MapLazyGet("/books/{id}/closed", async (string id, DateOnly? month, Acting acting, Closing closing) =>
                await closing.File(acting, id, month ?? default) is { } bytes
                    ? (IResult)
                        new Download(
                            Results.File(bytes, JsonLines),
                            $"books-{month:yyyy-MM}.jsonl",
                            "党费账",
                            $"{month:yyyy-MM}"
                        )
                    : Answers.Refused(CommonRefusals.NotFound)
            )
            .Produces<Stream>(contentType: JsonLines);
        api.MapLazyGet("/books/{id}/closed.xlsx", ExportMonth)
            .Shows(Shown.Office, FundActions.Export)
            .Produces<Stream>(contentType: Workbook.ContentType);
    }

    private static async Task<IResult> ExportMonth(
        string id,
        DateOnly? month,
        Acting acting,
        Closing closing,
        Showing showing,
        Spool spool,
        HubCalendar calendar,
        HttpResponse response
    )
    {
        if (await closing.Read(acting, id, month ?? default) is not { } books)
        {
            return Answers.Refused(CommonRefusals.NotFound);
        }

        showing.LogAccessTo([""], $"{month:yyyy-MM}");

        var file = spool.Create();
        response.RegisterForDisposeAsync(file);
        await ClosedMonthWorkbook.Write(file, books, calendar);
        file.Position = 0;
        return new Download(
            Results.File(file, Workbook.ContentType),
            $"books-{month:yyyy-MM}.{Workbook.Ending}",
            books.Name,
            "党费账",
            $"{month:yyyy-MM}"
        );
    }

    private static async Task<Answer<MadeEntryView>> Make(
        string id,
        MakeFundEntry request,
        Acting acting,
        FundService funds
    )
    {
        var (refusal, entry) = await funds.Make(acting, id, request);
        return refusal ?? Answers.Created(new MadeEntryView(entry));
    }

    private static async Task<IResult> Export(
        string id,
        int? year,
        Acting acting,
        FundQueries funds,
        Showing showing,
        Spool spool,
        HttpResponse response
    )
    {
        var report = await funds.Report(acting, id, year);
        if (report is not { Reports.Length: > 0 })
        {
            return Answers.Refused(CommonRefusals.NotFound);
        }

        showing.LogAccessTo([""], $"{report.Year}");

        var file = spool.Create();
        response.RegisterForDisposeAsync(file);
        await FundWorkbook.Write(file, report, await funds.VouchersOfYear(acting, id, report.Year));
        file.Position = 0;
        return new Download(
            Results.File(file, Workbook.ContentType),
            $"{Workbook.Name}-{report.Year}.{Workbook.Ending}",
            report.Reports[0].Name,
            $"{report.Year}年党费收支报告"
        );
    }
}

internal sealed record MadeEntryView(string Id);
