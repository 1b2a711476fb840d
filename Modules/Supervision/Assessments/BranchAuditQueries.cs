using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>An audit of an organisation. It was held once it is reported.</summary>
[method: ExplicitConstructor]
internal sealed record BranchAudit(
    string Id,
    string Node,
    string NodeName,
    [property: JsonIgnore] string Path,
    [property: JsonIgnore] bool IsBranch,
    [property: JsonIgnore] bool IsLed,
    [property: JsonIgnore] string Auditor,
    string AuditorName,
    DateOnly Day,
    DateTimeOffset AnnouncedAt,
    string AnnouncedBy,
    string Summary,
    DateTimeOffset? ReportedAt,
    DateTimeOffset? CancelledAt,
    int Findings,
    int OpenFindings
)
{
    [JsonIgnore]
    public bool IsRunning => ReportedAt is null && CancelledAt is null;
}

[method: ExplicitConstructor]
internal sealed record FindingEntry(
    [property: JsonIgnore] string Finding,
    FindingStep Step,
    string Text,
    string Cause,
    DateOnly? Day,
    string ByName,
    DateTimeOffset At
);

/// <summary>A finding with its history, and the steps that the reader can take.</summary>
/// <param name="Due">Until when the next step is due; <paramref name="IsMine"/> if it is the reader's.</param>
internal sealed record FindingView(
    Finding Finding,
    FindingEntry[] History,
    FindingStep[] Steps,
    DateTimeOffset Due,
    bool IsMine
)
{
    /// <summary>What the reader can take back.</summary>
    public AmendmentKind[] MayAmend { get; init; } = [];
}

/// <param name="MayReport">The reader is the auditor and the day has come.</param>
/// <param name="MayManage">The reader can cancel it or choose another auditor.</param>
internal sealed record BranchAuditView(
    BranchAudit Audit,
    FindingView[] Findings,
    bool MayReport,
    bool MayManage,
    bool ReadsScores,
    bool ReadsLedger
)
{
    /// <summary>What was corrected or taken back.</summary>
    public Amendment[] Amendments { get; init; } = [];

    /// <summary>The reader is the auditor and has reported.</summary>
    public bool MayReopen { get; init; }
}

/// <summary>Somebody who can audit the organisation, with one of their posts.</summary>
[method: ExplicitConstructor]
internal sealed record Auditor(string Member, string Name, string NodeName);

/// <param name="Earliest">The first day for which an audit can be announced now.</param>
internal sealed record AuditorsView(DateOnly Earliest, IReadOnlyList<Auditor> Auditors);

