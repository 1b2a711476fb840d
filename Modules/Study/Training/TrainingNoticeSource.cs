namespace Modules.Study;

/// <summary>News of classes, certificates and visits.</summary>
[PartOf(OptionalPart.Training)]
internal sealed class TrainingNoticeSource(TrainingNotices training) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow($"training_notice where member = {request.Member} and at > {request.Since}");

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var news = await training.GetAll(request.Member, request.Since, cancellation);
        return news.Select(static notice => new NoticeView(
            NoticeKind.Training,
            $"{notice.Subject}/{notice.Kind}",
            "",
            "",
            notice.At
        )
        {
            Title = notice.Title,
            Training = notice.Kind,
        });
    }
}
