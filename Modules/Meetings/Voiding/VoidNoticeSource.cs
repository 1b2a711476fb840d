namespace Modules.Meetings;

/// <summary>Tells the people of a meeting that it was voided, or that it counts again.</summary>
internal sealed class VoidNoticeSource(HubDatabase database) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) => Sql.AnyRow(Changed(request));

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var rows = await database.Query<(
            string Id,
            string Topic,
            DateTimeOffset HeldAt,
            DateTimeOffset At,
            bool IsVoid,
            string Reason,
            bool TookPart
        )>(
            $"""
            select g.id, g.topic, v.opened_at, coalesce(v.restored_at, v.voided_at), g.voided, v.reason,
                case when {MeetingVoids.TookPart($"g.id", $"r.member")} then 1 else 0 end
            from {Changed(request)}
            """,
            cancellation
        );
        return rows.Select(static it => new NoticeView(
            it.IsVoid ? NoticeKind.Voided : NoticeKind.Unvoided,
            it.Id,
            "",
            "",
            it.At
        )
        {
            Title = it.Topic,
            OpensAt = it.HeldAt,
            Why = it.IsVoid ? it.Reason : null,
            Variant = it.TookPart ? "tookPart" : null,
        });
    }

    private static Sql Changed(NoticeRequest request) =>
        $"""
            meeting_void v cross join roster_line r cross join gathering g
            where coalesce(v.restored_at, v.voided_at) > {request.Since} and v.voided_by <> {request.Member}
                and r.gathering = v.gathering and r.member = {request.Member} and r.lapsed = 0 and g.id = v.gathering
            """;
}
