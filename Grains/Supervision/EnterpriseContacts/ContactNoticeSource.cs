namespace Grains.Supervision;

/// <summary>News of contract changes, selections and attestations.</summary>
public sealed class ContactNoticeSource(ContactNotices contacts) : IFeature, INoticeSource
{
    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var news = await contacts.Of(request.Member, request.Since, cancellation);
        return news.Select(static notice => new NoticeView(
            NoticeKind.Contact,
            $"{notice.Id}/{notice.News}",
            "",
            "",
            notice.At
        )
        {
            Title = notice.Title,
            Contact = notice.News,
        });
    }
}
