namespace Modules.Supervision;

/// <summary>The evidence of being seen, as SQL. It is gatherings only: never sign-ins, reading or messages.</summary>
internal static class Presences
{
    /// <summary>
    /// When a member was last present or caught up; null if never. Virtual branches and clubs count unless the branch
    /// declined then.
    /// </summary>
    public static Sql Last(Sql member, Sql branch) =>
        $"""
            select max(seen.at) from (
                select (select a.at from attendance_mark a
                    where a.member = {member} and {GatheringJudge.Counts} and {IsAccepted(
                $"a",
                branch
            )} order by a.at desc limit 1) as at
                union all select max(c.at) from catch_up c where c.member = {member} and {IsAccepted(
                $"c",
                branch
            )}) seen
            """;

    private static Sql IsAccepted(Sql seen, Sql branch) =>
        $"""
            (select case when substr(held_by.node, 1, 2) not in ('v-', 'l-') then 0
                else coalesce((select y.declines from seen_policy y where y.node = {branch} and y.since <= {seen}.at
                    order by y.version desc limit 1), 0) end
            from gathering held_by where held_by.id = {seen}.gathering and held_by.voided = 0) = 0
            """;

    /// <summary>
    /// The rows <c>h</c> of <c>held</c> and <c>r</c> of the roster, for gatherings of the branch or its groups that
    /// somebody missed without excuse.
    /// </summary>
    internal static Sql Missed(Sql branch) =>
        $"""
            from held h cross join roster_line r
            where h.node = {branch} and r.gathering = h.gathering and r.expected = 1 and r.not_joined = 0
                and (h.host = h.node or exists (select 1 from node part where part.id = h.host
                    and part.parent = h.node))
                and not exists (select 1 from attendance_mark a where a.gathering = r.gathering and a.member = r.member
                    and {GatheringJudge.Counts})
                and not exists (select 1 from excuse e where e.gathering = r.gathering and e.member = r.member
                    and e.reason <> '')
                and not exists (select 1 from catch_up c where c.gathering = r.gathering and c.member = r.member)
            """;
}
