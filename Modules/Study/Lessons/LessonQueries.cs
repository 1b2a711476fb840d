using Grains.Gatherings;
using Modules.Meetings;
using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>Decides who sees which lesson. Nothing is cached, so a withdrawal takes effect with its commit.</summary>
[PartOf(OptionalPart.Study)]
public sealed class LessonQueries(HubDatabase database, Readership readers, ChatQueries chats)
    : IFeature,
        IWorklistSource,
        IPlayableLessons
{
    private const int Few = 5;

    internal static Sql Tables => $"lesson l join node n on n.id = l.node left join study_item i on i.id = l.item";

    internal static Sql NotWithdrawn => $"l.withdrawn_at is null and i.withdrawn_at is null";

    /// <summary>The lesson, withdrawn or not, if it is for this member or for them to review.</summary>
    public async Task<Lesson?> Find(Actor actor, string id, CancellationToken cancellation = default)
    {
        var visible = await VisibleTo(actor);
        return await database.First<Lesson>(
            Select($"l.id = {id} and ({By(actor.Member)} or {visible} or {ReviewableBy(actor)})"),
            cancellation
        );
    }

    async Task<(string Title, string Media)?> IPlayableLessons.RecordingOf(Actor actor, string id) =>
        await Find(actor, id) is { WithdrawnAt: null } lesson ? (lesson.Title, lesson.Media) : null;

    public async Task<LessonPage?> Page(Actor actor, string id, CancellationToken cancellation = default)
    {
        if (await Find(actor, id, cancellation) is not { } lesson)
        {
            return null;
        }

        var own = lesson.IsBy(actor.Member);
        return lesson.WithdrawnAt is not null
            ? new LessonPage(
                lesson with
                {
                    Title = "",
                    Speaker = "",
                    TextAuthor = null,
                },
                own,
                false,
                null,
                false,
                [],
                [],
                []
            )
            : new LessonPage(
                lesson,
                own,
                await HasPlayed(actor.Member, id),
                own
                    ? await database.First<long>(
                        $"select count(*) from lesson_listener where lesson = {id} and sharer_at is not null",
                        cancellation
                    )
                    : null,
                LessonRules.MayWithdraw(actor, lesson),
                await Targets(actor, id),
                own ? [] : await Reviews(actor, lesson),
                await Best($"l.id = {id}", cancellation)
            );
    }

    /// <summary>The lessons of the member's branch, and those that were released for the member.</summary>
    public async Task<LessonList> ForMember(Actor actor, string? after, CancellationToken cancellation = default)
    {
        var visible = await VisibleTo(actor);
        return await List($"{NotWithdrawn} and {visible}", after, cancellation);
    }

    /// <summary>The lessons that the member spoke or wrote, including withdrawn ones.</summary>
    public Task<LessonList> Own(string member, string? after, CancellationToken cancellation = default) =>
        List(By(member), after, cancellation);

    /// <summary>
    /// The lessons from below or passed on to the officer's organisations; or only those that wait for a decision.
    /// </summary>
    public Task<LessonList> ForOfficer(
        Actor actor,
        bool waiting,
        string? after,
        CancellationToken cancellation = default
    ) => List($"{NotWithdrawn} and {(waiting ? WaitingFor(actor) : ReviewableBy(actor))}", after, cancellation);

    /// <summary>The latest 精品党课 of the committees above the member.</summary>
    public async Task<IReadOnlyList<BestLesson>> Best(Actor actor, CancellationToken cancellation = default)
    {
        var (levels, visible) = (await Levels(actor), await VisibleTo(actor));
        return await Best($"b.node in {levels} and {visible}", cancellation);
    }

    public Task<IReadOnlyList<BestLesson>> WonBy(
        string member,
        DateTimeOffset since,
        CancellationToken cancellation = default
    ) => Best($"{By(member)} and b.at > {since}", cancellation);

    public Task<IReadOnlyList<Lesson>> WithdrawnFrom(
        string member,
        DateTimeOffset since,
        CancellationToken cancellation = default
    ) =>
        database.Query<Lesson>(
            Select($"l.member = {member} and l.withdrawn_by <> l.member and l.withdrawn_at > {since}"),
            cancellation
        );

    /// <summary>
    /// Null if the member is not in the chat. A share shows a lesson only to people who may see it anyway.
    /// </summary>
    public async Task<SharedLesson[]?> SharedIn(Actor actor, string chat, CancellationToken cancellation = default)
    {
        if (await chats.GetJoinedAt(chat, actor.Member, cancellation) is not { } since)
        {
            return null;
        }

        var visible = await VisibleTo(actor);
        var shares = await database.Query<SharedLesson>(
            $"""
            select l.id as lesson, l.title, m.name as shared_by, s.at from {Tables}
                join lesson_share s on s.lesson = l.id join member m on m.id = s.member
            where s.node = {RoomId.NodeOfChat(chat)} and s.at >= {since} and {NotWithdrawn} and {visible}
            order by s.at desc, l.id limit {Paging.Max}
            """,
            cancellation
        );
        return [.. shares.DistinctBy(static share => share.Lesson).Take(Few)];
    }

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        (await ForOfficer(officer, waiting: true, null, cancellation)).Items.Select(static it => new WorkItem(
            WorkItemKind.Lesson,
            it.Id,
            it.Title,
            it.At,
            null
        ));

    internal Task<Lesson?> Get(string id) => database.First<Lesson>(Select($"l.id = {id}"));

    internal async Task<bool> HasPlayed(string member, string lesson) =>
        await database.First<long>(
            $"select count(*) from lesson_listener where lesson = {lesson} and member = {member} and played = 1"
        ) > 0;

    /// <summary>
    /// The member's own groups and branches, then the branches next to theirs, and wherever they shared it before.
    /// </summary>
    internal async Task<IReadOnlyList<ShareTarget>> Targets(Actor actor, string lesson)
    {
        string[] own = [.. (await chats.GetOwnChats(actor.Member, default)).Select(static chat => chat.Node)];
        Sql shared = $"select node from lesson_share where lesson = {lesson} and member = {actor.Member}";
        return await database.Query<ShareTarget>(
            $"""
            select id as node, name, case when id in ({shared}) then 1 else 0 end as shared from node
            where id in (
                select id from node where id in {own} union {shared}
                union select x.id from node b join node x on x.parent in (b.parent, b.id)
                where b.id in ({Branches([PlaceOf(actor)])}) and x.kind in ('Branch', 'JointBranch')
                and x.dissolved_at is null)
            order by case when id in {own} then 0 else 1 end, name, id limit {Paging.Max}
            """
        );
    }

    /// <summary>The speaker's own branch has nothing to release, unless Hub has no level above it.</summary>
    internal Task<IReadOnlyList<LessonReview>> Reviews(Actor actor, Lesson lesson) =>
        database.Query<LessonReview>(
            $"""
            select n.id as node, n.name, coalesce(r.state, {LessonReviewState.Waiting}) as state from node n
                left join lesson_review r on r.node = n.id and r.lesson = {lesson.Id}
            where n.id in {LessonRules.PublishesFor(actor)}
                and not (n.id = {lesson.Node} and n.kind in ('Branch', 'JointBranch') and n.parent is not null) order by n.path
            """
        );

    /// <summary>The branch in which the member takes part: the host's, with an activity card.</summary>
    internal async Task<string> BranchOf(Actor actor) => (await database.First<string>(Branches([PlaceOf(actor)])))!;

    /// <summary>Every organisation that publishes for the member.</summary>
    internal async Task<string[]> Levels(Actor actor) =>
        [.. (await readers.Get(actor, new OwnStudy([], [], []))).Nodes];

    private static string PlaceOf(Actor actor) =>
        actor.Memberships.FirstOrDefault(static it => it.Kind == MembershipKind.Card)?.Node ?? actor.Branch.Id;

    private static Sql Branches(string[] nodes) =>
        $"select case when kind = 'Group' then parent else id end from node where id in {nodes}";

    private static Sql By(string member) =>
        $"""
            l.id in (select id from lesson where member = {member} union all select v.id from study_item t
                join lesson v on v.item = t.id where t.member = {member})
            """;

    private async Task<Sql> VisibleTo(Actor actor)
    {
        string[] places =
        [
            actor.Branch.Id == OutsideTree.NoBranch ? "" : actor.Branch.Id,
            .. actor
                .Memberships.Where(static it => it.Kind is MembershipKind.Card or MembershipKind.Seat)
                .Select(static it => it.Node),
        ];
        var levels = await Levels(actor);
        Sql visible = $"""
            l.id in (select id from lesson where node in ({Branches(places)})
                union all select lesson from lesson_review where node in {levels}
                    and state = {LessonReviewState.Released})
            """;
        return visible;
    }

    private static Sql ReviewableBy(Actor actor) =>
        $"""
            exists (select 1 from node o where o.id in {LessonRules.PublishesFor(actor)}
                and (substr(n.path, 1, length(o.path)) = o.path or exists (select 1 from lesson_review r
                    where r.lesson = l.id and r.node = o.id)))
            """;

    // Once a level above has released it, there is nothing left to decide.
    private static Sql WaitingFor(Actor actor) =>
        $"""
            not ({By(Flow.Lesson.Barred(actor))}) and l.id in (
                select r.lesson from lesson_review r join node o on o.id = r.node
                where r.node in {LessonRules.PublishesFor(actor)} and r.state = {LessonReviewState.Waiting}
                and not exists (
                    select 1 from lesson_review x join node a on a.id = x.node
                    where x.lesson = r.lesson and x.state = {LessonReviewState.Released}
                        and substr(o.path, 1, length(a.path)) = a.path))
            """;

    private async Task<LessonList> List(Sql which, string? after, CancellationToken cancellation)
    {
        Sql older = after is null ? $"" : OlderThan(after);
        var items = await database.Query<Lesson>(
            Select($"{which} {older} order by l.at desc, l.id desc limit {Paging.Default}"),
            cancellation
        );
        return new LessonList(items, items.Count == Paging.Default ? items[^1].Id : null);
    }

    private Task<IReadOnlyList<BestLesson>> Best(Sql which, CancellationToken cancellation) =>
        database.Query<BestLesson>(
            $"""
            select l.id as lesson, l.title, b.month, c.id as node, c.name as node_name, b.at from {Tables}
                join lesson_best b on b.lesson = l.id join node c on c.id = b.node
            where {NotWithdrawn} and {which} order by b.month desc, c.path limit {Paging.Default}
            """,
            cancellation
        );

    private static Sql Select(Sql which) =>
        $"""
            select l.id, l.title, l.member, m.name as speaker, l.node, n.name as node_name, n.path, l.media, case
                when f.content_type = 'video/mp4' then 1 else 0 end as video,
                f.seconds, l.at, l.item, l.text_author, i.member as text_member, l.released_at,
                coalesce(l.withdrawn_at, i.withdrawn_at) as withdrawn_at, coalesce(l.withdrawn_why,
                    i.withdrawn_why) as withdrawn_why
            from {Tables} join member m on m.id = l.member join media f on f.id = l.media
            where {which}
            """;

    private static Sql OlderThan(string after) => $"and (l.at, l.id) < (select at, id from lesson where id = {after})";
}
