namespace Modules.Supervision;

/// <summary>News of contract changes, selections and attestations.</summary>
[PartOf(OptionalPart.Enterprises)]
internal sealed class ContactNoticeSource(ContactNotices contacts) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow(
            $"selection_application where member = {request.Member}",
            $"contract_filing where member = {request.Member}",
            $"selection where state = 'Open' and {request.Member} in (first_examiner, second_examiner, third_examiner)",
            $"office o join attestation a on a.node = o.node where o.member = {request.Member} and a.revoked_at > {request.Since}"
        );

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var news = await contacts.GetAll(request.Member, request.Since, cancellation);
        return news.Where(notice => request.Parts.IsOn(OptionalPart.Recruitment) || !IsOfSelection(notice.News))
            .Select(static notice => new NoticeView(NoticeKind.Contact, $"{notice.Id}/{notice.News}", "", "", notice.At)
            {
                Title = notice.Title,
                Contact = notice.News,
            });
    }

    private static bool IsOfSelection(ContactNews news) =>
        news
            is ContactNews.Recommended
                or ContactNews.Examining
                or ContactNews.SelectionAnswered
                or ContactNews.ScoreAnswered;
}
