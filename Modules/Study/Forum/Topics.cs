using Grains.Gatherings;
using Modules.Meetings;
using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>
/// Opens and lists the topics of the forum. Replies, flags and appeals are decided by <see cref="IReflectionsGrain"/>,
/// with the rules of a room.
/// </summary>
[PartOf(OptionalPart.Study)]
public sealed class Topics(CommandRunner commands, HubDatabase database, WorkingDays days)
    : IFeature,
        IWorklistSource,
        INodeEnds
{
    private const int MaxDaily = 5;

    public Task<CommandOutcome> Open(Actor actor, OpenTopic request) =>
        commands.RunFor(actor.Member, request.RequestId, $"topic {request.Node}", async now =>
        {
            var (id, title, text) = (
                RoomId.New(RoomKind.Topic),
                Texts.Required(() => request.Title),
                Texts.Required(() => request.Text)
            );
            var opening = new Entry(
                Topic.Opening,
                EntryKind.Message,
                now,
                actor.Member,
                actor.Name,
                request.RequestId,
                Text: text
            );
            Sql today = $"select count(*) from forum_topic where member = {actor.Member} and at > {now.AddDays(-1)}";
            return !PlacesOf(actor).Contains(request.Node) ? CommonRefusals.NotFound
                : title is null || text is null ? TopicRefusals.Text
                : await database.First<long>(today) >= MaxDaily ? TopicRefusals.TopicsToday
                : new Changes()
                    .Must(
                        $"insert into forum_topic (id, node, member, title, at, active_at) select {id}, {request.Node}, {actor.Member}, {title}, {now}, {now} where ({today}) < {MaxDaily}"
                    )
                    .Must(ThreadRows.Create(id, opening.Seq, 0, now))
                    .Must(ThreadRows.Begin(id, opening, actor.Member, now))
                    .Must(
                        $"""
                        insert into reflection (item, seq, member, nth, root, worth, at)
                        select {id}, {opening.Seq}, {actor.Member}, coalesce(max(nth), 0) + 1, {opening.Seq},
                            {Worth.Nothing}, {now} from reflection where member = {actor.Member}
                        on conflict do nothing
                        """
                    )
                    .NotifyOpenPages(Topic.Notice, "")
                    .Answer(id);
        });

    /// <summary>The latest activity first.</summary>
    public async Task<TopicsView> List(Actor actor, string? after, CancellationToken cancellation = default)
    {
        var (at, id) =
            after?.Split('.') is [var ms, var last] && long.TryParse(ms, out var parsed)
                ? (parsed, last)
                : (long.MaxValue, "");
        var places = PlacesOf(actor);
        Sql latest = $"""
            t.id in (
                select x.id from forum_topic x join reflection r on r.item = x.id and r.seq = {Topic.Opening}
                where x.node in {places} and r.gone is null and (x.active_at, x.id) < ({at}, {id})
                order by x.active_at desc, x.id desc limit {Paging.Default + 1})
            """;
        var page = await Read(latest, cancellation);
        var names = await database.Query<TopicPlace>(
            $"select id, name from node where id in {places} and dissolved_at is null",
            cancellation
        );
        return new TopicsView(
            [.. page.Take(Paging.Default)],
            page.Count > Paging.Default && page[Paging.Default - 1] is var end
                ? $"{end.ActiveAt.ToUnixTimeMilliseconds()}.{end.Id}"
                : null,
            [.. names.OrderBy(it => Array.IndexOf(places, it.Id))]
        );
    }

    public async Task<Topic?> One(Actor actor, string id, CancellationToken cancellation = default) =>
        (await Enter(actor, id), await Read($"t.id = {id}", cancellation)) is (not null, [var topic]) ? topic : null;

    /// <summary>
    /// Null: it is not for them. Officers above its node don't have it in their list, but can come to moderate.
    /// </summary>
    internal async Task<ThreadEntry?> Enter(Actor actor, string id) =>
        await database.First<(string Node, string Path)?>(
            $"select n.id, n.path from forum_topic t join node n on n.id = t.node where t.id = {id}"
        )
            is var (node, path)
        && (Rights.AuthorizeOfficer(actor, path) is null) is var officer
        && (officer || actor.Member == LateAppeals.Hub.Member || PlacesOf(actor).Contains(node))
            ? new ThreadEntry(officer) { Path = path }
            : null;

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var own = OfficerScope.NodesOf(officer, Rights.AuthorizeOfficer);
        // A late appeal waits for the level above alone.
        Sql isTurn =
            $"(a.escalated = 0 or exists (select 1 from forum_topic x join node n on n.id = x.node where x.id = a.gathering and (n.parent in {own} or not (n.id in {own}))))";
        return own is []
            ? []
            : (
                await database.Query<(string Id, string Title, DateTimeOffset At, string? Node)>(
                    $"""
                    select t.id, t.title, w.at, case when exists (select 1 from appeal a where a.gathering = t.id
                        and a.restored is null and a.escalated = 1) then null else t.node end as node
                    from ({GatheringWorklist.Judged(officer, isTurn)}) w
                    join forum_topic t on t.id = w.gathering where t.node in ({OfficerScope.Near(own)})
                    order by w.at, t.id limit {Paging.Max}
                    """,
                    cancellation
                )
            ).Select(it => new WorkItem(WorkItemKind.Flags, it.Id, it.Title, it.At, days.EndOf(it.At, LateAppeals.Days))
            {
                At = it.Node,
                To = $"/services/forum/{it.Id}",
            });
    }

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes.May($"update forum_topic set node = {into} where node = {node}");

    /// <summary>The nodes that the member belongs to or holds a post at, and all above them.</summary>
    private static string[] PlacesOf(Actor actor) =>
        [
            .. actor
                .Memberships.Where(static it => !it.Terms.HasFlag(MembershipTerms.Suspended))
                .Select(static it => it.Path)
                .Prepend(actor.Path)
                .Concat(actor.Offices.Select(static it => it.Path))
                .SelectMany(static path => path.Split('/', StringSplitOptions.RemoveEmptyEntries).Reverse())
                .Except([OutsideTree.NoBranch]),
        ];

    private Task<IReadOnlyList<Topic>> Read(Sql which, CancellationToken cancellation) =>
        database.Query<Topic>(
            $"""
            select t.id, case when r.gone is null then t.title else '' end as title, n.name as node_name,
                m.name as author_name, t.active_at,
                (select count(*) from reflection a where a.item = t.id and a.seq > r.seq and a.gone is null) as replies
            from forum_topic t join node n on n.id = t.node join member m on m.id = t.member
                join reflection r on r.item = t.id and r.seq = {Topic.Opening}
            where {which} order by t.active_at desc, t.id desc
            """,
            cancellation
        );
}
