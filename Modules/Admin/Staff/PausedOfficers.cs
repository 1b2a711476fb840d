namespace Modules.Admin;

/// <summary>An officer whom the staff directory no longer lists, with their highest post.</summary>
/// <param name="Name">Absent for operators, who see no names.</param>
/// <param name="Reads">Somebody has decided that they read private matters again.</param>
/// <param name="Reason">Of the latest decision; absent for operators.</param>
internal sealed record DepartedOfficer(
    string Member,
    string? Name,
    Role Role,
    string NodeName,
    DateTimeOffset LeftAt,
    bool Reads,
    DateTimeOffset? DecidedAt,
    string? Reason,
    bool MayDecide
);

/// <summary>Ends the pause or upholds it. A later decision replaces it.</summary>
internal sealed record DecideReading(string? RequestId, bool? Reads, [Text(200)] string? Reason);

/// <summary>
/// Decides on officers who have left the company (<see cref="Actor.IsPaused"/>). The level above does. Where nobody is
/// there, another member of the committee or an operator does.
/// </summary>
internal sealed class PausedOfficers(
    HubDatabase database,
    CommandRunner commands,
    IOrganisationStore organisation,
    TimeProvider clock
) : IFeature, IWorklistSource, IWatch
{
    /// <summary>The reader's own pause, those on their committees, and those that they decide.</summary>
    public async Task<DepartedOfficer[]> GetAll(Actor reader) =>
        [.. (await Near(reader)).Where(it => it.Concerns(reader)).Select(it => it.View(it.IsDecidedBy(reader)))];

    /// <summary>Those with nobody above them.</summary>
    public async Task<DepartedOfficer[]> OfOperators() =>
        [
            .. (await Read($"1 = 1"))
                .Where(static it => it.Above is [])
                .Select(static it => it.View(mayDecide: true) with { Name = null, Reason = null }),
        ];

    public Task<Refusal?> Decide(Actor actor, string member, DecideReading request) =>
        commands.Run(actor.Member, request.RequestId, $"reading {member}", async now => await Read(
                $"l.member = {member}"
            )
                is not [var it]
            || !it.Concerns(actor)
                ? CommonRefusals.NotFound
            : !it.IsDecidedBy(actor) ? DirectoryRefusals.Decider
            : Store(it, request, now));

    public Task<Refusal?> DecideAsOperator(string actorId, string member, DecideReading request) =>
        commands.Run(actorId, request.RequestId, $"reading {member}", async now => await Read($"l.member = {member}")
                is not [var it]
                ? CommonRefusals.NotFound
            : it.Above is not [] ? DirectoryRefusals.Decider
            : Store(it, request, now));

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        (await Near(officer))
            .Where(it => it.Row.DecidedAt is null && it.WaitsFor(officer))
            .Select(static it => new WorkItem(WorkItemKind.PausedOfficer, it.Row.Member, null, it.Row.LeftAt, null)
            {
                Name = new WorkItemName(it.Officer.Name, it.Row.Member),
            });

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation) =>
        (await Read($"l.decided_at is null"))
            .Where(static it => it.Above is [])
            .Select(static it => new Trouble(
                $"paused/{it.Row.Member}",
                $"{it.Row.NodeName}的一位干部已离职，查看私密事项的权限已暂停。没有上级可以决定，请你或另一位委员处理。",
                $"An officer of {it.Row.NodeName} has left the company and reads no private matters for now. Nobody is above them, so you or another member of the committee decide.",
                "/admin/directory"
            ));

    private static Changes Store(Pause it, DecideReading request, DateTimeOffset now) =>
        request.Reads is not { } reads || Texts.Required(() => request.Reason) is not { } reason
            ? DirectoryRefusals.Reading
            : new Changes()
                .Must(LeaverRows.Decide(it.Row.Member, reads, reason, now))
                .Audit(reads ? DirectoryActions.Clear : DirectoryActions.Pause, it.Row.Member)
                .Push(it.Row.Member, NoticeKinds.Offices, it.Row.Node)
                .NotifyWorklist(it.Row.Node);

    private async Task<Pause[]> Near(Actor reader) =>
        reader.Offices is []
            ? []
            : await Read(
                Sql.AnyOf(
                    reader.Offices.Select(static it => (Sql)$"(n.path >= {it.Path} and n.path < {Paths.End(it.Path)})")
                )
            );

    private async Task<Pause[]> Read(Sql which)
    {
        var posts = await database.Query<PostRow>(
            $"""
            select l.member, o.role, o.node, n.name as node_name, n.path, l.left_at, l.cleared, l.decided_at, l.decided_why
            from leaver l cross join office o cross join node n
            where o.member = l.member and n.id = o.node and l.left_at is not null and o.ended_at is null
                and (o.until is null or o.until > {clock.Now()}) and n.dissolved_at is null
                and substr(n.path, 1, 3) = '/b-' and ({which})
            order by l.left_at, l.member, length(n.path), o.role
            """
        );
        if (posts.Count == 0)
        {
            return [];
        }

        string[] lines = [.. posts.SelectMany(static it => NodePaths.Upwards(it.Path)).Distinct()];
        var officers = await organisation.Actors(
            [
                .. await database.Query<string>(
                    $"select distinct member from office where node in {lines} and ended_at is null"
                ),
            ],
            default
        );
        return
        [
            .. posts
                .DistinctBy(static it => it.Member)
                .Where(it => officers.ContainsKey(it.Member))
                .Select(it => new Pause(it, officers[it.Member], officers.Values)),
        ];
    }

    [method: ExplicitConstructor]
    private sealed record PostRow(
        string Member,
        Role Role,
        string Node,
        string NodeName,
        string Path,
        DateTimeOffset LeftAt,
        bool Cleared,
        DateTimeOffset? DecidedAt,
        string? DecidedWhy
    );

    /// <param name="Around">Everybody with a post at the officer's nodes or above them.</param>
    private sealed record Pause(PostRow Row, Actor Officer, IEnumerable<Actor> Around)
    {
        public Actor[] Above => [.. Around.Where(IsAbove)];

        private IEnumerable<Office> Posts => Officer.Offices.Where(static it => !OutsideTree.IsOutside(it.Path));

        public bool IsDecidedBy(Actor actor) =>
            IsAbove(actor)
            || (Above is [] && !Approval.Bars(actor, Row.Member) && Posts.All(post => SitsOver(actor, post)));

        public bool Concerns(Actor actor) =>
            actor.Member == Row.Member || IsAbove(actor) || Posts.Any(post => SitsOver(actor, post));

        /// <summary>Only the nearest level that can decide has it under 待办.</summary>
        public bool WaitsFor(Actor actor) =>
            IsDecidedBy(actor) && Above.All(other => Nearness(other) <= Nearness(actor));

        public DepartedOfficer View(bool mayDecide) =>
            new(
                Row.Member,
                Officer.Name,
                Row.Role,
                Row.NodeName,
                Row.LeftAt,
                Row.Cleared,
                Row.DecidedAt,
                Row.DecidedWhy,
                mayDecide
            );

        private static bool SitsOver(Actor actor, Office post) =>
            actor.TrustedOffices.Any(it =>
                Rights.CommitteeRoles.Contains(it.Role) && TreeRules.IsWithin(post.Path, it.Path)
            );

        private bool IsAbove(Actor actor) =>
            !Approval.Bars(actor, Row.Member) && Posts.All(post => Rights.AuthorizeSuperior(actor, post.Path) is null);

        private int Nearness(Actor actor) =>
            actor.Offices.Max(it => IsAbove(actor with { Offices = [it] }) ? it.Path.Length : 0);
    }
}
