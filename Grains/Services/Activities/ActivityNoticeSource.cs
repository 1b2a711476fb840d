namespace Grains.Services;

/// <summary>News of activities, projects and stints.</summary>
public sealed class ActivityNoticeSource(ActivityNotices activityNotices, ActivityQueries activities)
    : IFeature,
        INoticeSource
{
    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var news = await activityNotices.Of(request.Member, request.Since, cancellation);
        var offers = (await activities.Offers(request.By))
            .Where(offer => offer.At > request.Since)
            .DistinctBy(static offer => offer.Activity)
            .Select(static offer => new ActivityNotice(
                ActivityNews.Offered,
                offer.Activity,
                offer.Title,
                offer.Enterprise,
                offer.At
            ));
        return news.Concat(offers)
            .Select(static notice => new NoticeView(
                NoticeKind.Activity,
                $"{notice.Subject}/{notice.News}",
                "",
                "",
                notice.At
            )
            {
                Title = notice.Title,
                Why = notice.Why,
                Activity = notice.News,
            });
    }
}
