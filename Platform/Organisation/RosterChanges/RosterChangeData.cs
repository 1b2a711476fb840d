using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>How changes of the roster reach the people whom they concern, and follow the tree.</summary>
public sealed class RosterChangeData(HubDatabase database) : IFeature, IPersonalData, INoticeSource, INodeEnds
{
    public IEnumerable<MyDataPart> Parts =>
        [
            MyDataPart.OpenToUnconfirmed(
                "rosterChanges",
                "名册变更",
                ["roster_change", "former_member"],
                """
                select c.kind, c.state, coalesce(w.name, c.was) as was, coalesce(n.name, c.wanted) as wanted, c.reason,
                    c.day, c.at, c.decided_at, c.answer
                from roster_change c left join node w on w.id = c.was left join node n on n.id = c.wanted
                where c.member = @Member or c.other = @Member order by c.at, c.id
                """
            ),
        ];

    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow(
            $"roster_change where member = {request.Member} and changed_at > {request.Since}",
            $"roster_change where other = {request.Member} and changed_at > {request.Since}"
        );

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var changes = await database.Query<RosterChange>(
            $"""
            select * from roster_change
            where {RosterChangeQueries.Concerns(request.Member)} and changed_at > {request.Since}
            order by changed_at desc, id limit {Paging.Default}
            """,
            cancellation
        );
        // One command may change several fields, and is one notice.
        return changes
            .GroupBy(static it => it.ChangedAt)
            .Select(static same => same.MinBy(static it => it.State)!)
            .Select(static it => new NoticeView(NoticeKind.Roster, it.Id, "", "", it.ChangedAt)
            {
                Variant = $"{it.State}",
            });
    }

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        Follow(changes, node, $"{into}");

    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) => Follow(changes, node, ParentOf(node));

    /// <summary>Who had left the node is its former member again, and an undo brings them back to it.</summary>
    Task<Changes> INodeEnds.Returns(NodeRow node, string? successor) =>
        Task.FromResult(
            new Changes().May(
                $"""
                update roster_change set node = {node.Id} where node = {successor ?? node.Parent} and (
                    exists (select 1 from member m where m.id = roster_change.member and m.node = {node.Id})
                    or exists (select 1 from organisation_change o where o.subject = roster_change.member
                        and o.source = roster_change.id and o.from_node = {node.Id}))
                """
            )
        );

    private static Sql ParentOf(string node) => $"(select parent from node where id = {node})";

    private static void Follow(Changes changes, string node, Sql successor) =>
        changes
            .May($"update roster_change set node = {successor} where node = {node}")
            .May($"update roster_import set node = {successor} where node = {node}");
}
