namespace Platform.Organisation;

/// <summary>Stays and posts from before Hub are part of a member's own data, and follow a duplicate into the record that is kept.</summary>
public sealed class PastData : IFeature, IPersonalData, IRosterFollower
{
    private const string Moved = "past";

    public IEnumerable<MyDataPart> Parts =>
        [
            MyDataPart.OpenToUnconfirmed(
                "pastStays",
                "以前所在的支部",
                ["past_stay"],
                """
                select n.name as organisation, nullif(s.since, 0) as since, s.until - 1 as until
                from past_stay s join node n on n.id = s.node where s.member = @Member order by s.until
                """
            ),
            MyDataPart.OpenToUnconfirmed(
                "pastPosts",
                "以前的职务",
                ["past_post"],
                """
                select n.name as organisation, p.role, nullif(p.since, 0) as since, p.until - 1 as until
                from past_post p join node n on n.id = p.node where p.member = @Member order by p.until, p.id
                """
            ),
        ];

    public Task<Changes> Apply(RosterStep step)
    {
        var changes = new Changes();
        if (step.First is { Kind: RosterChangeKind.Merge, Other: { } kept } merge)
        {
            Sql rows = $"""
                select {merge.Id} as change, id as key from past_stay where member = {merge.Member}
                union all select {merge.Id}, id from past_post where member = {merge.Member}
                """;
            changes.May(TouchedRows.Note(Moved, rows)).Then(Give(merge, kept));
        }

        return Task.FromResult(changes);
    }

    public Task<Changes> Undo(RosterChange change, DateTimeOffset now) =>
        Task.FromResult(change.Kind == RosterChangeKind.Merge ? Give(change, change.Member) : new Changes());

    private static Changes Give(RosterChange merge, string member) =>
        new Changes()
            .May($"update past_stay set member = {member} where id in ({TouchedRows.Keys(merge.Id, Moved)})")
            .May($"update past_post set member = {member} where id in ({TouchedRows.Keys(merge.Id, Moved)})");
}
