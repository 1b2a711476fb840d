namespace Grains.Supervision;

/// <summary>Audits that were announced to the officer.</summary>
[PartOf(OptionalPart.Assessment)]
public sealed class AuditNoticeSource(BranchAuditQueries audits) : IFeature, INoticeSource
{
    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var announced = await audits.AnnouncedTo(request.By, request.Since, cancellation);
        return announced.Select(static audit => new NoticeView(
            NoticeKind.BranchAudit,
            audit.Id,
            audit.Node,
            audit.NodeName,
            audit.AnnouncedAt
        ));
    }
}
