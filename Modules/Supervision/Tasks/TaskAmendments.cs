namespace Modules.Supervision;

internal sealed record RenameTaskBook(string? RequestId, [Text(500)] string? Title, FieldValues? Was = null) : IEdit;

/// <summary>Corrects the wording of an open measure. One with a wrong lead or proof is dropped and added anew.</summary>
internal sealed record CorrectMeasure(
    string? RequestId,
    long Version,
    [Text(500)] string? Area,
    [Text(500)] string? Task,
    [Text(500)] string? Title,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason
);

/// <summary>What the issuer of a task book can put right in it.</summary>
internal sealed class TaskAmendments(
    CommandRunner commands,
    Oversight oversight,
    TaskService books,
    TaskQueries tasks,
    TaskReminders reminders
) : IFeature
{
    public Task<Refusal?> Rename(Actor actor, string id, RenameTaskBook request) =>
        commands.Run(actor.Member, request.RequestId, $"rename-book {id}", async _ =>
        {
            var (refusal, book) = await books.Issued(actor, id);
            return refusal is not null ? refusal
                : Edits.Merge(request, request with { Title = book!.Title }, out var edit) is { } clash ? clash
                : Texts.Required(() => edit.Title) is not { } title ? AssessmentRefusals.Text
                : Oversight
                    .Notify([book.Node])
                    .Must($"update task_book set title = {title} where id = {id} and title = {book.Title}")
                    .Audit(TaskActions.Rename, book.Node, id);
        });

    public Task<Refusal?> Correct(Actor actor, string id, CorrectMeasure request) =>
        Run(actor, id, request.RequestId, TaskActions.Correct, async (it, now) => it.Version != request.Version
                ? AssessmentRefusals.Second
            : it.State != MeasureState.Open ? TaskRefusals.Stage
            : Texts.Required(() => request.Area) is not { } area
            || Texts.Required(() => request.Task) is not { } task
            || Texts.Required(() => request.Title) is not { } title
                ? AssessmentRefusals.Text
            : (area, task, title) == (it.Area, it.Task, it.Title) ? AmendmentRefusals.Same
            : await HasTwin(it with { Area = area, Task = task, Title = title }) ? TaskRefusals.Twin
            : new Changes()
                .Must(
                    $"""
                    update task_measure set area = {area}, task = {task}, title = {title}, version = version + 1
                    where id = {id} and version = {it.Version} and state = 'Open'
                    """
                )
                .Then(
                    (Note(AmendmentKind.MeasureText, it) with { Was = $"{it.Area} · {it.Task} · {it.Title}" }).By(
                        actor,
                        request.Reason,
                        now
                    )
                ));

    /// <summary>One that was accepted or dropped is open again, with its deadline and the reminders that are left.</summary>
    public Task<Refusal?> Reopen(Actor actor, string id, TakeStepBack request) =>
        Run(actor, id, request.RequestId, TaskActions.Reopen, async (it, now) => it.State
                is not (MeasureState.Done or MeasureState.Dropped)
                ? AmendmentRefusals.Nothing
            : !MayReopen(it) ? TaskRefusals.Proven
            : await oversight.Node(it.Node) is null ? AssessmentRefusals.NodeEnded
            : await HasTwin(it) ? TaskRefusals.Twin
            : new Changes()
                .Must(
                    $"""
                    update task_measure set state = 'Open', version = version + 1,
                        remind_at = {reminders.After(it.Reminded, it.Deadline)}
                    where id = {id} and version = {it.Version} and state = {it.State}
                    """
                )
                .Then(Note(AmendmentKind.MeasureReopened, it).By(actor, request.Reason, now)));

    internal static bool MayReopen(Measure it) =>
        it is { State: MeasureState.Dropped } or { State: MeasureState.Done, Proof: ProofKind.Account };

    private static DecisionRecord Note(AmendmentKind kind, Measure it) =>
        new(kind, it.Id, it.Title) { Node = it.Node, Page = it.Book };

    private async Task<bool> HasTwin(Measure it) =>
        await tasks.Measures(
            $"""
            m.book = {it.Book} and m.id <> {it.Id} and m.state <> 'Dropped' and m.area = {it.Area} and m.task = {it.Task}
                and m.title = {it.Title} and m.node = {it.Node} and m.role = {it.Role}
            """
        )
            is not [];

    private Task<Refusal?> Run(
        Actor actor,
        string id,
        string? request,
        string action,
        Func<Measure, DateTimeOffset, Task<Changes>> decide
    ) => commands.Run(actor.Member, request, $"{action} {id}", async now => await tasks.Measures($"m.id = {id}")
                is not [var it]
            || !TaskQueries.Sees(actor, it)
                ? CommonRefusals.NotFound
            : (await books.Issued(actor, it.Book)).Book is null ? TaskRefusals.IssuerOnly
            : Oversight.Notify([it.BookNode, it.Node]).Audit(action, it.Node, id).Then(await decide(it, now)));
}
