namespace Modules.Supervision;

/// <summary>Audits that were announced to the officer.</summary>
[PartOf(OptionalPart.Assessment)]
internal sealed class AuditNoticeSource(BranchAuditQueries audits) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        $"{request.Actor.Offices.Length} > 0 and exists (select 1 from branch_audit where announced_at > {request.Since})";

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var announced = await audits.AnnouncedTo(request.Actor, request.Since, cancellation);
        return announced.Select(static audit => new NoticeView(
            NoticeKind.BranchAudit,
            audit.Id,
            audit.Node,
            audit.NodeName,
            audit.AnnouncedAt
        ));
    }
}
