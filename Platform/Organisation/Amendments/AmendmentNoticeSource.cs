namespace Platform.Organisation;

/// <summary>Corrections that concern the member, or an organisation whose files they keep.</summary>
public sealed class AmendmentNoticeSource(HubDatabase database) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) => Sql.AnyRow($"amendment a where {Concerns(request)}");

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var rows = await database.Query<(
            string Id,
            string Kind,
            string Page,
            string What,
            string Reason,
            string Name,
            DateTimeOffset At
        )>(
            $"""
            select a.id, a.kind, a.page, a.what, a.reason, m.name, a.at
            from amendment a join member m on m.id = a.actor where {Concerns(request)}
            """,
            cancellation
        );
        return rows.Select(static it => new NoticeView(NoticeKind.Amended, $"{it.Page}/{it.Id}", "", "", it.At)
        {
            Variant = it.Kind,
            Title = it.What,
            Why = it.Reason,
            Name = it.Name,
        });
    }

    private static Sql Concerns(NoticeRequest request) =>
        $"""
            a.at > {request.Since} and a.actor <> {request.Member} and (a.member = {request.Member} or a.node in (
                select o.node from office o where o.member = {request.Member} and o.ended_at is null
                    and o.role in ('Secretary', 'Deputy', 'Organisation'))
                or a.id in (select amendment from amendment_notice where member = {request.Member}))
            """;
}
