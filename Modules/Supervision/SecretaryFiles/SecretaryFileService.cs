namespace Modules.Supervision;

/// <summary>
/// What a person can write into their file, which is words and objections but never a figure, and what waits there.
/// </summary>
[PartOf(OptionalPart.Assessment)]
internal sealed class SecretaryFileService(
    CommandRunner commands,
    HubDatabase database,
    FileTerms terms,
    SecretaryFileQueries files,
    Goals goals,
    WorkingDays workingDays,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IWorklistSource, IWorklistDeadlines
{
    internal const int AnswerDays = 5;

    public Task<Refusal?> Write(Actor actor, string member, WriteDebrief request) =>
        commands.Run(actor.Member, request.RequestId, $"debrief {request.Year} {request.Part}", async now =>
        {
            var (refusal, held) = await Own(actor, member, request.Year);
            var text = Texts.Optional(() => request.Text);
            return refusal is not null ? refusal
                : held.All(static it => it.Role != Role.Secretary) || request.Part is null ? CommonRefusals.Invalid
                : !files.IsDrafted(request.Year) ? SecretaryFileRefusals.DebriefEarly
                : text is null ? YearEndRefusals.Text with { Rule = AssessmentRefusals.Text.Rule }
                : new Changes()
                    .Push(member, Oversight.Notice, held[0].Node)
                    .Must(
                        $"""
                        insert into debrief_part (member, year, part, text, at)
                            values ({member}, {request.Year}, {request.Part}, {text}, {now})
                        on conflict (member, year, part) do update set text = excluded.text, at = excluded.at
                        """
                    );
        });

    /// <summary>The secretary has fetched the draft, so the desk no longer offers it.</summary>
    public Task<Refusal?> Fetched(SecretaryFile file) =>
        commands.Run(
            new Changes()
                .Push(file.Member, Oversight.Notice, file.Terms[0].Node)
                .May(
                    $"""
                    insert into debrief_part (member, year, part, text, at)
                        values ({file.Member}, {file.Year}, {DebriefPart.Work}, '', {clock.Now()})
                        on conflict do nothing
                    """
                ),
            file.Member
        );

    public Task<Refusal?> Object(Actor actor, string member, ObjectToFile request) =>
        commands.Run(actor.Member, request.RequestId, $"object {request.Year} {request.Figure}", async now =>
        {
            var (refusal, held) = await Own(actor, member, request.Year);
            var id = Ids.New("fo-");
            return refusal is not null ? refusal
                : request.Figure is null ? CommonRefusals.Invalid
                : held[^1] is { Role: Role.Secretary } last && Rights.IsRoot(last.Path)
                    ? SecretaryFileRefusals.ObjectionAtRoot
                : Texts.Required(() => request.Text) is not { } text ? AssessmentRefusals.Text
                : (
                    await files.Objections(
                        $"j.member = {member} and j.year = {request.Year} and j.figure = {request.Figure} and j.answered_at is null"
                    )
                ).Count > 0
                    ? SecretaryFileRefusals.ObjectionOpen
                : Oversight
                    .Notify([held[^1].Node])
                    .Audit(SecretaryFileActions.Object, member, $"{id} {request.Figure}")
                    .Must(
                        $"""
                        insert into file_objection (id, member, node, year, figure, text, at, due_at)
                        values ({id}, {member}, {held[^1].Node}, {request.Year}, {request.Figure}, {text}, {now},
                            {workingDays.EndOf(now, AnswerDays)}) on conflict do nothing
                        """
                    );
        });

    public Task<Refusal?> Answer(Actor actor, string id, AnswerObjection request) =>
        commands.Run(actor.Member, request.RequestId, $"answer {id}", async now => await files.Objections(
                $"j.id = {id}"
            )
                is not [var it]
            || (await terms.GetAll(actor, it.Member)).FirstOrDefault(held => held.Node == it.Node) is not { } term
                ? CommonRefusals.NotFound
            : Approval.Bars(actor, it.Member) ? RightRefusals.SuperiorOnly
            : it.Answer is not null ? AssessmentRefusals.Second
            : ApprovalOf(term, await EnteredBy(it)).Check(actor) is { } refusal ? refusal
            : Texts.Required(() => request.Text) is not { } text ? AssessmentRefusals.Text
            : Oversight
                .Notify([it.Node], it.Member)
                .Then(
                    new FlowNotice(
                        Flow.FileObjection,
                        FlowEvent.Answered,
                        $"{it.Year}",
                        $"/org/files/{it.Member}?year={it.Year}"
                    )
                    {
                        Note = text,
                    }.Send([it.Member], actor.Member, now)
                )
                .Audit(SecretaryFileActions.Answer, it.Member, id)
                .Must(
                    $"update file_objection set answer = {text}, answered_by = {actor.Member}, answered_at = {now} where id = {id} and answered_at is null"
                ));

    /// <param name="enteredBy">Those who entered the figure that is objected to.</param>
    private static Approval ApprovalOf(FileTerm term, IEnumerable<string?> enteredBy) =>
        new(Flow.FileObjection, SecretaryFileRefusals.ObjectionEntered)
        {
            Authors = [.. enteredBy],
            Officer = actor => term.IsUnder(actor) ? null : RightRefusals.SuperiorOnly,
        };

    /// <summary>Goals to agree or mark, objections to answer, and in December the reader's own debrief.</summary>
    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var (near, today) = (OfficerScope.Near(OfficerScope.NodesOf(officer)), calendar.DateOf(now));
        Sql unmarked =
            $"select id from goal where mark is null and node in ({near}) union select id from goal where member = {officer.Member} and mark is null";
        var open = await goals.Where($"g.id in ({unmarked})");
        var objections = await files.Objections($"j.answered_at is null and j.node in ({near})");
        string[] people =
        [
            officer.Member,
            .. open.Select(static it => it.Member),
            .. objections.Select(static it => it.Member),
        ];
        FileTerm[] visible =
        [
            .. (await terms.Where($"o.member in {people} order by o.since", cancellation)).Where(it =>
                it.Member == officer.Member || it.IsUnder(officer)
            ),
        ];
        var items = new List<WorkItem>();
        foreach (var goal in open)
        {
            if (
                Goals.TermOf(goal, visible) is { } term
                && goals.Validate(officer, goal, term, goal.AgreedBy is null ? GoalStep.Agree : GoalStep.Mark) is null
            )
            {
                items.Add(
                    goal.AgreedBy is null
                        ? Line(term, goal.Year, "agree", goal.At, null)
                        : Line(term, goal.Year, "mark", null, FirstOf(goal.Year + 1, 1))
                );
            }
        }

        foreach (var it in objections)
        {
            if (
                visible.FirstOrDefault(term => term.Member == it.Member && term.Node == it.Node) is { } term
                && ApprovalOf(term, await EnteredBy(it)).Admits(officer)
            )
            {
                items.Add(Line(term, it.Year, "objection", it.At, it.DueAt));
            }
        }

        var own = visible.LastOrDefault(it =>
            it.Member == officer.Member
            && it.Holds(today, calendar)
            && it.Since < FirstOf(today.Year, today.Month)
            && officer.Offices.Any(post => post.Node == it.Node)
        );
        if (
            today.Month == 12
            && own is { Role: Role.Secretary }
            && await database.First<long>(
                $"select count(*) from debrief_part where member = {own.Member} and year = {today.Year}",
                cancellation
            ) == 0
        )
        {
            items.Add(Line(own, today.Year, "debrief", null, FirstOf(today.Year + 1, 1)));
        }

        if (
            today.Month == 1
            && own is not null
            && goals.IsAgreeing(own, today.Year)
            && (await goals.Where($"g.member = {own.Member} and g.year = {today.Year}")).Count == 0
        )
        {
            items.Add(Line(own, today.Year, "propose", null, FirstOf(today.Year, 2)));
        }

        return items.DistinctBy(static it => (it.Id, it.Variant));
    }

    // The title names the organisation, because a look at the person's file is put on record.

    Task IWorklistDeadlines.Recount(WorkingDays calendar) =>
        new StoredDeadline($"file_objection", $"due_at", $"at", $"answered_at is null").Recount(
            database,
            calendar,
            AnswerDays
        );

    private static WorkItem Line(FileTerm term, int year, string variant, DateTimeOffset? since, DateTimeOffset? due) =>
        new(WorkItemKind.SecretaryFile, $"{term.Member}/{year}/{variant}", term.NodeName, since, due)
        {
            Variant = variant,
            To = $"/org/files/{term.Member}?year={year}",
        };

    private DateTimeOffset FirstOf(int year, int month) => calendar.At(new DateOnly(year, month, 1), TimeOnly.MinValue);

    /// <summary>
    /// Of the figures in a file, somebody above enters only the findings of an audit, and the terms to which they
    /// appoint.
    /// </summary>
    private async Task<IReadOnlyList<string>> EnteredBy(FileObjection it) =>
        it.Figure switch
        {
            FileFigure.Audits => await database.Query<string>(
                $"select distinct auditor from branch_audit where node = {it.Node}"
            ),
            FileFigure.Terms => await database.Query<string>(
                $"select appointed_by from office where member = {it.Member} and node = {it.Node} and appointed_by is not null"
            ),
            _ => [],
        };

    private async Task<(Refusal? Refusal, FileTerm[] Held)> Own(Actor actor, string member, int year)
    {
        var all = await terms.GetAll(actor, member);
        return all.Length == 0 ? (CommonRefusals.NotFound, [])
            : member != actor.Member ? (SecretaryFileRefusals.FileOwnOnly, [])
            : files.Years(all).Contains(year) ? (null, files.In(all, year))
            : (CommonRefusals.Invalid, []);
    }
}
