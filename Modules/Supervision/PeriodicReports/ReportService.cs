using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>A branch's reports: they fill themselves, and an officer says that they are true.</summary>
[PartOf(OptionalPart.Records)]
internal sealed class ReportService(
    CommandRunner commands,
    HubDatabase database,
    NodeArchive archive,
    ReportFiller book,
    DutyUpdater duties,
    Catalogue catalogue,
    Amendments amendments,
    TimeProvider clock
) : IFeature, IWorklistSource
{
    public async Task<ReportView?> Read(Actor actor, string id, string branch)
    {
        if (await Find(actor, id, branch) is not var (form, node, sentAt, sentBy))
        {
            return null;
        }

        await duties.Settle(branch);
        var (filed, answers) = (await book.Filed(form, [branch]), await book.Answers(form, branch));
        var filling = sentAt is null ? await (await book.Filler(form, node.Path))(node, filed) : Frozen(form, filed);
        var now = sentAt is null
            ? []
            : await catalogue.Count(
                Array.FindAll(book.FiguresOf(form), catalogue.HasHistory),
                node,
                Period.Parse(form.Period)!.Value
            );
        var questions = await book.Questions(form);
        return new ReportView(
            form,
            branch,
            node.Name,
            sentAt ?? clock.Now(),
            Array.ConvertAll(filling.Figures, Catalogue.Shown),
            filling.Adjustments,
            [.. ReportFiller.Differences(form.Period, filed.Where(it => it.Form == id), now)],
            [
                .. questions.Select(it => new ReportQuestion(
                    it.Text,
                    it.Kind,
                    answers.GetValueOrDefault((branch, it.Gist))
                )),
            ],
            sentAt,
            sentBy,
            sentAt is null && await Speaks(actor, branch),
            filling.Stamp
        )
        {
            Amendments = await amendments.GetAll([.. questions.Select(it => AnswerKey(form, branch, it))]),
            MayCorrect = sentAt is not null && form.WithdrawnAt is null && await Speaks(actor, branch),
        };
    }

    public Task<Refusal?> Send(Actor actor, string id, string branch, SendReport request) =>
        commands.Run(actor.Member, request.RequestId, $"report {id} {branch}", async now =>
        {
            if (await Find(actor, id, branch) is not var (form, node, sentAt, sentBy))
            {
                return CommonRefusals.NotFound;
            }

            if (
                (
                    sentAt is not null ? ReportRefusals.Sent.After(sentBy)
                    : !await Speaks(actor, branch) ? ReportRefusals.Own
                    : null
                ) is
                { } refusal
            )
            {
                return refusal;
            }

            await duties.Settle(branch);
            var (filling, known) = (
                await (await book.Filler(form, node.Path))(node, await book.Filed(form, [branch])),
                await book.Answers(form, branch)
            );
            var answers = (await book.Questions(form))
                .Index()
                .Where(it => !known.ContainsKey((branch, it.Item.Gist)))
                .Select(it =>
                    (
                        it.Index,
                        it.Item.Kind,
                        it.Item.Gist,
                        Text: QuestionRules.Answer(it.Item.Kind, request.Answers?.ElementAtOrDefault(it.Index))
                    )
                )
                .ToArray();
            return Array.FindAll(answers, static it => it.Text is null) is [var wrong, ..]
                    ? ReportRefusals.AnswerTo(wrong.Index, wrong.Kind)
                : request.Seen is { } seen && seen != filling.Stamp ? ReportRefusals.Changed
                : answers.Aggregate(
                    ReportFiller.Send(form, branch, filling, actor.Member, now).Audit(ReportActions.Send, branch, id),
                    (changes, it) =>
                        changes.Must(
                            $"""
                            insert into report_answer (node, period, gist, answer)
                                values ({branch}, {form.Period}, {it.Gist}, {it.Text}) on conflict do nothing
                            """
                        )
                );
        });

    /// <summary>The answer changes in every form that asks the same question for that period.</summary>
    public Task<Refusal?> Correct(Actor actor, string id, string branch, CorrectAnswer request) =>
        commands.Run(actor.Member, request.RequestId, $"correct-report {id} {branch} {request.Question}", async now =>
        {
            if (await Find(actor, id, branch) is not var (form, _, sentAt, _))
            {
                return CommonRefusals.NotFound;
            }

            var refusal =
                !await Speaks(actor, branch) ? ReportRefusals.Own
                : sentAt is null ? AmendmentRefusals.Nothing
                : form.WithdrawnAt is not null ? ReportRefusals.Withdrawn
                : null;
            if (
                refusal is not null
                || (await book.Questions(form)).ElementAtOrDefault(request.Question) is not { } question
                || !(await book.Answers(form, branch)).TryGetValue((branch, question.Gist), out var was)
            )
            {
                return refusal ?? ReportRefusals.Answer;
            }

            if (Edits.Merge(request, request with { Answer = was }, out var edit) is { } clash)
            {
                return clash;
            }

            if (QuestionRules.Answer(question.Kind, edit.Answer) is not { } answer)
            {
                return ReportRefusals.AnswerTo(request.Question, question.Kind);
            }

            var isWord = question.Kind == QuestionKind.YesNo;
            var note = new DecisionRecord(AmendmentKind.ReportAnswer, AnswerKey(form, branch, question), question.Text)
            {
                Was = isWord ? "" : was,
                Word = isWord ? was : "",
                Node = form.Node,
                Page = $"{id}/{branch}",
            };
            return answer == was
                ? AmendmentRefusals.Same
                : new Changes()
                    .Must(
                        $"""
                        update report_answer set answer = {answer}
                        where node = {branch} and period = {form.Period} and gist = {question.Gist} and answer = {was}
                        """
                    )
                    .NotifyWorklist(branch)
                    .Audit(ReportActions.Correct, branch, id)
                    .Then(note.By(actor, request.Reason, now));
        });

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var own = OfficerScope.NodesOf(officer);
        var waiting =
            own.Length == 0
                ? []
                : await database.Query<(
                    string Form,
                    string Node,
                    string Title,
                    DateTimeOffset Due,
                    bool Asks,
                    bool Acts
                )>(
                    $"""
                    select f.id, r.node, f.title, f.due_at, case when {ReportFiller.Asks} then 1 else 0 end,
                        case when r.node in ({Responsible.Nodes(officer, now)}) then 1 else 0 end
                    from report r join report_form f on f.id = r.form
                    where r.sent_at is null and f.shown_at <= {now} and r.node in ({OfficerScope.Answered(own)})
                    order by f.due_at, r.node limit {Paging.Max}
                    """,
                    cancellation
                );
        // What sends itself is nobody's fault in the moments after its deadline.
        return waiting
            .Where(it => it.Asks || it.Due > now)
            .Select(static it => new WorkItem(WorkItemKind.Form, $"{it.Form}/{it.Node}", it.Title, null, it.Due)
            {
                Theirs = !it.Acts,
                Variant = it.Asks ? "asks" : null,
                To = $"/org/forms/{it.Form}/{it.Node}",
            });
    }

    private static string AnswerKey(ReportForm form, string branch, QuestionRow question) =>
        $"{branch}/{form.Period}/{question.Gist}";

    private Filling Frozen(ReportForm form, IReadOnlyList<FiledFigure> filed)
    {
        var (own, before) = (
            filed.Where(it => it.Form == form.Id).ToLookup(static it => it.Period),
            filed.TakeWhile(it => it.Form != form.Id).ToArray()
        );
        Ratio[] Of(string period) =>
            Array.ConvertAll(book.FiguresOf(form), figure =>
                ReportFiller.RatioOf(figure, own[period].FirstOrDefault(it => it.Figure == figure.Id))
            );
        return new Filling(
            Of(form.Period),
            [
                .. own.Where(it => it.Key != form.Period)
                    .SelectMany(sent =>
                        ReportFiller.Differences(
                            sent.Key,
                            before,
                            Of(sent.Key).Where(it => sent.Any(row => row.Figure == it.Id))
                        )
                    ),
            ]
        );
    }

    /// <summary>
    /// Null unless the reader keeps the files of the branch, or of the issuer once the report is sent.
    /// </summary>
    private async Task<(ReportForm Form, NodeRow Node, DateTimeOffset? SentAt, string? SentBy)?> Find(
        Actor actor,
        string id,
        string branch
    ) =>
        await book.Form(id) is { } form
        && await database.Query<(DateTimeOffset? At, string? By)>(
            $"select r.sent_at, m.name from report r left join member m on m.id = r.sent_by where r.form = {id} and r.node = {branch}"
        )
            is [var sent]
        && await archive.Open(actor, branch) is var (node, reader)
        && (
            Rights.AuthorizePersonnel(reader, node.Path) is null
            || (sent.At is not null && Rights.AuthorizePersonnel(actor, form.Path) is null)
        )
            ? (form, node, sent.At, sent.By)
            : null;

    private async Task<bool> Speaks(Actor actor, string branch) =>
        await database.First<int>(
            $"select count(*) from node where id = {branch} and id in ({OfficerScope.Answered(OfficerScope.NodesOf(actor))})"
        ) > 0;
}
