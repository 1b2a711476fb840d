namespace Platform.Organisation;

public enum PastEntryKind
{
    Stay,
    Post,

    /// <summary>Somebody who had left for good.</summary>
    Leaver,
}

/// <summary>Something that was entered about the time before Hub. Both days are included.</summary>
/// <param name="Place">The name of the branch or group.</param>
/// <param name="NextDay">Of a stay: when they came to their next branch, or came back.</param>
public sealed record PastEntry(
    string Id,
    PastEntryKind Kind,
    string Member,
    [property: NameOf("Member", Line = WithheldLine.IsDropped)] string Name,
    string Place,
    Role? Role,
    DateOnly? FirstDay,
    DateOnly LastDay,
    DateOnly? NextDay
);

/// <param name="Home">The node on whose roster the person stands today.</param>
/// <param name="EnteredOn">When Hub got the person.</param>
internal sealed record StoredPastEntry(PastEntry Entry, string Node, string Home, DateOnly EnteredOn);

/// <summary>Reads the stays, posts and leavers from before Hub. It checks no right.</summary>
public sealed class PastEntries(HubDatabase database, HubCalendar calendar) : IFeature
{
    /// <summary>Those in the branch, and its people's stays elsewhere. The latest first.</summary>
    public async Task<PastEntry[]> GetAll(string branch)
    {
        var parts = TreeAsItWas.Parts(branch);
        Sql here = $"{TreeAsItWas.WasPartOf(branch, $"e.node", $"m.created_at")} and e.node in ({parts})";
        Sql stays = $"(({here}) or e.member in (select id from member where node in ({parts})))";
        var found = await Where(
            stays,
            here,
            $"n.id in ({parts}) and {TreeAsItWas.WasPartOf(branch, $"n.id", $"m.created_at")}"
        );
        return
        [
            .. found
                .Select(static it => it.Entry)
                .OrderByDescending(static it => it.LastDay)
                .ThenBy(static it => it.Id, StringComparer.Ordinal),
        ];
    }

    internal async Task<StoredPastEntry?> Find(string id) =>
        (await Where($"e.id = {id}", $"e.id = {id}", $"c.id = {id}")).FirstOrDefault();

    private async Task<IEnumerable<StoredPastEntry>> Where(Sql stays, Sql posts, Sql leavers)
    {
        Sql place = $"""
            case when n.kind = 'Group'
                then (select name from node where id = {TreeAsItWas.ParentOf($"n", $"m.created_at")}) || ' · ' || n.name
                else n.name end
            """;
        Sql person = $"m.id as member, m.name, m.node as home, m.created_at, n.id as node, {place} as place";
        Sql joins =
            $"join member m on m.id = e.member join node n on n.id = e.node where {RosterAsItWas.IsReal($"m.id")}";
        var stayed = await database.Query<Row>(
            $"select e.id, 'Stay' as kind, {person}, e.since, e.until, e.next_at from past_stay e {joins} and {stays}"
        );
        var held = await database.Query<Row>(
            $"select e.id, 'Post' as kind, {person}, e.since, e.until, e.role from past_post e {joins} and {posts}"
        );
        var gone = await database.Query<Row>(
            $"""
            select c.id, 'Leaver' as kind, {person}, m.arrived_on, c.day
            from roster_change c join member m on m.id = c.member
            join organisation_change o on o.subject = c.member and o.source = c.id join node n on n.id = o.from_node
            where {leavers} and {PastRows.IsLeaver}
            """
        );
        return stayed.Concat(held).Concat(gone).Select(EntryOf);
    }

    private StoredPastEntry EntryOf(Row it) =>
        new(
            new PastEntry(
                it.Id,
                it.Kind,
                it.Member,
                it.Name,
                it.Place,
                it.Role,
                it.Since > 0 ? calendar.DateOf(it.Since.Moment()) : it.ArrivedOn,
                it.Day ?? calendar.DateOf(it.Until.Moment()).AddDays(-1),
                it.NextAt > it.Until ? calendar.DateOf(it.NextAt.Moment()) : null
            ),
            it.Node,
            it.Home,
            calendar.DateOf(it.CreatedAt)
        );

    [method: ExplicitConstructor]
    private sealed record Row(
        string Id,
        PastEntryKind Kind,
        string Member,
        string Name,
        string Home,
        DateTimeOffset CreatedAt,
        string Node,
        string Place
    )
    {
        public long Since { get; init; }

        public long Until { get; init; }

        public long NextAt { get; init; }

        public Role? Role { get; init; }

        public DateOnly? ArrivedOn { get; init; }

        public DateOnly? Day { get; init; }
    }
}
