using Platform.Storage.Queries;

namespace Modules.Supervision;

[PartOf(OptionalPart.Assessment)]
internal sealed class TaskQueries(
    HubDatabase database,
    PostHolders holders,
    Proofs proofs,
    Amendments amendments,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IWorklistSource
{
    public const int SoonDays = 7;

    /// <summary>How long the next level sees a measure that it was told of.</summary>
    private const int ShownAboveDays = 14;

    /// <summary>
    /// The books issued at the reader's posts or right below, and those in which their organisations have a part.
    /// </summary>
    public Task<IReadOnlyList<TaskBook>> List(Actor actor, int from, CancellationToken cancellation = default)
    {
        var (near, posts) = (OfficerScope.Near(OfficerScope.NodesOf(actor, Oversight.AuthorizeReads)), PostsOf(actor));
        return database.Query<TaskBook>(
            $"""
            {Books} where b.node in ({near}) or b.id in (
                select m.book from task_measure m
                where m.node in ({near}) or (m.node in {NodesOf(actor)} and m.node || m.role in {posts})
                union
                select m.book from task_support s join task_measure m on m.id = s.measure
                where s.node in {NodesOf(actor)} and s.node || s.role in {posts})
            order by b.at desc, b.id limit {Paging.Default} offset {from}
            """,
            cancellation
        );
    }

    public async Task<TaskBookView?> Read(Actor actor, string id, CancellationToken cancellation = default)
    {
        if (await Book(id) is not { } book)
        {
            return null;
        }

        var support = (
            await database.Query<(string Measure, string Node, string Name, string Path, Role Role)>(
                $"""
                select s.measure, s.node, n.name, n.path, s.role from task_measure m
                    join task_support s on s.measure = m.id join node n on n.id = s.node
                where m.book = {id} order by n.name, s.role
                """,
                cancellation
            )
        ).ToLookup(static it => it.Measure);
        var posts = PostsOf(actor);
        Measure[] measures =
        [
            .. (await Measures($"m.book = {id}", cancellation)).Where(it =>
                Sees(actor, it) || support[it.Id].Any(post => posts.Contains(post.Node + post.Role))
            ),
        ];
        if (measures.Length == 0 && !Oversight.Reads(actor, book.Path))
        {
            return null;
        }

        var held = await holders.Get([
            book.Path,
            .. measures.Select(static it => it.Path),
            .. support.SelectMany(static it => it).Select(static it => it.Path),
        ]);
        var history = (
            await database.Query<MeasureEntry>(
                $"""
                select s.measure, s.step, s.text, s.day, p.name as by_name, s.at
                from task_measure m join task_step s on s.measure = m.id join member p on p.id = s.actor
                    where m.book = {id} order by s.version
                """,
                cancellation
            )
        ).ToLookup(static it => it.Measure);
        var amended = await amendments.OfEach(measures.Select(static it => it.Id));
        var issues = held.Holds(actor, book.Path, book.Role);
        MeasureView[] views = [.. measures.Zip(await Evidence(measures, cancellation), (it, evidence) =>
            {
                var state = StateOf(it, evidence);
                return new MeasureView(
                    it.Id,
                    it.Area,
                    it.Task,
                    it.Title,
                    Post(it.Node, it.NodeName, it.Path, it.Role),
                    [.. support[it.Id].Select(post => Post(post.Node, post.Name, post.Path, post.Role))],
                    it.Deadline,
                    state == MeasureState.Open && DueOf(it) <= clock.Now(),
                    evidence,
                    it.Version,
                    state,
                    state == MeasureState.Done ? TaskProgress.Whole : evidence.Share,
                    held.Holds(actor, it.Path, it.Role),
                    [
                        .. Enum.GetValues<MeasureStep>()
                            .Where(step => TaskRules.Validate(actor, it, state, step, held).LeavesOpen()),
                    ],
                    [.. history[it.Id]]
                )
                {
                    Amendments = [.. amended[it.Id]],
                    MayAmend =
                        !issues ? []
                        : it.State == MeasureState.Open ? [AmendmentKind.MeasureText]
                        : TaskAmendments.MayReopen(it) ? [AmendmentKind.MeasureReopened]
                        : [],
                };
            })];
        return new TaskBookView(
            book,
            clock.Now(),
            issues,
            Oversight.Reads(actor, book.Path),
            measures.DistinctBy(static it => (it.Node, it.Role)).Count(),
            Progress(views),
            [
                .. views
                    .GroupBy(static it => it.Area)
                    .Select(area => new TaskArea(
                        area.Key,
                        Progress(area),
                        [
                            .. area.GroupBy(static it => it.Task)
                                .Select(task => new TaskGroup(task.Key, Progress(task), [.. task])),
                        ]
                    )),
            ]
        );

        MeasurePost Post(string node, string name, string path, Role role) =>
            new(node, name, role, held.Names(path, role), held.IsVacant(path, role));
    }

    /// <summary>The organisations whose posts a measure can name, the nearest first.</summary>
    public async Task<IReadOnlyList<NamedNode>?> Nodes(
        Actor actor,
        string id,
        string name,
        CancellationToken cancellation
    ) =>
        await Book(id) is not { } book || !Oversight.Reads(actor, book.Path)
            ? null
            : await database.Query<NamedNode>(
                $"""
                select id, name from node
                where path >= {book.Path} and path < {Paths.End(book.Path)} and dissolved_at is null
                    and name like {Like.Word(name)} escape '!'
                order by length(path), name, id limit {Paging.Max}
                """,
                cancellation
            );

    public Task<TaskBook?> Book(string id) => database.First<TaskBook>($"{Books} where b.id = {id}");

    /// <summary>
    /// The reader's own measures that are new, returned or due soon, accounts to accept, and what is overdue with others.
    /// </summary>
    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var near = OfficerScope.Near(OfficerScope.NodesOf(officer));
        Sql told =
            $"select measure from task_reminder where member = {officer.Member} and kind = {TaskReminder.Above} and at > {now.AddDays(-ShownAboveDays)}";
        Sql waiting = $"""
            m.id in (
                select id from task_measure where node in {NodesOf(officer)} union select id from task_measure
                where node in ({near})
                union select t.id from task_book k join task_measure t on t.book = k.id where k.node in ({near})
                    union {told})
            and (m.state = {MeasureState.HandedIn} or (m.state = {MeasureState.Open}
                and (m.deadline <= {calendar.DateOf(now).AddDays(SoonDays)} or m.at > {now.AddDays(-SoonDays)}
                    or exists (select 1 from task_step s where s.measure = m.id and s.version = m.version
                        and s.step = {MeasureStep.Return}))))
            """;
        var measures = await Measures(waiting, cancellation);
        if (measures.Length == 0)
        {
            return [];
        }

        var (held, above) = (
            await holders.Get(measures.SelectMany(static it => new[] { it.Path, it.BookPath })),
            await database.Query<string>(told, cancellation)
        );
        var lines = measures
            .Select(it => (Measure: it, Matter: MatterOf(it)))
            .Where(static it => it.Matter is not null)
            .ToArray();
        return lines
            .Zip(await Evidence([.. lines.Select(static it => it.Measure)], cancellation))
            .Where(static it => it.Second.Share < TaskProgress.Whole)
            .Select(static it => it.First.Matter!);

        WorkItem? MatterOf(Measure it) =>
            it.State == MeasureState.HandedIn
                ? TaskRules.Validate(officer, it, MeasureStep.Accept, held).LeavesOpen()
                    ? new WorkItem(WorkItemKind.Task, it.Book, it.Title, it.HandedInAt, null) { Variant = "account" }
                    : null
                : held.Holds(officer, it.Path, it.Role)
                    ? new WorkItem(WorkItemKind.Task, it.Book, it.Title, null, DueOf(it))
                    : DueOf(it) <= now
                    && (
                        held.Holds(officer, it.BookPath, it.BookRole)
                        || (above.Contains(it.Id) && Oversight.Reads(officer, it.Path))
                    )
                        ? new WorkItem(WorkItemKind.Task, it.Book, it.Title, null, DueOf(it))
                        {
                            Variant = "theirs",
                            Theirs = true,
                        }
                        : null;
    }

    internal static bool Sees(Actor actor, Measure it) =>
        Oversight.Reads(actor, it.BookPath)
        || Oversight.Reads(actor, it.Path)
        || PostsOf(actor).Contains(it.Node + it.Role);

    internal static MeasureState StateOf(Measure it, Evidence evidence) =>
        it.State == MeasureState.Open && evidence.Share == TaskProgress.Whole ? MeasureState.Done : it.State;

    internal DateTimeOffset DueOf(Measure it) => calendar.At(it.Deadline.AddDays(1), TimeOnly.MinValue);

    /// <summary>A fact counts from the day on which the measure was issued, and also if it comes late.</summary>
    internal ProofScope ScopeOf(string node, string path, DateTimeOffset issued, DateOnly deadline) =>
        new(node, path, calendar.DateOf(issued), calendar.DateOf(clock.Now()), deadline.Year);

    internal Task<Evidence[]> Evidence(Measure[] measures, CancellationToken cancellation = default) =>
        proofs.Read(measures.Select(it => (it.ToProve, ScopeOf(it.Node, it.Path, it.At, it.Deadline))), cancellation);

    internal async Task<Measure[]> Measures(Sql which, CancellationToken cancellation = default) =>
        [
            .. await database.Query<Measure>(
                $"""
                select m.id, m.book, m.area, m.task, m.title, m.node, n.name as node_name, n.path, m.role, m.deadline,
                    m.proof, m.subject, m.origin, m.target, m.at, m.version, m.state,
                    m.reminded, m.remind_at, b.node as book_node, i.path as book_path, b.role as book_role,
                        s.actor as handed_in_by, s.at as handed_in_at
                from task_measure m join node n on n.id = m.node join task_book b on b.id = m.book
                    join node i on i.id = b.node
                    left join task_step s on s.measure = m.id and s.version = m.version
                        and s.step = {MeasureStep.HandIn}
                where {which} order by m.book, m.nth
                """,
                cancellation
            ),
        ];

    private static Sql Books =>
        $"select b.id, b.node, n.name as node_name, n.path, b.role, b.title, b.at from task_book b join node n on n.id = b.node";

    private static string[] NodesOf(Actor actor) => [.. actor.Offices.Select(static it => it.Node).Distinct()];

    private static string[] PostsOf(Actor actor) => [.. actor.Offices.Select(static it => it.Node + it.Role)];

    private static TaskProgress Progress(IEnumerable<MeasureView> measures) =>
        TaskProgress.From([.. measures.Select(static it => (it.State, it.Share))]);
}
