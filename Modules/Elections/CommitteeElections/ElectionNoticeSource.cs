namespace Modules.Elections;

/// <summary>News of elections and evaluations.</summary>
[PartOf(OptionalPart.Elections)]
internal sealed class ElectionNoticeSource(ElectionNotices elections) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow($"election_notice where member = {request.Member} and at > {request.Since}");

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var news = await elections.GetAll(request.Member, request.Since, cancellation);
        return news.Select(static notice => new NoticeView(
            NoticeKind.Election,
            notice.Subject,
            notice.Node,
            notice.NodeName,
            notice.At
        )
        {
            Election = notice.News,
        });
    }
}
