using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;
using Platform.Organisation;

namespace Modules.Supervision;

/// <summary>Audits of organisations and their findings.</summary>
[Tags("Assessments")]
[PartOf(OptionalPart.Assessment)]
[OpenToUnconfirmed]
public sealed class BranchAuditRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
                "/branch-audits",
                async (string? node, int? from, Acting by, BranchAuditQueries audits, CancellationToken cancellation) =>
                    Answers.Found(await audits.List(by, node, Math.Max(0, from ?? 0), cancellation))
            )
            .Shows(Shown.Office);
        api.MapLazyGet("/nodes/{id}/auditors", Auditors).Shows(Shown.Office, BranchAuditActions.Look, "auditors");
        api.MapLazyPost(
            "/nodes/{id}/branch-audits",
            async (string id, AnnounceAudit request, Acting by, BranchAuditService audits) =>
                Begun.Of(await audits.Announce(by, id, request))
        );
        api.MapLazyGet("/branch-audits/{id}", async (string id, Acting by, BranchAuditQueries audits) =>
                Answers.Found(await audits.Read(by, id))
            )
            .Shows(Shown.Office);
        api.MapLazyPost(
            "/branch-audits/{id}/auditor",
            async (string id, ReplaceAuditor request, Acting by, BranchAuditService audits) =>
                Answers.Done(await audits.Replace(by, id, request))
        );
        api.MapLazyPost(
            "/branch-audits/{id}/cancel",
            async (string id, EndAudit request, Acting by, BranchAuditService audits) =>
                Answers.Done(await audits.Cancel(by, id, request))
        );
        api.MapLazyPost(
            "/branch-audits/{id}/report",
            async (string id, EndAudit request, Acting by, BranchAuditService audits) =>
                Answers.Done(await audits.Report(by, id, request))
        );
        api.MapLazyPost(
            "/branch-audits/{id}/findings",
            async (string id, RaiseFinding request, Acting by, BranchAuditService audits) =>
                Answers.Done(await audits.Raise(by, id, request))
        );
        api.MapLazyPost(
            "/findings/{id}/steps",
            async (string id, StepFinding request, Acting by, BranchAuditService audits) =>
                Answers.Done(await audits.Step(by, id, request))
        );
        api.MapLazyPost(
            "/branch-audits/{id}/reopen",
            async (string id, TakeStepBack request, Acting by, AuditAmendments amendments) =>
                Answers.Done(await amendments.ReopenReport(by, id, request))
        );
        api.MapLazyPost(
            "/findings/{id}/withdraw",
            async (string id, TakeStepBack request, Acting by, AuditAmendments amendments) =>
                Answers.Done(await amendments.Withdraw(by, id, request))
        );
        api.MapLazyPost(
            "/findings/{id}/reopen",
            async (string id, TakeStepBack request, Acting by, AuditAmendments amendments) =>
                Answers.Done(await amendments.Reopen(by, id, request))
        );
        api.MapLazyPost(
            "/findings/{id}/return-star",
            async (string id, TakeStepBack request, Acting by, AuditAmendments amendments) =>
                Answers.Done(await amendments.ReturnStar(by, id, request))
        );
    }

    private static async Task<Answer<AuditorsView>> Auditors(
        string id,
        string? name,
        Acting by,
        Oversight oversight,
        BranchAuditQueries audits,
        CancellationToken cancellation
    ) =>
        await oversight.Open(by, id) is not { } node ? Rulebook.NotFound
        : Rights.AuthorizeSuperior(by, node.Path) is { } refusal ? refusal
        : await audits.Auditors(by, node, name ?? "", cancellation);
}

/// <summary>The id of an audit or a task book that was begun.</summary>
public sealed record Begun(string Id)
{
    public static Answer<Begun> Of(CommandOutcome outcome) =>
        Answers.Either((outcome.Refusal, (Begun?)new Begun(outcome.Result)));
}
