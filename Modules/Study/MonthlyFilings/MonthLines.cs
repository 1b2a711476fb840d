using Modules.Meetings;

namespace Modules.Study;

/// <summary>What is, or will be, filed about one member.</summary>
internal sealed class MonthLines(
    HubDatabase database,
    MonthFacts facts,
    IGrainFactory grains,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private static readonly MonthFigure[] Figures = Enum.GetValues<MonthFigure>();

    /// <summary>
    /// The month that was asked for, as far as it is shown; by default the one that runs, and on the 1st the one that
    /// has just ended.
    /// </summary>
    public Month? Shown(string? requested)
    {
        var today = calendar.DateOf(clock.GetUtcNow());
        return requested is null ? Month.From(today.AddDays(-1))
            : Month.Parse(requested) is { } month
            && month.First <= today
            && month.First >= Month.From(today).Add(-Month.Back).First
                ? month
            : null;
    }

    /// <summary>A figure by its name in any case; null: there is none.</summary>
    public static MonthFigure? FigureOf(string name) =>
        Enum.TryParse<MonthFigure>(name, ignoreCase: true, out var figure)
        && !char.IsAsciiDigit(name[0])
        && Enum.IsDefined(figure)
            ? figure
            : null;

    public async Task<MonthLine> Get(string member, Month month, CancellationToken cancellation = default)
    {
        await grains.GetGrain<IReadingGrain>(member).StoreTotals();
        var filed = await database.Query<MonthRow>(
            $"select * from month_line where about = {month.Text} and member = {member} order by month, since",
            cancellation
        );
        // Months before the hub began to count have no row of their own, and will never be filed.
        var frozen =
            filed.Count > 0
            || await database.First<string>(
                $"select month from month_close where month >= {month.Text} limit 1",
                cancellation
            )
                is not null;
        var (spans, figures) = frozen ? ([], []) : await Now(member, month, cancellation);
        var first = filed.Where(static row => row.Month == row.About).ToList();
        if (frozen)
        {
            (spans, figures) = (
                [.. first.Select(static row => new MonthSpan(row.Since, row.Until, row.Node))],
                [.. filed.Select(static row => row.Figures)]
            );
        }

        // What was filed as disputed has its number back with the answer, and follows in the next filing.
        var decided = figures.Exists(static row => row.Contains(null))
            ? await Count(member, month, cancellation)
            : null;
        string[] nodes = [.. spans.Select(static span => span.Node)];
        var names = (
            await database.Query<(string Id, string Name)>(
                $"select id, name from node where id in {nodes}",
                cancellation
            )
        ).ToDictionary(static it => it.Id, static it => it.Name);
        return new MonthLine(
            $"{month}",
            month.FreezesAt(calendar),
            frozen,
            spans.Count == 0 ? [] : [.. Figures.Select(it => new MonthCount(it, Sum(it)))],
            [.. spans.Select(span => new MonthPeriod(span.Since, span.Until, names.GetValueOrDefault(span.Node, "")))],
            [
                .. filed
                    .Where(static row => row.Month != row.About)
                    .Select(static row => new MonthAddition(
                        row.Month,
                        [
                            .. Figures
                                .Where(it => row.Figures[(int)it] is not (null or 0))
                                .Select(it => new MonthCount(it, row.Figures[(int)it])),
                        ]
                    )),
            ]
        );

        long? Sum(MonthFigure it) =>
            figures.Exists(row => row[(int)it] is null) ? decided?[(int)it] : figures.Sum(row => row[(int)it]);
    }

    /// <summary>The events behind a figure, including what the member is reading right now.</summary>
    public async Task<IReadOnlyList<MonthEvent>> Events(
        string member,
        Month month,
        MonthFigure figure,
        CancellationToken cancellation
    )
    {
        await grains.GetGrain<IReadingGrain>(member).StoreTotals();
        return await facts.Events(member, month, figure, cancellation);
    }

    /// <summary>
    /// What the facts and the decisions say now, whatever was filed; null for who is in no filing. A figure in dispute
    /// has no number.
    /// </summary>
    internal async Task<long?[]?> Count(string member, Month month, CancellationToken cancellation = default) =>
        (await Now(member, month, cancellation)).Figures is { Count: > 0 } rows
            ? [.. Figures.Select(it => rows.Exists(row => row[(int)it] is null) ? null : rows.Sum(row => row[(int)it]))]
            : null;

    /// <summary>
    /// Officers by whose word a figure is what it is: who excused the member from a session of that month, marked them,
    /// or entered it later.
    /// </summary>
    internal async Task<IReadOnlyList<string>> EnteredBy(string member, Month month, MonthFigure figure) =>
        figure is not (MonthFigure.Expected or MonthFigure.Attended)
            ? []
            : await database.Query<string>(
                $"""
                select distinct e.excused_by from excuse e join gathering g on g.id = e.gathering
                where e.member = {member} and e.excused_by <> {member} and g.opened_at >= {calendar.At(
                    month.First,
                    TimeOnly.MinValue
                )}
                    and g.opened_at < {calendar.At(month.Last.AddDays(1), TimeOnly.MinValue)}
                union {OwnMarks.EnteredIn(
                    member,
                    calendar.At(month.First, TimeOnly.MinValue),
                    calendar.At(month.Last.AddDays(1), TimeOnly.MinValue)
                )}
                """
            );

    private async Task<(List<MonthSpan> Spans, List<long?[]> Figures)> Now(
        string member,
        Month month,
        CancellationToken cancellation
    )
    {
        var spans = MonthPlaces
            .Spans(month, [.. (await facts.Stays([member], month, cancellation))[member]], calendar)
            .ToList();
        var figures = new List<long?[]>();
        foreach (var span in spans)
        {
            figures.Add((await facts.Count([member], span.Since, span.Until, cancellation))[member]);
        }

        Decide($"{month}", (await facts.Disputes([member], cancellation))[member], figures);
        return (spans, figures);
    }

    /// <summary>
    /// Takes in what was decided about disputed figures, and leaves out those that nobody has decided yet.
    /// </summary>
    /// <param name="figures">Of the places one after the other: a decision counts for the last.</param>
    internal static void Decide(string month, IEnumerable<MonthDispute> disputes, List<long?[]> figures)
    {
        foreach (
            var it in disputes
                .Where(it => it.Month == month)
                .OrderBy(static it => it.IsOpen)
                .Where(_ => figures.Count > 0)
        )
        {
            if (it.IsOpen)
            {
                figures.ForEach(row => row[(int)it.Figure] = null);
            }
            else
            {
                var counted = figures.Sum(row => row[(int)it.Figure] ?? 0);
                figures[^1][(int)it.Figure] += it.Apply(counted) - counted;
            }
        }
    }
}
