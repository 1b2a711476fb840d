namespace Modules.Registry;

/// <summary>The committee's decisions about the member's admission.</summary>
internal sealed class AdmissionNoticeSource(Admissions admissions) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow($"admission where member = {request.Member} and decided_at > {request.Since}");

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var decided = await admissions.Decided(request.Member, request.Since);
        return decided.Select(static admission => new NoticeView(
            admission.State == AdmissionState.Approved ? NoticeKind.Approved : NoticeKind.NotApproved,
            admission.Id,
            "",
            admission.NodeName,
            admission.DecidedAt!.Value
        ));
    }
}
