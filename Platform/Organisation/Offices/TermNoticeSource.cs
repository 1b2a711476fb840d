using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>Terms of office that ran out.</summary>
public sealed class TermNoticeSource(HubDatabase database) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow($"office where member = {request.Member} and ended_at > {request.Since}");

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var terms = await Terms(request.Member, request.Since, cancellation);
        return terms.Select(static term => new NoticeView(
            NoticeKind.Term,
            $"{term.Node}/{term.Role}/{term.Until.ToUnixTimeMilliseconds()}",
            term.Node,
            term.NodeName,
            term.Until
        )
        {
            Role = term.Role,
        });
    }

    /// <summary>The member's own terms that ran out since.</summary>
    public Task<IReadOnlyList<EndedTerm>> Terms(
        string member,
        DateTimeOffset since,
        CancellationToken cancellation = default
    ) =>
        database.Query<EndedTerm>(
            $"""
            select o.role, o.node, n.name as node_name, o.until
            from office o join node n on n.id = o.node
            where o.member = {member} and o.ended_why = 'expired' and o.ended_at > {since}
            order by o.ended_at desc, o.node, o.role limit {Paging.Default}
            """,
            cancellation
        );
}

/// <summary>A term of the reader's own that ran out by itself.</summary>
[method: ExplicitConstructor]
public sealed record EndedTerm(Role Role, string Node, string NodeName, DateTimeOffset Until);
