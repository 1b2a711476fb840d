namespace Modules.Services;

/// <summary>News of activities, projects and stints.</summary>
[PartOf(OptionalPart.Activities, OptionalPart.Services)]
internal sealed class ActivityNoticeSource(ActivityNotices activityNotices, ActivityQueries activities)
    : IFeature,
        INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow(
            $"activity_notice where member = {request.Member} and at > {request.Since}",
            $"{ActivityQueries.NewEnterprises(request.Actor, request.Now)}"
        );

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var news = await activityNotices.GetAll(request.Member, request.Since, cancellation);
        var offers = (await activities.Offers(request.Actor))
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
            .Where(notice => request.Parts.IsOn(PartOf(notice.News)))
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

    private static OptionalPart PartOf(ActivityNews news) =>
        news is ActivityNews.DutyCancelled or ActivityNews.SlotFree or ActivityNews.NoShow or ActivityNews.NoShowLifted
            ? OptionalPart.Services
            : OptionalPart.Activities;
}
