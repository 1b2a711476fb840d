using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>Forms, as the organisation that issues them sees them.</summary>
internal sealed class FormService(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    NodeArchive archive,
    ReportFiller book,
    Catalogue catalogue,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, INodeEnds
{
    /// <summary>A form without questions is shown this long before it sends itself.</summary>
    internal static readonly TimeSpan Notice = TimeSpan.FromDays(3);

    public Task<CommandOutcome> Issue(Actor actor, string id, IssueForm request) =>
        commands.RunFor(actor.Member, request.RequestId, $"issue {id} {request.Period}", async now =>
        {
            if (
                await organisation.Node(id, default) is not { } node
                || Rights.AuthorizePersonnel(actor, node.Path) is not null
            )
            {
                return CommonRefusals.NotFound;
            }

            string?[] texts =
            [
                Texts.Required(() => request.Title),
                Texts.Required(() => request.Basis),
                Texts.Required(() => request.Purpose),
            ];
            var figures = (request.Figures ?? []).Distinct().ToArray();
            var questions = (request.Questions ?? [])
                .Select(static it => (Text: PlainText.Clean(it?.Text), Kind: it?.Kind ?? QuestionKind.Text))
                .ToArray();
            var (today, period) = (calendar.DateOf(now), Period.Parse(request.Period));
            var refusal =
                !MayIssue(node) ? ReportRefusals.FormIssuer
                : texts.Contains(null) ? ReportRefusals.FormText
                : period is null
                || request.Deadline is null
                || figures.Any(it => catalogue.Find(it) is null)
                || questions.Any(static it => !Enum.IsDefined(it.Kind))
                    ? CommonRefusals.Invalid
                : request.Deadline < today
                || request.Deadline < period.Value.First
                || request.Deadline > today.AddYears(1)
                    ? ReportRefusals.FormDeadline
                : figures.Length + questions.Length == 0 ? ReportRefusals.FormEmpty
                : questions.Length > QuestionRules.Max ? ReportRefusals.FormQuestions
                : questions
                    .Select(it => QuestionRules.Validate(it.Text, it.Kind, catalogue.All))
                    .FirstOrDefault(static it => it is not null);
            if (refusal is not null)
            {
                return refusal;
            }

            var (form, due) = (Ids.New("rf-"), calendar.At(request.Deadline!.Value.AddDays(1), TimeOnly.MinValue));
            var shown = questions.Length > 0 ? now : due - Notice;
            var changes = await Open(
                new ReportForm(
                    form,
                    form,
                    id,
                    node.Name,
                    node.Path,
                    texts[0]!,
                    texts[1]!,
                    texts[2]!,
                    period!.Value.Id,
                    string.Join(',', figures),
                    request.Repeats,
                    shown,
                    due,
                    null
                ),
                now
            );
            return questions
                .DistinctBy(static it => QuestionRules.GistOf(it.Text))
                .Index()
                .Aggregate(changes.Audit(ReportActions.Issue, id, form).Answer(form), (all, it) => all.Must(
                        $"""
                        insert into report_question (series, place, text, gist, kind)
                        values ({form}, {it.Index}, {it.Item.Text}, {QuestionRules.GistOf(it.Item.Text)},
                            {it.Item.Kind})
                        """
                    ));
        });

    /// <summary>Ends the series. What was sent stays.</summary>
    public Task<Refusal?> Withdraw(Actor actor, string id, WithdrawForm request) =>
        commands.Run(actor.Member, request.RequestId, $"withdraw {id}", async now =>
            await book.Form(id) is not { } form || Rights.AuthorizePersonnel(actor, form.Path) is not null
                ? CommonRefusals.NotFound
                : End(await NotifyBranches(form), $"series = {form.Series}", now)
                    .Audit(ReportActions.Withdraw, form.Node, id)
        );

    /// <summary>The organisation's own reports and the forms that it issued, the latest deadline first.</summary>
    public async Task<FormList?> List(Actor actor, string id, int offset, CancellationToken cancellation = default)
    {
        if (
            await archive.Open(actor, id, cancellation) is not var (node, reader)
            || Rights.AuthorizePersonnel(reader, node.Path) is not null
        )
        {
            return null;
        }

        var lines = await database.Query<FormLine>(
            $"""
            select f.id, f.title, f.period, f.due_at, case when f.node = {id} then 1 else 0 end as issued,
                (select count(r.sent_at) from report r where r.form = f.id
                    and (f.node = {id} or r.node = {id})) as sent,
                (select count(*) from report r where r.form = f.id and (f.node = {id} or r.node = {id})) as branches,
                    f.withdrawn_at
            from (
                select * from report_form where id in (select id from report_form where node = {id} union select form
                    from report where node = {id})
                order by due_at desc, id limit {Paging.Default + 1} offset {offset}) f
            order by f.due_at desc, f.id
            """,
            cancellation
        );
        return new FormList(
            [.. lines.Take(Paging.Default)],
            lines.Count > Paging.Default,
            node.EndedAt is null && MayIssue(node)
        );
    }

    public Task<FormView?> Read(Actor actor, string id, int offset, CancellationToken cancellation = default) =>
        Read(actor, id, offset, Paging.Default, cancellation);

    /// <summary>With every branch, for an export.</summary>
    public Task<FormView?> ReadAll(Actor actor, string id, CancellationToken cancellation) =>
        Read(actor, id, 0, int.MaxValue, cancellation);

    private async Task<FormView?> Read(Actor actor, string id, int offset, int count, CancellationToken cancellation)
    {
        if (await book.Form(id) is not { } form || Rights.AuthorizePersonnel(actor, form.Path) is not null)
        {
            return null;
        }

        var (sent, all) = await database.First<(int, int)>(
            $"select count(sent_at), count(*) from report where form = {id}",
            cancellation
        );
        var branches = await database.Query<(string Node, string Name, DateTimeOffset? SentAt)>(
            $"""
            select n.id, n.name, r.sent_at from report r join node n on n.id = r.node where r.form = {id}
                order by n.path limit {count} offset {offset}
            """,
            cancellation
        );
        var questions = await book.Questions(form);
        var answers = (
            await database.Query<(string Node, string Gist, string Answer)>(
                $"""
                select a.node, a.gist, a.answer from report r
                join report_answer a on a.node = r.node and a.period = {form.Period}
                where r.form = {id} and a.gist in (select gist from report_question where series = {form.Series})
                """,
                cancellation
            )
        ).ToDictionary(static it => (it.Node, it.Gist), static it => it.Answer);
        var filed = await database.Query<FiledFigure>(
            $"""
            select x.form, x.node, x.period, x.figure, x.numerator, x.denominator
            from report_form f join report_figure x on x.form = f.id where f.series = {form.Series}
                and f.due_at >= {form.DueAt} and x.period = {form.Period} order by f.due_at
            """,
            cancellation
        );
        Ratio[] Sums(IEnumerable<FiledFigure> some) =>
            Array.ConvertAll(book.FiguresOf(form), figure =>
                Catalogue.Shown(
                    Catalogue.Sum(
                        figure,
                        some.Where(it => it.Figure == figure.Id).Select(static it => (it.Numerator, it.Denominator))
                    )
                )
            );
        var (figures, latest) = (
            Sums(filed.Where(it => it.Form == id)),
            Sums([.. filed.Reverse().DistinctBy(static it => (it.Node, it.Figure))])
        );
        return new FormView(
            form,
            clock.Now(),
            sent,
            all,
            figures,
            [
                .. figures
                    .Zip(latest, (was, now) => new Adjustment(form.Period, was, now))
                    .Where(static it => it.Was != it.Now),
            ],
            [.. questions.Select(static it => new ReportQuestion(it.Text, it.Kind, null))],
            [
                .. branches.Select(it => new FormBranch(
                    it.Node,
                    it.Name,
                    it.SentAt,
                    [.. questions.Select(question => answers.GetValueOrDefault((it.Node, question.Gist)))]
                )),
            ],
            offset + branches.Count < all,
            [
                .. questions.Select(question =>
                    AnswerTotal.From(
                        question.Kind,
                        [.. answers.Where(it => it.Key.Gist == question.Gist).Select(static it => it.Value)]
                    )
                ),
            ]
        );
    }

    /// <summary>The form, and a report for each branch that stands below its issuer now.</summary>
    internal async Task<Changes> Open(ReportForm form, DateTimeOffset now) =>
        (form.ShownAt <= now ? await NotifyBranches(form) : new Changes())
            .Must(
                $"""
                insert into report_form (id, series, node, title, basis, purpose, period, figures, repeats, shown_at,
                    due_at, told)
                values ({form.Id}, {form.Series}, {form.Node}, {form.Title}, {form.Basis}, {form.Purpose},
                    {form.Period}, {form.Figures}, {form.Repeats}, {form.ShownAt}, {form.DueAt},
                    {form.ShownAt <= now})
                """
            )
            .May($"insert into report (form, node) select {form.Id}, id from node where {Branches(form.Path)}");

    /// <summary>One reading finds all whose desk changes with a form, however many branches it is for.</summary>
    internal async Task<Changes> NotifyBranches(ReportForm form) =>
        (
            await database.Query<string>(
                $"""
                select distinct o.member from node n join office o on o.node = n.id
                where n.path >= {form.Path} and n.path < {Paths.End(form.Path)} and o.ended_at is null
                    and o.role in ('Secretary', 'Deputy', 'Organisation')
                """
            )
        ).Aggregate(new Changes(), (changes, member) => changes.Push(member, NoticeKinds.Desk, form.Node));

    // A branch that leaves the issuer's subtree owes it nothing more.
    void INodeEnds.Moves(Changes changes, string from, string to) =>
        changes.May(
            $"""
            delete from report where sent_at is null
                and node in (select id from node where (path >= {from} and path < {Paths.End(from)})
                or (path >= {to} and path < {Paths.End(to)}))
                and form in (select f.id from report_form f join node i on i.id = f.node
                    where i.path <> {from} and substr({from}, 1, length(i.path)) = i.path
                        and substr({to}, 1, length(i.path)) <> i.path)
            """
        );

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes
            .May($"delete from report where node = {node} and sent_at is null")
            .May($"update report_form set node = {into} where node = {node}");

    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        End(changes.May($"delete from report where node = {node} and sent_at is null"), $"node = {node}", clock.Now());

    private static Changes End(Changes changes, Sql forms, DateTimeOffset now) =>
        changes
            .May($"delete from report where sent_at is null and form in (select id from report_form where {forms})")
            .May(
                $"update report_form set withdrawn_at = {now}, passed_at = coalesce(passed_at, {now}), told = 1 where {forms} and withdrawn_at is null"
            );

    private static bool MayIssue(NodeRow node) =>
        node.Kind is not (NodeKind.Branch or NodeKind.JointBranch or NodeKind.Group);

    private static Sql Branches(string path) =>
        $"path > {path} and path < {Paths.End(path)} and kind in ('Branch', 'JointBranch') and dissolved_at is null";
}
