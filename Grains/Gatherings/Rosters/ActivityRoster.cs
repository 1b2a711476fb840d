namespace Grains.Gatherings;

/// <summary>
/// SQL that selects the roster (participant list) of the gathering held for an activity, an event for which members
/// sign up. The Services module owns these tables, but the SQL is here because a gathering's room needs it while it
/// decides commands.
/// </summary>
public static class ActivityRoster
{
    /// <summary>The gathering opens this long before the activity begins.</summary>
    public static readonly TimeSpan Early = TimeSpan.FromMinutes(30);

    /// <summary>The posts that act for a host, written out because the journal's statements take no lists.</summary>
    public static Sql HostRoles => $"('Secretary', 'Deputy', 'Organisation', 'Publicity', 'Operations')";

    /// <summary>A condition on the gathering <c>g</c> and the member <c>m</c>: the member may come.</summary>
    internal static Sql Invites => $"g.activity is not null and m.id in ({Placed($"g.activity", $"g.opens_at")})";

    /// <summary>
    /// Members with a confirmed place in a time slot that is current when the gathering opens, in the column
    /// <c>member</c>. Each argument is SQL: a column's name, or an interpolated value that becomes a parameter.
    /// </summary>
    public static Sql Placed(Sql activity, Sql opensAt) =>
        $"""
            select p.member from activity_place p join activity_option t on t.activity = p.activity and t.nth = p.choice
            where p.activity = {activity} and p.placed = 1
                and t.starts_at - {(long)Early.TotalMilliseconds} <= {opensAt}
                and t.ends_at > {opensAt}
            """;

    /// <summary>
    /// The candidate rows for <see cref="Rosters"/>: members with a place, and the officers of all hosting
    /// organisations. Somebody listed twice gets the row with the lower <c>tie</c>. Party members (<c>m</c>) with a
    /// place are expected. Nobody has a vote, by right (eligible) or by policy (granted).
    /// </summary>
    internal static Sql Ties(GatheringInfo info) =>
        $"""
            select m.id as member, m.name, h.name as unit, m.category, m.relation, case when {Rosters.PartyMember}
                then 1 else 0 end as expected, 0 as eligible, 0 as granted, 0 as tie
            from member m join node h on h.id = m.node
            where m.id in ({Placed($"{info.Activity}", $"{info.OpensAt}")})
            union all
            select m.id, m.name, h.name, m.category, m.relation, 0 as expected, 0 as eligible, 0 as granted, 1 as tie
            from member m join node h on h.id = m.node
            where m.id in (select member from office where role in {HostRoles} and ended_at is null
              and node in (select node from activity_host where activity = {info.Activity} and state = 'Agreed'))
            """;
}
