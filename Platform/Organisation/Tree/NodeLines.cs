namespace Platform.Organisation;

/// <summary>Ids of nodes and of everything above them, as SQL.</summary>
public static class NodeLines
{
    /// <summary>The nodes where the person takes part or holds a post, and all above them.</summary>
    public static Sql Get(Actor actor) =>
        Get([
            actor.Node,
            .. actor
                .Memberships.Where(static it => it.Kind is MembershipKind.Card or MembershipKind.Seat)
                .Select(static it => it.Node),
            .. Rights.OrganisingPosts(actor).Select(static it => it.Node),
        ]);

    /// <summary>These nodes and all above them, on the territorial and the sector line.</summary>
    public static Sql Get(string[] nodes) =>
        $"""
            with recursive up (id, sector) as (
                select n.id, line.sector from node n cross join (select 0 as sector union all select 1) line
                    where n.id in {nodes} and n.id <> {OutsideTree.NoBranch}
                union
                select p.id, up.sector from up join node n on n.id = up.id
                join node p on p.id = case when up.sector = 1 then coalesce(n.sector_parent, n.parent)
                    else n.parent end)
            select id from up
            """;
}
