using System.Linq.Expressions;

namespace Modules.Supervision;

internal sealed record AnnounceAudit(string? RequestId, string? Auditor, DateOnly? Day);

/// <summary>Hands an audit, with its open findings, to another auditor.</summary>
internal sealed record ReplaceAuditor(string? RequestId, string? Auditor);

/// <summary>Ends an audit: the auditor reports on it, or the level above cancels it. The text is the summary or the reason.</summary>
internal sealed record EndAudit(string? RequestId, [Text(500, Lines = true)] string? Text);

internal sealed record RaiseFinding(string? RequestId, bool Major, [Text(500, Lines = true)] string? Text);

/// <summary>Audits and their findings. This is the only place where a star can be lost.</summary>
internal sealed class BranchAuditService(
    CommandRunner commands,
    HubDatabase database,
    Oversight oversight,
    BranchAuditQueries audits,
    FindingRules rules,
    HubCalendar calendar
) : IFeature, INodeEnds
{
    private const int AheadMonths = 6;
    private const int MaxFindings = 50;

    /// <summary>Answers the id of the audit.</summary>
    public Task<CommandOutcome> Announce(Actor actor, string id, AnnounceAudit request) =>
        commands.RunFor(actor.Member, request.RequestId, $"announce {id}", async now =>
        {
            if (await oversight.Open(actor, id) is not { } node || !Oversight.IsOrganisation(node))
            {
                return CommonRefusals.NotFound;
            }

            var refusal = Rights.AuthorizeSuperior(actor, node.Path)
                ?? await audits.AuthorizeAuditor(actor, node, request.Auditor)
                ?? (
                    !(request.Day >= audits.Earliest && request.Day <= calendar.DateOf(now).AddMonths(AheadMonths))
                        ? AssessmentRefusals.AuditDay
                    : await database.First<long>(
                        $"select count(*) from branch_audit where node = {id} and reported_at is null and cancelled_at is null"
                    ) > 0
                        ? AssessmentRefusals.AuditRunning
                    : null
                );
            var audit = Ids.New("ba-");
            var told = await Committee(id);
            return refusal is not null
                ? refusal
                : told.Append(request.Auditor!)
                    .Aggregate(Oversight.Notify([id], request.Auditor!), (all, member) =>
                        all.May(new Notification(member, Urgency.Digest, now, AuditNoticeTarget.Kind).Line)
                    )
                    .Must(Announced(audit, id, request.Auditor!, request.Day!.Value, actor.Member, now))
                    .May(AssessmentService.Settled(id))
                    .Audit(BranchAuditActions.Announce, id, audit)
                    .Answer(audit);
        });

    public Task<Refusal?> Replace(Actor actor, string id, ReplaceAuditor request) =>
        Run(actor, id, request.RequestId, BranchAuditActions.Replace, async (audit, sides, _) =>
            !BranchAuditQueries.IsAbove(sides) ? RightRefusals.SuperiorOnly
            : (!audit.IsRunning && audit.OpenFindings == 0) || await oversight.Node(audit.Node) is not { } node
                ? AssessmentRefusals.AuditOver
            : await audits.AuthorizeAuditor(actor, node, request.Auditor) is { } refusal ? refusal
            : new Changes()
                .Must($"update branch_audit set auditor = {request.Auditor} where id = {id}")
                .Push(request.Auditor!, Oversight.Notice, audit.Node)
        );

    public Task<Refusal?> Cancel(Actor actor, string id, EndAudit request) =>
        Run(actor, id, request.RequestId, BranchAuditActions.Cancel, (audit, sides, now) => Task.FromResult(
                !BranchAuditQueries.IsAbove(sides) ? RightRefusals.SuperiorOnly
                : !audit.IsRunning ? AssessmentRefusals.AuditOver
                : audit.Findings > 0 ? AssessmentRefusals.AuditFindings
                : Texts.Required(() => request.Text) is not { } why ? AssessmentRefusals.Text
                : new Changes().Must(
                    $"update branch_audit set cancelled_at = {now}, summary = {why} where {Running(id)} and not exists (select 1 from finding where audit = {id})"
                )
            ));

    public Task<Refusal?> Report(Actor actor, string id, EndAudit request) =>
        Run(actor, id, request.RequestId, BranchAuditActions.Report, (audit, sides, now) =>
            Task.FromResult(
                ValidateAuditing(audit, sides, () => request.Text, now) is { } refusal
                    ? refusal
                    : new Changes().Must(
                        $"update branch_audit set reported_at = {now}, summary = {Texts.Required(() => request.Text)} where {Running(id)}"
                    )
            )
        );

    public Task<Refusal?> Raise(Actor actor, string id, RaiseFinding request) =>
        Run(actor, id, request.RequestId, BranchAuditActions.Finding, (audit, sides, now) =>
            Task.FromResult(
                (
                    ValidateAuditing(audit, sides, () => request.Text, now)
                    ?? (audit.Findings >= MaxFindings ? AssessmentRefusals.AuditFindings : null)
                )
                    is { } refusal
                    ? refusal
                    : new Changes()
                        .Must($"update branch_audit set summary = '' where {Running(id)}")
                        .Must(
                            Stored(
                                rules.Raise(
                                    Ids.New("fd-"),
                                    id,
                                    audit.Node,
                                    request.Major,
                                    Texts.Required(() => request.Text)!,
                                    now
                                )
                            )
                        )
            )
        );

    public async Task<Refusal?> Step(Actor actor, string id, StepFinding request) =>
        await database.First<string>($"select audit from finding where id = {id}") is not { } found
            ? CommonRefusals.NotFound
            : await Run(
                actor,
                found,
                request.RequestId,
                BranchAuditActions.Step,
                async (audit, _, now) =>
                {
                    var finding = (await audits.Findings($"id = {id}", now))[0];
                    var (text, cause, today) = (
                        Texts.Required(() => request.Text),
                        Texts.Required(() => request.Cause),
                        calendar.DateOf(now)
                    );
                    var isPlan = request.Step == FindingStep.Plan;
                    var refusal =
                        request.Step is not { } step ? CommonRefusals.Invalid
                        : finding.Version != request.Version ? AssessmentRefusals.Second
                        : BranchAuditQueries.CheckStep(actor, audit, finding, step, now)
                            ?? (
                                (text is null && step != FindingStep.Agree) || (isPlan && cause is null)
                                    ? AssessmentRefusals.Text
                                : isPlan && !(request.Day >= today && request.Day <= today.AddYears(5))
                                    ? TaskRefusals.DeadlinePast
                                : step == FindingStep.TakeStar ? await audits.ValidateLoss(audit.Node, now)
                                : null
                            );
                    if (refusal is not null)
                    {
                        return refusal;
                    }

                    var next = rules.Take(finding, request.Step!.Value, request.Day, now);
                    var changes = new Changes()
                        .Must(Stored(next))
                        .Must(Stepped(next, request.Step.Value, text ?? "", isPlan ? cause! : "", actor.Member, now));
                    if (request.Step is not (FindingStep.Plan or FindingStep.AskReaudit or FindingStep.Dispute))
                    {
                        var isAccepted =
                            request.Step
                            is FindingStep.Agree
                                or FindingStep.Pass
                                or FindingStep.Withdraw
                                or FindingStep.Close;
                        var notice = new FlowNotice(Flow.Finding, isAccepted, finding.Text, $"/org/audits/{audit.Id}")
                        {
                            Note = text,
                        };
                        changes.Then(notice.Send(await Committee(audit.Node), actor.Member, now));
                    }

                    return request.Step == FindingStep.TakeStar
                        ? changes.Then(await TakeStar(actor, next, now))
                        : changes;
                },
                $"{id} {request.Step}"
            );

    /// <summary>What is still to be put right passes to the successor. Stars and scores don't.</summary>
    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        Stop(changes, node, change)
            .May(
                $"update branch_audit set node = {into} where node = {node} and id in (select audit from finding where node = {node} and closed_at is null)"
            )
            .May($"update finding set node = {into} where node = {node} and closed_at is null");

    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        Stop(changes, node, change)
            .May(
                $"""
                update finding set state = {FindingState.Closed}, closed_at = {change.At}, disputed_at = null,
                    version = version + 1 where node = {node} and closed_at is null
                """
            );

    public static Sql Announced(
        string id,
        string node,
        string auditor,
        DateOnly day,
        string actorId,
        DateTimeOffset at
    ) =>
        $"""
            insert into branch_audit (id, node, auditor, day, announced_by, announced_at)
                values ({id}, {node}, {auditor}, {day}, {actorId}, {at}) on conflict do nothing
            """;

    /// <summary>Changes no row unless the version before it is the stored one.</summary>
    public static Sql Stored(Finding it) =>
        $"""
            insert into finding (id, audit, node, major, text, at, version, state, since, due_at, disputable_until,
                disputed_at, planned_for, failures, closed_at)
            values ({it.Id}, {it.Audit}, {it.Node}, {it.Major}, {it.Text}, {it.At}, {it.Version}, {it.State},
                {it.Since}, {it.DueAt}, {it.DisputableUntil}, {it.DisputedAt},
                {it.PlannedFor}, {it.Failures}, {it.ClosedAt})
            on conflict (id) do update set version = excluded.version, state = excluded.state, since = excluded.since,
                due_at = excluded.due_at,
                disputable_until = excluded.disputable_until, disputed_at = excluded.disputed_at,
                    planned_for = excluded.planned_for, failures = excluded.failures,
                closed_at = excluded.closed_at
            where finding.version = excluded.version - 1
            """;

    public static Sql Stepped(
        Finding it,
        FindingStep step,
        string text,
        string cause,
        string actorId,
        DateTimeOffset at
    ) =>
        $"""
            insert into finding_step (finding, version, step, text, cause, day, actor, at)
            values ({it.Id}, {it.Version}, {step}, {text}, {cause},
                {(step == FindingStep.Plan ? it.PlannedFor : null)}, {actorId}, {at})
            """;

    private static Sql Running(string id) => $"id = {id} and reported_at is null and cancelled_at is null";

    private static Changes Stop(Changes changes, string node, TreeEvent change) =>
        changes.May(
            $"update branch_audit set cancelled_at = {change.At} where node = {node} and reported_at is null and cancelled_at is null"
        );

    private Task<IReadOnlyList<string>> Committee(string node) =>
        database.Query<string>(
            $"select member from office where node = {node} and role in {Oversight.CommitteeRoles} and ended_at is null"
        );

    private async Task<Changes> TakeStar(Actor actor, Finding finding, DateTimeOffset now)
    {
        var (version, stars) = await database.First<(long, int)>(
            $"select version, stars from star where node = {finding.Node} order by version desc limit 1"
        );
        return new Changes()
            .Audit(AssessmentActions.StarTaken, finding.Node, finding.Id)
            .NotifyPage(finding.Node, "organisation", finding.Node)
            .Must(
                AssessmentService.Starred(
                    finding.Node,
                    version + 1,
                    stars - 1,
                    Period.From(Cycle.HalfYear, calendar.DateOf(now)),
                    finding.Id,
                    actor.Member,
                    now
                )
            );
    }

    private Refusal? ValidateAuditing(
        BranchAudit audit,
        AuditSides sides,
        Expression<Func<string?>> text,
        DateTimeOffset now
    ) =>
        !BranchAuditQueries.IsAuditor(sides) ? AssessmentRefusals.AuditorOnly
        : !audit.IsRunning ? AssessmentRefusals.AuditOver
        : calendar.DateOf(now) < audit.Day ? AssessmentRefusals.AuditEarly
        : Texts.Required(text) is null ? AssessmentRefusals.Text
        : null;

    private Task<Refusal?> Run(
        Actor actor,
        string id,
        string? request,
        string action,
        Func<BranchAudit, AuditSides, DateTimeOffset, Task<Changes>> decide,
        string detail = ""
    ) =>
        commands.Run(actor.Member, request, $"{action} {id} {detail}", async now =>
            await audits.Open(actor, id) is not var (audit, sides)
                ? CommonRefusals.NotFound
                : Oversight
                    .Notify([audit.Node], audit.Auditor, actor.Member)
                    .Audit(action, audit.Node, detail.Length > 0 ? detail : id)
                    .Then(await decide(audit, sides, now))
        );
}

/// <summary>The audit trail's names for what is done here. They are stored: never rename one.</summary>
internal static class BranchAuditActions
{
    public const string Announce = "branch-audit.announce";
    public const string Cancel = "branch-audit.cancel";
    public const string Finding = "branch-audit.finding";
    public const string Look = "branch-audit.look";
    public const string Replace = "branch-audit.replace";
    public const string Report = "branch-audit.report";
    public const string Step = "branch-audit.step";
    public const string Reopen = "branch-audit.reopen";
    public const string ReopenFinding = "branch-audit.reopen-finding";
    public const string Withdraw = "branch-audit.withdraw";
}
