namespace Modules.Supervision;

[method: ExplicitConstructor]
internal sealed record QuestionRow(string Text, string Gist, QuestionKind Kind);

/// <summary>A figure as it went out with a form.</summary>
[method: ExplicitConstructor]
internal sealed record FiledFigure(
    string Form,
    string Node,
    string Period,
    string Figure,
    long Numerator,
    long Denominator
);

/// <summary>What a report would say if it were sent now.</summary>
internal sealed record Filling(Ratio[] Figures, Adjustment[] Adjustments)
{
    public string Stamp =>
        string.Join(
            ' ',
            Figures
                .Concat(Adjustments.Select(static it => it.Now))
                .Select(Catalogue.Shown)
                .Select(static it => $"{it.Numerator}/{it.Denominator}")
        );
}

/// <summary>Fills reports from the catalogue and freezes them, for one branch or for all of a form.</summary>
internal sealed class ReportFiller(HubDatabase database, Catalogue catalogue) : IFeature
{
    /// <summary>
    /// A report brings the adjustments of this many periods before its own. Older ones show on their own report.
    /// </summary>
    private const int PeriodsBack = 3;

    internal async Task<ReportForm?> Form(string id) => (await Forms($"f.id = {id}")).SingleOrDefault();

    internal Task<IReadOnlyList<ReportForm>> Forms(Sql which) =>
        database.Query<ReportForm>(
            $"""
            select f.id, f.series, f.node, n.name as node_name, n.path, f.title, f.basis, f.purpose, f.period,
                f.figures, f.repeats, f.shown_at, f.due_at, f.withdrawn_at
            from report_form f join node n on n.id = f.node where {which}
            """
        );

    internal Task<IReadOnlyList<QuestionRow>> Questions(ReportForm form) =>
        database.Query<QuestionRow>(
            $"select text, gist, kind from report_question where series = {form.Series} order by place"
        );

    internal async Task<Dictionary<(string Node, string Gist), string>> Answers(
        ReportForm form,
        params string[] nodes
    ) =>
        (
            await database.Query<(string Node, string Gist, string Answer)>(
                $"select node, gist, answer from report_answer where node in {nodes} and period = {form.Period}"
            )
        ).ToDictionary(static it => (it.Node, it.Gist), static it => it.Answer);

    internal Definition[] FiguresOf(ReportForm form) =>
        [.. form.Figures.Split(',').Select(catalogue.Find).OfType<Definition>()];

    /// <summary>What the branches have sent in this series, in the order in which they sent it.</summary>
    internal Task<IReadOnlyList<FiledFigure>> Filed(ReportForm form, string[] nodes) =>
        database.Query<FiledFigure>(
            $"""
            select x.form, x.node, x.period, x.figure, x.numerator, x.denominator
            from report_form f join report r on r.form = f.id join report_figure x on x.form = r.form
                and x.node = r.node
            where f.series = {form.Series} and r.node in {nodes}
                and x.period in {Earlier(form).Select(static it => it.Id).Append(form.Period).ToArray()}
            order by r.sent_at, f.due_at
            """
        );

    /// <summary>Counts a subtree once, and then fills the report of any branch in it.</summary>
    internal async Task<Func<NodeRow, IEnumerable<FiledFigure>, Task<Filling>>> Filler(ReportForm form, string path)
    {
        var figures = FiguresOf(form);
        var count = await catalogue.Counter(figures, path, Period.Parse(form.Period)!.Value);
        var recounts = new Dictionary<string, Func<NodeRow, Task<Ratio[]>>>();
        return async (node, filed) =>
        {
            var adjustments = new List<Adjustment>();
            foreach (var sent in filed.Where(it => it.Period != form.Period).GroupBy(static it => it.Period))
            {
                if (!recounts.TryGetValue(sent.Key, out var recount))
                {
                    recounts[sent.Key] = recount = await catalogue.Counter(
                        Array.FindAll(figures, catalogue.HasHistory),
                        path,
                        Period.Parse(sent.Key)!.Value
                    );
                }

                adjustments.AddRange(Differences(sent.Key, sent, await recount(node)));
            }

            return new Filling(await count(node), [.. adjustments]);
        };
    }

    /// <summary>Where figures differ from the last that was filed of them.</summary>
    internal static IEnumerable<Adjustment> Differences(
        string period,
        IEnumerable<FiledFigure> filed,
        IEnumerable<Ratio> figures
    ) =>
        from now in figures
        let last = filed.LastOrDefault(it => it.Period == period && it.Figure == now.Id)
        where last is not null && (last.Numerator, last.Denominator) != (now.Numerator, now.Denominator)
        select new Adjustment(period, RatioOf(now.Definition, last), now);

    internal static Ratio RatioOf(Definition figure, FiledFigure? filed) =>
        new(figure, filed?.Numerator ?? 0, filed?.Denominator ?? 0);

    /// <param name="actorId">Null where the report sends itself.</param>
    internal static Changes Send(ReportForm form, string node, Filling filling, string? actorId, DateTimeOffset now) =>
        filling
            .Figures.Select(it => (form.Period, Ratio: it))
            .Concat(filling.Adjustments.Select(static it => (it.Period, Ratio: it.Now)))
            .Aggregate(
                new Changes()
                    .NotifyWorklist(node)
                    .Must(
                        $"update report set sent_at = {now}, sent_by = {actorId} where form = {form.Id} and node = {node} and sent_at is null"
                    ),
                (changes, it) =>
                    changes.Must(
                        $"""
                        insert into report_figure (form, node, period, figure, numerator, denominator)
                        values ({form.Id}, {node}, {it.Period}, {it.Ratio.Id}, {it.Ratio.Numerator},
                            {it.Ratio.Denominator})
                        """
                    )
            );

    /// <summary>
    /// Whether the report <c>r</c> of the form <c>f</c> has a question that its branch has not answered for the period.
    /// </summary>
    internal static Sql Asks =>
        $"""
            exists (select 1 from report_question q where q.series = f.series
                and not exists (select 1 from report_answer a where a.node = r.node and a.period = f.period
                    and a.gist = q.gist))
            """;

    private static IEnumerable<Period> Earlier(ReportForm form)
    {
        var period = Period.Parse(form.Period)!.Value;
        for (var back = 0; back < PeriodsBack; back++)
        {
            yield return period = period.Previous;
        }
    }
}
