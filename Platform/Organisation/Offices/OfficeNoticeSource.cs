namespace Platform.Organisation;

/// <summary>Posts that the member was given, or was relieved of. An imported post is no news.</summary>
public sealed class OfficeNoticeSource(HubDatabase database) : IFeature, INoticeSource
{
    private static Sql WasGiven => $"(o.appointed_by <> o.member or o.election is not null)";

    private static Sql WasTaken => $"o.ended_why in ('dismissed', 'succeeded')";

    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow($"office where member = {request.Member} and coalesce(ended_at, since) > {request.Since}");

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        Sql posts = $"office o join node n on n.id = o.node where o.member = {request.Member}";
        var changes = await database.Query<(
            string Variant,
            Role Role,
            string Node,
            string NodeName,
            DateTimeOffset At
        )>(
            $"""
            select 'began', o.role, o.node, n.name, o.since from {posts} and {WasGiven} and o.since > {request.Since}
            union all
            select 'ended', o.role, o.node, n.name, o.ended_at from {posts} and {WasTaken} and o.ended_at > {request.Since}
            """,
            cancellation
        );
        return changes.Select(static it => new NoticeView(
            NoticeKind.Office,
            $"{it.Node}/{it.Role}/{it.Variant}/{it.At.Ms()}",
            it.Node,
            it.NodeName,
            it.At
        )
        {
            Role = it.Role,
            Variant = it.Variant,
        });
    }
}
