namespace Modules.Supervision;

/// <summary>Audits of organisations and their findings.</summary>
[Tags("Assessments")]
[PartOf(OptionalPart.Assessment)]
[OpenToUnconfirmed]
internal sealed class BranchAuditRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
                "/branch-audits",
                async (
                    string? node,
                    int? from,
                    Acting acting,
                    BranchAuditQueries audits,
                    CancellationToken cancellation
                ) => Answers.Found(await audits.List(acting, node, Math.Max(0, from ?? 0), cancellation))
            )
            .Shows(Shown.Office);
        api.MapLazyGet("/nodes/{id}/auditors", Auditors).Shows(Shown.Office, BranchAuditActions.Look, "auditors");
        api.MapLazyPost(
            "/nodes/{id}/branch-audits",
            async (string id, AnnounceAudit request, Acting acting, BranchAuditService audits) =>
                Begun.Get(await audits.Announce(acting, id, request))
        );
        api.MapLazyGet("/branch-audits/{id}", async (string id, Acting acting, BranchAuditQueries audits) =>
                Answers.Found(await audits.Read(acting, id))
            )
            .Shows(Shown.Office);
        api.MapLazyPost(
            "/branch-audits/{id}/auditor",
            async (string id, ReplaceAuditor request, Acting acting, BranchAuditService audits) =>
                Answers.Done(await audits.Replace(acting, id, request))
        );
        api.MapLazyPost(
            "/branch-audits/{id}/cancel",
            async (string id, EndAudit request, Acting acting, BranchAuditService audits) =>
                Answers.Done(await audits.Cancel(acting, id, request))
        );
        api.MapLazyPost(
            "/branch-audits/{id}/report",
            async (string id, EndAudit request, Acting acting, BranchAuditService audits) =>
                Answers.Done(await audits.Report(acting, id, request))
        );
        api.MapLazyPost(
            "/branch-audits/{id}/findings",
            async (string id, RaiseFinding request, Acting acting, BranchAuditService audits) =>
                Answers.Done(await audits.Raise(acting, id, request))
        );
        api.MapLazyPost(
            "/findings/{id}/steps",
            async (string id, StepFinding request, Acting acting, BranchAuditService audits) =>
                Answers.Done(await audits.Step(acting, id, request))
        );
        api.MapLazyPost(
            "/branch-audits/{id}/reopen",
            async (string id, TakeStepBack request, Acting acting, AuditAmendments amendments) =>
                Answers.Done(await amendments.ReopenReport(acting, id, request))
        );
        api.MapLazyPost(
            "/findings/{id}/withdraw",
            async (string id, TakeStepBack request, Acting acting, AuditAmendments amendments) =>
                Answers.Done(await amendments.Withdraw(acting, id, request))
        );
        api.MapLazyPost(
            "/findings/{id}/reopen",
            async (string id, TakeStepBack request, Acting acting, AuditAmendments amendments) =>
                Answers.Done(await amendments.Reopen(acting, id, request))
        );
        api.MapLazyPost(
            "/findings/{id}/return-star",
            async (string id, TakeStepBack request, Acting acting, AuditAmendments amendments) =>
                Answers.Done(await amendments.ReturnStar(acting, id, request))
        );
    }

    private static async Task<Answer<AuditorsView>> Auditors(
        string id,
        string? name,
        Acting acting,
        Oversight oversight,
        BranchAuditQueries audits,
        CancellationToken cancellation
    ) =>
        await oversight.Open(acting, id) is not { } node ? CommonRefusals.NotFound
        : Rights.AuthorizeSuperior(acting, node.Path) is { } refusal ? refusal
        : await audits.Auditors(acting, node, name ?? "", cancellation);
}

/// <summary>The id of an audit or a task book that was begun.</summary>
internal sealed record Begun(string Id)
{
    public static Answer<Begun> Get(CommandOutcome outcome) =>
        Answers.Either((outcome.Refusal, (Begun?)new Begun(outcome.Result)));
}
