using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>Sending, releasing and withdrawing lessons.</summary>
public sealed class LessonService(
    CommandRunner commands,
    HubDatabase database,
    LessonQueries lessons,
    LessonScripts scripts,
    LessonCalls calls,
    LessonPoints points,
    ResumableUploads uploads,
    MediaStore media
) : IFeature, INodeEnds
{
    /// <summary>The lesson's id is the request's id, so a phone can repeat this until it gets an answer.</summary>
    /// <param name="scratch">An empty stream in which the parts are put together.</param>
    /// <param name="convert">Rewrites the whole file where it would not play on every phone.</param>
    public Task<Refusal?> Send(
        Actor actor,
        SendLesson request,
        Stream scratch,
        Func<Stream, Task<Refusal?>>? convert = null
    ) => Publish(actor, request, async () =>
        {
            scratch.SetLength(0);
            await uploads.Assemble(actor.Member, request.Id!, scratch, default);
            return scratch.Length != request.Bytes ? (LessonRefusals.Incomplete, null)
                : convert is not null && await convert(scratch) is { } refusal ? (refusal, null)
                : await Store(actor.Member, scratch);
        });

    /// <summary>The same for a recording that the hub has made.</summary>
    /// <param name="slides">Called once the lesson is accepted.</param>
    public Task<Refusal?> Send(Actor actor, string? id, string? title, Stream recording, Func<Task<Changes>> slides) =>
        Publish(
            actor,
            new SendLesson(id, title, recording.Length, null, null),
            () => Store(actor.Member, recording),
            slides
        );

    private Task<Refusal?> Publish(
        Actor actor,
        SendLesson request,
        Func<Task<(Refusal?, string?)>> store,
        Func<Task<Changes>>? slides = null
    ) => commands.Run(actor.Member, request.Id, "send lesson", async now =>
        {
            var (id, title) = (request.Id!, Texts.Required(() => request.Title));
            var script = request.Item is null ? null : await scripts.Find(actor, request.Item);
            var caller = request.Call is null ? null : await calls.CalledBy(actor, request.Call);
            var refusal =
                !LessonRules.IsId(id) || request.Bytes <= 0 ? CommonRefusals.Invalid
                : request.Bytes > ResumableUploads.MaxFile ? MediaRefusals.LessonSize
                : title is null ? StudyRefusals.Title
                : request.Item is not null && script is not { Voiceable: true } ? LessonRefusals.Script
                : request.Call is not null && caller is null ? LessonRefusals.CallOver
                : await lessons.Get(id) is not null ? CommonRefusals.Conflict
                : null;
            (refusal, var file) = refusal is null ? await store() : (refusal, null);
            if (refusal is not null)
            {
                return refusal;
            }

            var branch = await lessons.BranchOf(actor);
            var above = await database.First<string>(
                $"""
                select case when kind in ('Branch', 'JointBranch') then {Flow.Lesson.DeskOf(
                    $"{branch}",
                    $"{actor.Member}"
                )} else id end
                from node where id = {branch}
                """
            );
            var changes = new Changes()
                .Audit(LessonActions.Send, branch, id)
                .May(ResumableUploads.Remove(actor.Member, id))
                .Must(
                    $"""
                    insert into lesson (id, member, node, title, media, at, item, text_author, call)
                    values ({id}, {actor.Member}, {branch}, {title}, {file}, {now}, {request.Item}, {script?.Author},
                        {request.Call})
                    """
                );
            if (slides is not null)
            {
                changes.Then(await slides());
            }

            foreach (var node in new[] { above, caller == branch ? null : caller }.OfType<string>().Distinct())
            {
                changes.Then(await Offer(id, node, now));
            }

            return changes.Then(await Announce(id, branch)).Push(actor.Member, LessonRules.Notice, id);
        });

    public async Task<Refusal?> Review(Actor actor, string id, ReviewLesson request)
    {
        var refusal = await commands.Run(
            actor.Member,
            request.RequestId,
            $"review {id} {request.Node} {request.Release}",
            async now =>
                await lessons.Find(actor, id) is not { WithdrawnAt: null } lesson ? CommonRefusals.NotFound
                : (await lessons.Reviews(actor, lesson)).All(it => it.Node != request.Node) ? LessonRefusals.Reviewer
                : ApprovalOf(lesson, request.Node!).Check(actor) is { } barred ? barred
                : (await Decide(lesson, request.Node!, request.Release, now))
                    .Then(
                        new FlowNotice(Flow.Lesson, request.Release, lesson.Title, $"/study/lessons/{id}").Send(
                            [lesson.Member],
                            actor.Member,
                            now
                        )
                    )
                    .Push(actor.Member, LessonRules.Notice, id)
        );
        await points.Settle();
        return refusal;
    }

    /// <summary>
    /// The speaker or an officer above takes the lesson away from everybody. Points that it earned stay.
    /// </summary>
    public Task<Refusal?> Withdraw(Actor actor, string id, WithdrawLesson request) =>
        commands.Run(actor.Member, request.RequestId, $"withdraw {id}", async now =>
        {
            var why = Texts.Required(() => request.Why);
            return await lessons.Find(actor, id) is not { } lesson || !LessonRules.MayWithdraw(actor, lesson)
                    ? CommonRefusals.NotFound
                : lesson.WithdrawnAt is not null ? new Changes()
                : why is null ? StudyRefusals.Reason
                : (
                    lesson.Member == actor.Member
                        ? new Changes()
                        : new Changes().May(new Notification(lesson.Member, Urgency.Soon, now).Line)
                )
                    .Must(
                        $"update lesson set withdrawn_at = {now}, withdrawn_by = {actor.Member}, withdrawn_why = {why} where id = {id} and withdrawn_at is null"
                    )
                    .Then(await Announce(id, lesson.Node))
                    .Audit(LessonActions.Withdraw, lesson.Node, id)
                    .Push(lesson.Member, LessonRules.Notice, id)
                    .Push(actor.Member, LessonRules.Notice, id);
        });

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes
            .May($"update lesson set node = {into} where node = {node}")
            .May($"update lesson_call set node = {into} where node = {node}")
            .May(
                $"update lesson_review set node = {into} where node = {node} and lesson not in (select lesson from lesson_review where node = {into})"
            );

    /// <summary>Puts a lesson on the desk of an organisation's publishers, unless they have had it before.</summary>
    internal async Task<Changes> Offer(string lesson, string node, DateTimeOffset now)
    {
        string[] roles = [.. StudyRules.Publishers.Select(static role => role.ToString())];
        var changes = new Changes().May(
            $"insert into lesson_review (lesson, node, state, at) values ({lesson}, {node}, {LessonReviewState.Waiting}, {now}) on conflict do nothing"
        );
        foreach (
            var officer in await database.Query<string>(
                $"select distinct member from office where node = {node} and role in {roles} and ended_at is null"
            )
        )
        {
            changes.Push(officer, LessonRules.Notice, lesson);
        }

        return changes;
    }

    /// <summary>
    /// Reloads the open pages of a branch or group. In a very large one, the others see the change with their next
    /// page.
    /// </summary>
    internal async Task<Changes> Announce(string lesson, string node) =>
        (
            await database.Query<string>(
                $"""
                select distinct s.member from node n join membership s on s.node = n.id and s.until is null
                where n.id = {node} or (n.parent = {node} and n.kind = 'Group') limit {Paging.Max}
                """
            )
        ).Aggregate(new Changes(), (changes, member) => changes.Push(member, LessonRules.Notice, lesson));

    private static Approval ApprovalOf(Lesson lesson, string node) =>
        new(Flow.Lesson, LessonRefusals.Own)
        {
            Authors = [lesson.Member, lesson.TextMember],
            Officer = actor => StudyRules.AuthorizePublish(actor, node),
        };

    private async Task<Changes> Decide(Lesson lesson, string node, bool release, DateTimeOffset now)
    {
        var changes = new Changes()
            .Audit(release ? LessonActions.Release : LessonActions.Decline, node, lesson.Id)
            .Push(lesson.Member, LessonRules.Notice, lesson.Id)
            .Must(
                $"""
                insert into lesson_review (lesson, node, state, at)
                values ({lesson.Id}, {node}, {(release ? LessonReviewState.Released : LessonReviewState.Declined)},
                    {now})
                on conflict (lesson, node) do update set state = excluded.state, at = excluded.at
                """
            );
        return !release || lesson.ReleasedAt is not null
            ? changes
            : changes
                .Must(
                    $"update lesson set released_at = {now} where id = {lesson.Id} and released_at is null and withdrawn_at is null"
                )
                .Then(await points.Released(lesson, now));
    }

    // If the lesson is not committed after all, nothing refers to the file, and the daily clean-up removes it.
    private async Task<(Refusal? Refusal, string? Media)> Store(string member, Stream file)
    {
        if (Recording.Probe(file) is not { } recording)
        {
            return (MediaRefusals.RecordingType, null);
        }

        var lesson = new NewMedia(member, null, MediaPurpose.Lesson, null, recording.ContentType, 0, 0)
        {
            Seconds = recording.Seconds,
            Max = ResumableUploads.MaxFile,
        };
        return recording.Seconds > LessonRules.MaxSeconds
            ? (MediaRefusals.LessonSize, null)
            : (null, (await media.SaveAsync(lesson, file)).Id);
    }
}
