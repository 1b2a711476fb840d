namespace Modules.Supervision;

/// <summary>Takes back what was done in an audit. Each side takes back only its own steps.</summary>
internal sealed class AuditAmendments(
    CommandRunner commands,
    HubDatabase database,
    Oversight oversight,
    BranchAuditQueries audits,
    FindingRules rules,
    Schemes schemes
) : IFeature
{
    /// <summary>The audit runs again, so that the auditor can add findings and report anew.</summary>
    public Task<Refusal?> ReopenReport(Actor actor, string id, TakeStepBack request) =>
        commands.Run(actor.Member, request.RequestId, $"reopen-audit {id}", async now =>
        {
            if (await audits.Open(actor, id) is not var (audit, sides))
            {
                return CommonRefusals.NotFound;
            }

            Sql later = $"""
                select count(*) from branch_audit where node = {audit.Node} and id <> {id} and cancelled_at is null
                    and (reported_at is null or announced_at >= {audit.ReportedAt ?? now})
                """;
            return !BranchAuditQueries.IsAuditor(sides) ? AssessmentRefusals.AuditorOnly
                : audit.ReportedAt is null ? AmendmentRefusals.Nothing
                : await oversight.Node(audit.Node) is null ? AssessmentRefusals.NodeEnded
                : await database.First<long>(later) > 0 ? AssessmentRefusals.LaterAudit
                : NotifyAndAudit(actor, audit, BranchAuditActions.Reopen, id)
                    .Must(
                        $"""
                        update branch_audit set reported_at = null, summary = ''
                        where id = {id} and reported_at = {audit.ReportedAt} and ({later}) = 0
                        """
                    )
                    .Then(
                        (Note(AmendmentKind.AuditReport, audit, audit.NodeName) with { Was = audit.Summary }).By(
                            actor,
                            request.Reason,
                            now
                        )
                    );
        });

    public Task<Refusal?> Withdraw(Actor actor, string id, TakeStepBack request) =>
        Run(
            actor,
            id,
            request,
            AmendmentKind.FindingWithdrawn,
            BranchAuditActions.Withdraw,
            async (finding, sides, now) =>
            {
                var next = rules.Take(finding, FindingStep.Withdraw, null, now);
                return !BranchAuditQueries.IsAuditor(sides) ? AssessmentRefusals.AuditorOnly
                    : finding.State == FindingState.Closed ? AssessmentRefusals.FindingStage
                    : (await database.Query<StarRow>(StarRow.Get(finding.Node))).Any(it => it.Finding == id)
                        ? AssessmentRefusals.StarStands
                    : new Changes()
                        .Must(BranchAuditService.Stored(next))
                        .Must(BranchAuditService.Stepped(next, FindingStep.Withdraw, "", "", actor.Member, now));
            }
        );

    public Task<Refusal?> Reopen(Actor actor, string id, TakeStepBack request) =>
        Run(
            actor,
            id,
            request,
            AmendmentKind.FindingReopened,
            BranchAuditActions.ReopenFinding,
            async (finding, sides, now) =>
            {
                var last = await database.First<string>(
                    $"select step from finding_step where finding = {id} and version = {finding.Version}"
                );
                return finding.State != FindingState.Closed ? AmendmentRefusals.Nothing
                    : !Enum.TryParse<FindingStep>(last, out var closing) || await oversight.Node(finding.Node) is null
                        ? AssessmentRefusals.NodeEnded
                    : !MayReopen(closing, sides) ? AssessmentRefusals.FindingParty
                    : new Changes().Must(BranchAuditService.Stored(rules.Reopen(finding, closing, now)));
            }
        );

    /// <summary>The loss no longer names its finding, so it holds up neither a rise nor another decision.</summary>
    public Task<Refusal?> ReturnStar(Actor actor, string id, TakeStepBack request) =>
        Run(actor, id, request, AmendmentKind.Star, AssessmentActions.StarReturned, async (finding, sides, now) =>
        {
            var (node, stars) = (finding.Node, await database.Query<StarRow>(StarRow.Get(finding.Node)));
            return !BranchAuditQueries.IsAbove(sides) ? RightRefusals.SuperiorOnly
                : stars.LastOrDefault(it => it.Finding == id) is not { } loss ? AmendmentRefusals.Nothing
                : stars[^1].Stars != loss.Stars ? AssessmentRefusals.StarsSince
                : new Changes()
                    .Must(
                        $"update star set finding = null where node = {node} and version = {loss.Version} and finding = {id}"
                    )
                    .Must(
                        AssessmentService.Starred(
                            node,
                            stars[^1].Version + 1,
                            loss.Stars + 1,
                            schemes.Running,
                            null,
                            actor.Member,
                            now
                        )
                    )
                    .NotifyPage(node, "organisation", node);
        });

    /// <summary>The auditor cannot bring back a finding that the level above has withdrawn on a dispute.</summary>
    internal static bool MayReopen(FindingStep closing, AuditSides sides) =>
        closing == FindingStep.Pass
            ? BranchAuditQueries.IsAuditor(sides)
            : BranchAuditQueries.IsAbove(sides)
                && (closing != FindingStep.Withdraw || !sides.HasFlag(AuditSides.Auditor));

    private static Changes NotifyAndAudit(Actor actor, BranchAudit audit, string action, string detail) =>
        Oversight.Notify([audit.Node], audit.Auditor, actor.Member).Audit(action, audit.Node, detail);

    private static DecisionRecord Note(AmendmentKind kind, BranchAudit audit, string what) =>
        new(kind, audit.Id, what) { Node = audit.Node };

    private Task<Refusal?> Run(
        Actor actor,
        string id,
        TakeStepBack request,
        AmendmentKind kind,
        string action,
        Func<Finding, AuditSides, DateTimeOffset, Task<Changes>> decide
    ) => commands.Run(actor.Member, request.RequestId, $"{action} {id}", async now => await audits.Findings(
                $"id = {id}",
                now
            )
                is not [var finding]
            || await audits.Open(actor, finding.Audit) is not var (audit, sides)
                ? CommonRefusals.NotFound
            : await decide(finding, sides, now) is var decided && decided.Refusal is not null ? decided
            : decided
                .Then(NotifyAndAudit(actor, audit, action, id))
                .Then(Note(kind, audit, finding.Text).By(actor, request.Reason, now)));
}
