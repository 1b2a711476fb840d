namespace Modules.Cases;

/// <summary>
/// How many reports wait for a 纪检委员. The notice has no time of its own, and stays until they are opened.
/// </summary>
internal sealed class DisclosureNoticeSource(DisclosureWorklist disclosures) : IFeature, INoticeSource
{
    public bool KnowsUnread => true;

    public Sql Sign(NoticeRequest request) => $"{request.Actor.Offices.Length} > 0";

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var count = await disclosures.Unread(request.Actor, request.Now, cancellation);
        return count > 0
            ? [new NoticeView(NoticeKind.Sealed, "sealed", "", "", request.Now) { New = true, Title = $"{count}" }]
            : [];
    }
}
