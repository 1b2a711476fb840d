namespace Modules.Supervision;

/// <summary>A self-review that the branch has asked for, and the member's open 整改. Each goes once it is done.</summary>
[PartOf(OptionalPart.Records)]
internal sealed class YearEndNoticeSource(
    HubDatabase database,
    RectificationQueries rectifications,
    HubCalendar calendar
) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        $"({Sql.AnyRow(Reminders(request))} or {Sql.AnyRow($"rectification where member = {request.Member} and state = 'Open'")})";

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var reminders = await database.Query<(int Year, DateTimeOffset At)>(
            $"select a.year, a.at from {Reminders(request)}",
            cancellation
        );
        return (await rectifications.GetAll(request.Actor))
            .Where(static it => it is { State: RectificationState.Open, HasLeft: false })
            .Select(it => new NoticeView(NoticeKind.Rectification, it.Id, "", "", it.AssignedAt)
            {
                Title = it.Problem,
                OpensAt = calendar.At(it.Due, TimeOnly.MinValue),
            })
            .Concat(
                reminders.Select(static it => new NoticeView(NoticeKind.SelfReview, $"{it.Year}", "", "", it.At)
                {
                    Title = $"{it.Year}",
                })
            );
    }

    internal static Changes Notify(string[] members, DateTimeOffset now) =>
        InboxLines
            .AddForEach(members, $"{Notification.Place}/{now.Ms()}", Urgency.Soon, Notification.Place, now)
            .NotifyEach([.. members.Select(static it => new MemberNotice(it, new Notice(NoticeKinds.Me, it)))]);

    private static Sql Reminders(NoticeRequest request) =>
        $"""
            self_review_reminder a where a.member = {request.Member} and a.at > {request.Since}
                and not exists (select 1 from self_review r where r.member = a.member and r.year = a.year)
            """;
}
