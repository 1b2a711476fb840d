namespace Modules.Supervision;

/// <summary>A branch's steps, or above the branches those of each one below.</summary>
/// <param name="Years">The year that is being closed comes first.</param>
internal sealed record YearEndView(string Node, string Name, int Year, int[] Years, bool KeepsFiles)
{
    public BranchYearEnd? Branch { get; init; }

    public YearEndRow[] Below { get; init; } = [];

    /// <summary>The <c>after</c> of the next page of <see cref="Below"/>.</summary>
    public string? Next { get; init; }
}

/// <param name="Secretary">On the year's last day, as on the handbook's cover.</param>
/// <param name="People">The step before <paramref name="Steps"/>.</param>
/// <param name="Reviews">Self-reviews that are handed in.</param>
internal sealed record BranchYearEnd(
    YearEndLine[] Steps,
    string? Secretary,
    int Reviews,
    int ReviewsMissing,
    bool HasEnded,
    YearEndLine People
);

internal sealed record YearEndRow(string Id, string Name, string ParentName, YearEndLine[] Steps, YearEndLine People);

/// <summary>年度收尾: how far a branch is with closing a year.</summary>
[Tags("YearEnds")]
[PartOf(OptionalPart.Records)]
[OpenToUnconfirmed]
internal sealed class YearEndRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) => api.MapLazyGet("/nodes/{id}/year-end", Read).Shows(Shown.Office);

    private static async Task<Answer<YearEndView>> Read(
        string id,
        int? year,
        string? after,
        Acting acting,
        YearEndAccess access,
        YearEndReader reader
    )
    {
        var (refusal, open) = await access.Open(acting, id, year);
        return refusal ?? Answers.Ok(await reader.Read(open!, after));
    }
}

internal sealed class YearEndReader(
    YearEndAccess access,
    YearEndProgress progress,
    SelfReviewQueries reviews,
    HandbookPeople people,
    ConfirmedYears confirmed,
    BranchTable table,
    NodeArchive archive,
    HubCalendar calendar
) : IWebFeature
{
    public async Task<YearEndView> Read(OpenYear year, string? after)
    {
        var view = new YearEndView(year.Node.Id, year.Node.Name, year.Year, access.Years, year.KeepsFiles);
        if (year.IsBranch)
        {
            return view with { Branch = await Branch(year) };
        }

        var page = await table.Below(year.Node, help: false, after, year.Period);
        var branches = new List<NodeRow>();
        foreach (var it in page.Items)
        {
            branches.Add((await archive.Open(year.Place.Reader, it.Id))!.Node);
        }

        var steps = await progress.Get(branches, year.Period);
        var rows = new List<YearEndRow>();
        foreach (var it in page.Items)
        {
            rows.Add(
                new YearEndRow(
                    it.Id,
                    it.Name,
                    it.ParentName,
                    steps[it.Id],
                    await People(it.Id, year.Year, steps[it.Id])
                )
            );
        }

        return view with
        {
            Below = [.. rows],
            Next = page.Next,
        };
    }

    private async Task<BranchYearEnd> Branch(OpenYear year)
    {
        var (at, lines) = (people.MomentOf(year.Node, year.Span), await reviews.Lines(year));
        var posts = await people.Posts(year.Node, year.Span, at);
        var steps = (await progress.Get([year.Node], year.Period))[year.Node.Id];
        return new BranchYearEnd(
            steps,
            HandbookPost.SecretaryOn(posts, calendar.DateOf(at), calendar)?.Name,
            lines.Count(static it => it.At is not null),
            lines.Count(static it => it.At is null),
            year.Node.EndedAt is not null,
            await People(year.Node.Id, year.Year, steps)
        );
    }

    /// <summary>A branch that owes no record in a year need not say who was in it.</summary>
    private async Task<YearEndLine> People(string branch, int year, YearEndLine[] steps)
    {
        if (await confirmed.Find(branch, year) is { } confirmation)
        {
            return new YearEndLine(YearEndStep.People, YearEndState.Done, 0, 0) { At = confirmation.At };
        }

        var isOwed = Array.Exists(steps, static it =>
            it is { Step: YearEndStep.Records, State: not YearEndState.NotOwed }
        );
        return new YearEndLine(YearEndStep.People, isOwed ? YearEndState.NotBegun : YearEndState.NotOwed, 0, 0);
    }
}
