using Platform.Storage.Queries;

namespace Modules.Study;

public sealed record CallForLessons(
    string? RequestId,
    string? Node,
    [Text(StudyRules.TitleCodePoints)] string? Topic,
    DateOnly? LastDay
);

/// <summary>A call for lessons (征集), and how many people have answered it. It never says who.</summary>
/// <param name="People">For a member, those of their branch; for the officers who called, everybody below.</param>
[method: ExplicitConstructor]
public sealed record LessonCall(string Id, string NodeName, string Topic, DateOnly LastDay, long People, long Recorded);

/// <summary>An organisation asks its members for lessons on a topic, until a date.</summary>
public sealed class LessonCalls(
    CommandRunner commands,
    HubDatabase database,
    LessonQueries lessons,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const int MaxOpen = 5;

    private DateOnly Today => calendar.DateOf(clock.GetUtcNow());

    public Task<Refusal?> Open(Actor actor, CallForLessons request) =>
        commands.Run(actor.Member, request.RequestId, $"call for lessons {request.Node}", async _ =>
        {
            var (node, topic) = (request.Node ?? "", Texts.Required(() => request.Topic));
            Sql open = $"select count(*) from lesson_call where node = {node} and last_day >= {Today}";
            return StudyRules.AuthorizePublish(actor, node) is not null ? CommonRefusals.NotFound
                : topic is null || request.LastDay is not { } day || day < Today || day > Today.AddYears(1)
                    ? LessonRefusals.Call
                : await database.First<long>(open) >= MaxOpen ? LessonRefusals.Calls
                : new Changes()
                    .Audit(LessonActions.Call, node)
                    .Must(
                        $"insert into lesson_call (id, node, topic, last_day) select {Ids.New("z-")}, {node}, {topic}, {day} where ({open}) < {MaxOpen}"
                    );
        });

    /// <summary>The lessons that answered it stay.</summary>
    public async Task<Refusal?> Cancel(Actor actor, string id) =>
        await database.First<string>(
            $"select node from lesson_call where id = {id} and node in {LessonRules.PublishesFor(actor)}"
        )
            is not { } node
            ? CommonRefusals.NotFound
            : await commands.Run(
                new Changes().May($"delete from lesson_call where id = {id}").Audit(LessonActions.CancelCall, node),
                actor.Member
            );

    /// <summary>The calls that the member can answer, with the figures of their branch.</summary>
    public async Task<IReadOnlyList<LessonCall>> ForMember(Actor actor, CancellationToken cancellation = default)
    {
        var (levels, branch) = (await lessons.Levels(actor), await lessons.BranchOf(actor));
        Sql nodes = $"""
            select id from node where (id = {branch} or (parent = {branch} and kind = 'Group')) and o.kind <> 'Virtual'
                union all select o.id where o.kind = 'Virtual'
            """;
        return await Read($"c.node in {levels} and c.last_day >= {Today}", nodes, cancellation);
    }

    /// <summary>
    /// The calls of the officer's organisations, until a month after their end. They reach down both lines of the tree.
    /// </summary>
    public Task<IReadOnlyList<LessonCall>> ForOfficer(Actor actor, CancellationToken cancellation = default) =>
        Read(
            $"c.node in {LessonRules.PublishesFor(actor)} and c.last_day >= {Today.AddMonths(-1)}",
            NodesBelowCall,
            cancellation
        );

    /// <summary>The organisation that called; null if the call is over or not for this member.</summary>
    internal async Task<string?> CalledBy(Actor actor, string id)
    {
        var levels = await lessons.Levels(actor);
        return await database.First<string>(
            $"select node from lesson_call where id = {id} and node in {levels} and last_day >= {Today}"
        );
    }

    private Task<IReadOnlyList<LessonCall>> Read(Sql which, Sql nodes, CancellationToken cancellation)
    {
        Sql people = $"select count(distinct s.member) from membership s where s.until is null and s.node in ({nodes})";
        return database.Query<LessonCall>(
            $"""
            select c.id, o.name as node_name, c.topic, c.last_day, ({people}) as people,
                ({people} and s.member in (select l.member from {LessonQueries.Tables} where l.call = c.id
                    and {LessonQueries.NotWithdrawn})) as recorded
            from lesson_call c join node o on o.id = c.node where {which}
                order by c.last_day, c.id limit {Paging.Default}
            """,
            cancellation
        );
    }

    private static Sql NodesBelowCall =>
        $"""
            with recursive below (id) as (select c.node union select x.id from below join node x on x.parent = below.id
                or x.sector_parent = below.id) select id from below
            """;
}
