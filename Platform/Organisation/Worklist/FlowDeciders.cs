namespace Platform.Organisation;

/// <summary>What a <see cref="FlowRule"/> says, as SQL.</summary>
public static class FlowDeciders
{
    /// <summary>Selects the organisation at which a request waits. That is the root where nobody can decide it.</summary>
    /// <param name="node">Where it is made. A 党小组 counts as its branch.</param>
    public static Sql DeskOf(this Flow flow, Sql node, Sql asker) =>
        $"""
            (with recursive upwards (id, parent, depth) as (
                select home.id, home.parent, case when home.kind = 'Group' then -1 else 0 end
                from node home where home.id = {node}
                union all
                select higher.id, higher.parent, upwards.depth + 1 from upwards join node higher on higher.id = upwards.parent)
            select upwards.id from upwards
            where upwards.parent is null or (upwards.depth >= {(flow.Rule().IsForLevelAbove ? 1 : 0)}
                and exists (select 1 from office post where post.node = upwards.id and {flow.Decides($"post", asker)}))
            order by upwards.depth limit 1)
            """;

    /// <summary>A condition on a row of <c>office</c>.</summary>
    public static Sql Decides(this Flow flow, Sql post, Sql asker) =>
        $"""
            {post}.ended_at is null and {post}.member <> {asker}
            and {post}.role in {Array.ConvertAll(flow.Rule().Posts, static it => $"{it}")}
            and not {LeaverRows.IsPaused($"{post}.member")}
            """;
}
