using Modules.Dues;

namespace Modules.Supervision;

/// <summary>What closing a year has added to its book. A list that the reader may not see is null.</summary>
internal sealed record YearChapters(int Year, YearFact[] Facts, YearWriting Writing, YearPlan Plan, YearPlan NextPlan)
{
    /// <summary>How many have paid their dues for December.</summary>
    public int PaidUp { get; init; }

    public TalksOfYear? Talks { get; init; }

    public SelfReviewLine[]? Reviews { get; init; }

    public Rectification[]? Rectifications { get; init; }
}

/// <summary>Reads a year's lists for the book.</summary>
internal sealed class YearChapterReader(
    YearTexts texts,
    YearTalks talks,
    YearPlanQueries plans,
    SelfReviewQueries reviews,
    RectificationQueries rectifications,
    PaidUntilQueries dues,
    HubCalendar calendar
) : IWebFeature
{
    /// <param name="outline">Of exactly that year.</param>
    internal async Task<YearChapters> Read(OpenYear year, Handbook outline)
    {
        var list = Array.FindAll(await rectifications.GetAll(year), static it =>
            it.State != RectificationState.Withdrawn
        );
        var paid = await dues.CountPaid([.. outline.Roster.Select(static it => it.Member)], year.Period.Last);
        var chapters = new YearChapters(
            year.Year,
            new YearFacts(outline, list, paid, calendar).All(),
            await texts.Read(year),
            await plans.Get(year.Node, year.Year),
            await plans.Get(year.Node, year.Year + 1)
        )
        {
            PaidUp = paid,
        };
        return year.KeepsFiles
            ? chapters with
            {
                Talks = await talks.Get(year.Node, year.Year),
                Reviews = await reviews.Lines(year),
                Rectifications = list,
            }
            : chapters;
    }
}