[PartOf(OptionalPart.Assessment)]
internal sealed class BranchAuditQueries(
    HubDatabase database,
    Oversight oversight,
    FindingRules rules,
    Amendments amendments,
    WorkingDays workingDays,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IWorklistSource
{
    private const int NoticeDays = 3;
    private const int ApartMonths = 12;

    /// <summary>What a branch has agreed to do comes onto its desk this long before the day.</summary>
    private static readonly TimeSpan Ahead = TimeSpan.FromDays(7);

    public DateOnly Earliest => calendar.DateOf(workingDays.EndOf(clock.Now(), NoticeDays)).AddDays(-1);

    /// <summary>
    /// The audits at and below a node; without one, those at the reader's posts and those that the reader conducts.
    /// Unfinished ones come first.
    /// </summary>
    public async Task<IReadOnlyList<BranchAudit>?> List(
        Actor actor,
        string? node,
        int from,
        CancellationToken cancellation = default
    )
    {
        var place = node is null ? null : await oversight.Open(actor, node);
        Sql own =
            $"(a.auditor = {actor.Member} or a.node in ({OfficerScope.Near(OfficerScope.NodesOf(actor, Oversight.AuthorizeReads))}))";
        return node is not null && place is null
            ? null
            : await database.Query<BranchAudit>(
                $"""
                select * from ({Select(
                    place is null ? own : (Sql)$"n.path >= {place.Path} and n.path < {Paths.End(place.Path)}"
                )}) audits
                order by case when open_findings > 0 or (reported_at is null and cancelled_at is null) then 0
                    else 1 end, day desc, id limit {Paging.Default} offset {from}
                """,
                cancellation
            );
    }

    public async Task<BranchAuditView?> Read(Actor actor, string id)
    {
        if (await Open(actor, id) is not var (audit, sides))
        {
            return null;
        }

        var now = clock.Now();
        var history = (
            await database.Query<FindingEntry>(
                $"""
                select s.finding, s.step, s.text, s.cause, s.day, m.name as by_name, s.at
                from finding f join finding_step s on s.finding = f.id join member m on m.id = s.actor
                    where f.audit = {id} order by s.version
                """
            )
        ).ToLookup(static it => it.Finding);
        var mayLoseStar = await ValidateLoss(audit.Node, now) is null;
        var stars = await database.Query<StarRow>(StarRow.Get(audit.Node));
        var findings = (await Findings($"audit = {id}", now)).Select(it => new FindingView(
            it,
            [.. history[it.Id]],
            [
                .. Enum.GetValues<FindingStep>()
                    .Where(step =>
                        CheckStep(actor, audit, it, step, now).LeavesOpen()
                        && (mayLoseStar || step != FindingStep.TakeStar)
                    ),
            ],
            rules.Turn(it).Due,
            IsTurnOf(actor, audit, it, now)
        )
        {
            MayAmend = [.. WaysBack(it)],
        });
        return new BranchAuditView(
            audit,
            [.. findings],
            audit.IsRunning && IsAuditor(sides) && audit.Day <= calendar.DateOf(now),
            IsAbove(sides) && (audit.IsRunning || audit.OpenFindings > 0),
            Oversight.Reads(actor, audit.Path),
            Rights.AuthorizePersonnel(actor, audit.Path) is null || await Conducts(actor, audit.Node)
        )
        {
            Amendments = await amendments.GetAll(id),
            MayReopen = audit.ReportedAt is not null && IsAuditor(sides),
        };

        IEnumerable<AmendmentKind> WaysBack(Finding it)
        {
            if (it.ClosedAt is null && IsAuditor(sides))
            {
                yield return AmendmentKind.FindingWithdrawn;
            }

            if (
                it.ClosedAt is not null
                && history[it.Id].LastOrDefault() is { } last
                && AuditAmendments.MayReopen(last.Step, sides)
            )
            {
                yield return AmendmentKind.FindingReopened;
            }

            if (IsAbove(sides) && stars.Any(star => star.Finding == it.Id))
            {
                yield return AmendmentKind.Star;
            }
        }
    }

    /// <summary>
    /// The audits that were announced lately to the officer's organisation, or that the officer is to conduct.
    /// </summary>
    public async Task<IReadOnlyList<BranchAudit>> AnnouncedTo(
        Actor actor,
        DateTimeOffset since,
        CancellationToken cancellation
    ) =>
        actor.Offices.Length == 0
            ? []
            : await database.Query<BranchAudit>(
                Select(
                    $"""
                    a.announced_at > {since} and a.cancelled_at is null
                        and (a.auditor = {actor.Member} or a.node in {actor.Offices.Where(static it =>
                        Rights.CommitteeRoles.Contains(it.Role)
                    ).Select(static it => it.Node).ToArray()})
                    """
                ),
                cancellation
            );

    /// <summary>
    /// The auditor reads the organisation's ledger from the announcement until the last finding is closed.
    /// </summary>
    public async Task<bool> Conducts(Actor actor, string node) =>
        (await database.Query<BranchAudit>(Select($"a.auditor = {actor.Member} and a.node = {node}"))).Any(it =>
            (it.IsRunning || it.OpenFindings > 0) && IsOfficer(actor)
        );

    public async Task<AuditorsView> Auditors(Actor actor, NodeRow node, string name, CancellationToken cancellation) =>
        new(
            Earliest,
            await database.Query<Auditor>(
                $"""
                select m.id as member, m.name, min(p.name) as node_name {Officers(actor, node)}
                    and not {WasInside(node.Path)} and m.name like {Like.Word(name)} escape '!'
                group by m.id, m.name order by min(length(p.path)), m.name, m.id limit {Paging.Default}
                """,
                cancellation
            )
        );

    internal async Task<Refusal?> AuthorizeAuditor(Actor actor, NodeRow node, string? member) =>
        await database.First<long>($"select count(*) from member m where m.id = {member} and {WasInside(node.Path)}")
        > 0
            ? AssessmentRefusals.AuditorInside
        : await database.First<long>($"select count(*) {Officers(actor, node)} and m.id = {member}") == 0
            ? AssessmentRefusals.AuditorUnknown
        : null;

    internal async Task<Refusal?> ValidateLoss(string node, DateTimeOffset now) =>
        await database.First<long>(
            $"""
            select count(*) from node n where n.id = {node} and {StarQueries.OfNode} > 1
                and not exists (select 1 from star l where l.node = n.id and l.finding is not null
                and l.period = {Period.From(Cycle.HalfYear, calendar.DateOf(now)).Id})
            """
        ) == 0
            ? AssessmentRefusals.StarLoss
            : null;

    /// <summary>Null for somebody to whom it is not there.</summary>
    internal async Task<(BranchAudit Audit, AuditSides Sides)?> Open(Actor actor, string id) =>
        await database.First<BranchAudit>(Select($"a.id = {id}")) is { } audit
        && (Oversight.Reads(actor, audit.Path) || (audit.Auditor == actor.Member && IsOfficer(actor)))
            ? (audit, SidesOf(actor, audit))
            : null;

    internal async Task<Finding[]> Findings(Sql which, DateTimeOffset now) =>
        [
            .. (await database.Query<Finding>($"select * from finding where {which} order by at, id")).Select(it =>
                rules.At(it, now)
            ),
        ];

    internal static Refusal? CheckStep(
        Actor actor,
        BranchAudit audit,
        Finding finding,
        FindingStep step,
        DateTimeOffset now
    ) => Flow.Finding.Check(actor, officer => FindingRules.Validate(finding, step, SidesOf(officer, audit), now));

    internal static bool IsAuditor(AuditSides sides) =>
        sides.HasFlag(AuditSides.Auditor) && !sides.HasFlag(AuditSides.Inside);

    internal static bool IsAbove(AuditSides sides) =>
        sides.HasFlag(AuditSides.Above) && !sides.HasFlag(AuditSides.Inside);

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var audits = (
            await database.Query<BranchAudit>(
                $"""
                select * from ({Select(
                    $"(a.auditor = {officer.Member} or a.node in ({OfficerScope.Near(OfficerScope.NodesOf(officer))}))"
                )}) audits
                where open_findings > 0 or (reported_at is null and cancelled_at is null)
                    order by day limit {Paging.Max}
                """,
                cancellation
            )
        ).ToDictionary(static it => it.Id);
        var findings =
            audits.Count == 0 ? [] : await Findings($"audit in {audits.Keys.ToArray()} and closed_at is null", now);
        return audits
            .Values.Where(it => it.IsRunning && IsAuditor(SidesOf(officer, it)) && IsOfficer(officer))
            .Select(it => new WorkItem(
                WorkItemKind.BranchAudit,
                it.Id,
                it.NodeName,
                null,
                calendar.At(it.Day.AddDays(1), TimeOnly.MinValue)
            ))
            .Concat(
                findings
                    .Where(it =>
                        IsTurnOf(officer, audits[it.Audit], it, now)
                        && (it is not { State: FindingState.Doing, DisputedAt: null } || it.DueAt <= now + Ahead)
                    )
                    .Select(it => new WorkItem(
                        WorkItemKind.Finding,
                        it.Audit,
                        audits[it.Audit].NodeName,
                        it.DisputedAt ?? it.Since,
                        rules.Turn(it).Due
                    ))
            );
    }

    private bool IsTurnOf(Actor actor, BranchAudit audit, Finding it, DateTimeOffset now) =>
        rules.Turn(it).Side switch
        {
            AuditSides.Branch => SidesOf(actor, audit).HasFlag(AuditSides.Branch),
            AuditSides.Auditor => IsAuditor(SidesOf(actor, audit)),
            AuditSides.Above => CheckStep(
                    actor,
                    audit,
                    it,
                    it.DisputedAt is null ? FindingStep.Repeat : FindingStep.Sustain,
                    now
                )
                .LeavesOpen(),
            _ => false,
        };

    /// <summary>
    /// The committee acts for its organisation. An officer from above who is one of its members does so only while it
    /// has neither secretary nor deputy.
    /// </summary>
    private static AuditSides SidesOf(Actor actor, BranchAudit audit)
    {
        var sits = actor.Offices.Any(it => it.Node == audit.Node && Rights.CommitteeRoles.Contains(it.Role));
        var (isMember, isAbove) = (
            audit.IsBranch
                && actor.Member != OutsideDecision.Decider
                && actor.Path.StartsWith(audit.Path, StringComparison.Ordinal),
            Rights.AuthorizeSuperior(actor, audit.Path) is null
        );
        return (sits || (isMember && isAbove && !audit.IsLed) ? AuditSides.Branch : 0)
            | (sits || isMember ? AuditSides.Inside : 0)
            | (audit.Auditor == actor.Member ? AuditSides.Auditor : 0)
            | (isAbove ? AuditSides.Above : 0);
    }

    private static bool IsOfficer(Actor actor) => actor.Offices.Any(static it => Rights.IsOfficer(it.Role));

    /// <summary>The officers <c>m</c> below the highest post from which the actor decides about the node.</summary>
    private static Sql Officers(Actor actor, NodeRow node)
    {
        var path = OfficerScope.PathsOf(actor).First(it => node.Path.StartsWith(it, StringComparison.Ordinal));
        string[] roles = [.. Oversight.CommitteeRoles, nameof(Role.Instructor)];
        return $"""
            from node p join office o on o.node = p.id join member m on m.id = o.member
            where p.path >= {path} and p.path < {Paths.End(path)} and o.ended_at is null and o.role in {roles}
            """;
    }

    private Sql WasInside(string path) =>
        $"""
            exists (
                select 1 from node i where i.path >= {path} and i.path < {Paths.End(path)} and i.id in (
                    select node from membership
                    where member = m.id and (until is null or until > {clock.Now().AddMonths(-ApartMonths)})
                    union all
                    select node from office
                    where member = m.id
                    and coalesce(ended_at, until, {long.MaxValue}) > {clock.Now().AddMonths(-ApartMonths)}))
            """;

    internal static Sql Select(Sql which) =>
        $"""
            select a.id, a.node, n.name as node_name, n.path, case when n.kind in ('Branch', 'JointBranch') then 1
                else 0 end as is_branch,
                case when exists (select 1 from office o where o.node = n.id and o.role in ('Secretary', 'Deputy')
                    and o.ended_at is null) then 1 else 0 end as is_led,
                a.auditor, m.name as auditor_name, a.day, a.announced_at, b.name as announced_by, a.summary,
                    a.reported_at, a.cancelled_at,
                (select count(*) from finding f where f.audit = a.id) as findings, (select count(*) from finding f
                    where f.audit = a.id and f.closed_at is null) as open_findings
            from branch_audit a join node n on n.id = a.node join member m on m.id = a.auditor
                join member b on b.id = a.announced_by where {which}
            """;
}
