using Platform.Storage.Queries;

namespace Platform.Core;

/// <summary>Reads what <see cref="FlowNotice"/> has stored.</summary>
public sealed class FlowNoticeSource(HubDatabase database) : IFeature, INoticeSource, IPersonalData, IExpiring
{
    public IEnumerable<MyDataPart> Parts =>
        [
            new(
                "flowNotices",
                "申请的答复",
                ["flow_notice"],
                "select title, note, at from flow_notice where member = @Member order by at"
            ),
        ];

    public Sql Sign(NoticeRequest request) => Sql.AnyRow(Recent(request));

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation) =>
        from row in await database.Query<Row>(
            $"select id, flow, event, title, note, page, at from {Recent(request)} order by at desc, id limit {Paging.Default}",
            cancellation
        )
        select new NoticeView(NoticeKind.Flow, row.Id, "", "", row.At)
        {
            Variant = $"{row.Flow}.{row.Event}",
            Title = row.Title,
            Why = row.Note,
            To = row.Page,
        };

    Task<IEnumerable<Expiry>> IExpiring.Expiries(DateTimeOffset now) =>
        Task.FromResult<IEnumerable<Expiry>>([Expiry.Notices(database, "flow_notice", now)]);

    private static Sql Recent(NoticeRequest request) =>
        $"flow_notice where member = {request.Member} and at > {request.Since}";

    [method: ExplicitConstructor]
    private sealed record Row(
        string Id,
        string Flow,
        string Event,
        string Title,
        string Note,
        string Page,
        DateTimeOffset At
    );
}
