namespace Modules.Study;

/// <summary>A sharer has played at least half of somebody else's lesson and passed it on, in either order.</summary>
public sealed class LessonShares(
    CommandRunner commands,
    HubDatabase database,
    LessonQueries lessons,
    LessonService service,
    LessonPoints points
) : IFeature
{
    public async Task<Refusal?> Share(Actor actor, string id, ShareLesson request)
    {
        var refusal = await commands.Run(
            actor.Member,
            request.RequestId,
            $"share {id} {request.Node} {request.Shared}",
            async now =>
            {
                // Read before the shares, so that its version guards them too.
                var listener = await Load(id, actor.Member);
                if (
                    await lessons.Find(actor, id) is not { WithdrawnAt: null } lesson
                    || (await lessons.Targets(actor, id)).FirstOrDefault(it => it.Node == request.Node)
                        is not { } target
                )
                {
                    return CommonRefusals.NotFound;
                }

                return target.Shared == request.Shared
                    ? new Changes()
                    : (
                        await Update(
                            lesson,
                            actor.Member,
                            listener with
                            {
                                Shares = listener.Shares + (request.Shared ? 1 : -1),
                            },
                            now
                        )
                    )
                        .Then(
                            request.Shared
                                ? await Add(lesson, actor.Member, target.Node, now)
                                : Remove(id, actor.Member, target.Node)
                        )
                        .Then(await service.Announce(id, target.Node));
            }
        );
        await points.Settle();
        return refusal;
    }

    /// <summary>Records that the member has played half of the lesson.</summary>
    internal async Task<Refusal?> Played(string member, string id, DateTimeOffset now)
    {
        var refusal = await lessons.Get(id) is { WithdrawnAt: null } lesson
            ? await commands.Run(
                await Update(lesson, member, await Load(id, member) with { Played = true }, now),
                member
            )
            : null;
        await points.Settle();
        return refusal;
    }

    /// <summary>When a member clears their titles, only the lessons that they passed on are remembered.</summary>
    internal static Sql ForgetPlayed(string member) =>
        $"""
            delete from lesson_listener where member = {member} and times = 0
                and not exists (select 1 from lesson_share s where s.lesson = lesson_listener.lesson
                    and s.member = {member})
            """;

    private async Task<Changes> Add(Lesson lesson, string member, string node, DateTimeOffset now) =>
        (node == lesson.Node ? new Changes() : await service.Offer(lesson.Id, node, now)).Must(
            $"insert into lesson_share (lesson, member, node, at) values ({lesson.Id}, {member}, {node}, {now})"
        );

    private static Changes Remove(string lesson, string member, string node) =>
        new Changes()
            .Must($"delete from lesson_share where lesson = {lesson} and member = {member} and node = {node}")
            .May(
                $"""
                delete from lesson_review where lesson = {lesson} and node = {node}
                    and state = {LessonReviewState.Waiting}
                    and not exists (select 1 from lesson_share where lesson = {lesson} and node = {node})
                """
            );

    private async Task<Changes> Update(Lesson lesson, string member, Listener listener, DateTimeOffset now)
    {
        var (wasSharer, isSharer) = (
            listener.SharerAt is not null,
            listener is { Played: true, Shares: > 0 } && !lesson.IsBy(member)
        );
        var times = listener.Times + (isSharer && !wasSharer ? 1 : 0);
        DateTimeOffset? since = isSharer ? listener.SharerAt ?? now : null;
        var changes = new Changes()
            .Push(member, LessonRules.Notice, lesson.Id)
            .Must(
                $"""
                insert into lesson_listener (lesson, member, version, played, times, first_at, sharer_at)
                values ({lesson.Id}, {member}, {listener.Version + 1}, {listener.Played}, {times}, {since}, {since})
                on conflict (lesson, member) do update set version = excluded.version, played = excluded.played,
                    times = excluded.times,
                    first_at = coalesce(lesson_listener.first_at, excluded.first_at), sharer_at = excluded.sharer_at
                where lesson_listener.version = {listener.Version}
                """
            );
        return wasSharer == isSharer
            ? changes
            : changes
                .Then(await points.Shared(lesson, member, times, takenBack: wasSharer, now))
                .Push(lesson.Member, LessonRules.Notice, lesson.Id);
    }

    private async Task<Listener> Load(string lesson, string member) =>
        await database.First<Listener>(
            $"""
            select version, played, times, sharer_at, (select count(*) from lesson_share where lesson = {lesson}
                and member = {member}) as shares
            from lesson_listener where lesson = {lesson} and member = {member}
            """
        ) ?? new Listener(0, false, 0, null, 0);

    [method: ExplicitConstructor]
    private sealed record Listener(long Version, bool Played, long Times, DateTimeOffset? SharerAt, long Shares);
}
