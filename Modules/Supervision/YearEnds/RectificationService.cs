namespace Modules.Supervision;

/// <param name="Member">The person in charge.</param>
internal sealed record AddRectification(
    string? RequestId,
    int Year,
    [Text(500, Lines = true)] string? Problem,
    [Text(500, Lines = true)] string? Measure,
    string? Member,
    DateOnly? Due
);

internal sealed record CorrectRectification(
    string? RequestId,
    [Text(500, Lines = true)] string? Problem,
    [Text(500, Lines = true)] string? Measure,
    string? Member,
    DateOnly? Due,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason,
    FieldValues? Was = null
) : IEdit;

/// <summary>Says what was done, and when.</summary>
internal sealed record FinishRectification(string? RequestId, [Text(500, Lines = true)] string? Result, DateOnly? Day);

/// <summary>Those who keep a branch's files write its 整改清单. They, or the person in charge, report what was done.</summary>
internal sealed class RectificationService(
    CommandRunner commands,
    RectificationQueries rectifications,
    YearEndAccess access,
    NodeArchive archive,
    HubCalendar calendar
) : IFeature
{
    private const int MaxLines = 200;
    private const int MaxYearsLater = 2;

    /// <summary>Answers the id.</summary>
    public Task<CommandOutcome> Add(Actor actor, string node, AddRectification request) =>
        commands.RunFor(actor.Member, request.RequestId, $"rectification {node} {request.Year}", async now =>
        {
            var (refusal, year) = await access.OpenFiles(actor, node, request.Year);
            var (id, problem, measure) = (
                Ids.New("rc-"),
                Texts.Required(() => request.Problem),
                Texts.Required(() => request.Measure)
            );
            return refusal
                ?? ValidateLine(request.Year, problem, measure, request.Due)
                ?? await ValidateOwner(node, request.Member)
                ?? ((await rectifications.GetAll(year!)).Length >= MaxLines ? YearEndRefusals.TooMany : null)
                ?? Changed(node, id, request.Member!)
                    .Then(Assigned(actor, request.Member!, now))
                    .Must(
                        $"""
                        insert into rectification (id, node, year, problem, measure, member, due, state, result, at, assigned_at, version)
                        values ({id}, {node}, {request.Year}, {problem}, {measure}, {request.Member}, {request.Due}, 'Open', '', {now}, {now}, 0)
                        """
                    )
                    .Answer(id);
        });

    public Task<Refusal?> Correct(Actor actor, string id, CorrectRectification request) =>
        commands.Run(actor.Member, request.RequestId, $"correct {id}", async now =>
        {
            if (await Open(actor, id, forOwner: false) is not { } it)
            {
                return CommonRefusals.NotFound;
            }

            var stored = request with { Problem = it.Problem, Measure = it.Measure, Member = it.Member, Due = it.Due };
            var clash = Edits.Merge(request, stored, out var edit);
            var (problem, measure, isHandedOn) = (
                Texts.Required(() => edit.Problem),
                Texts.Required(() => edit.Measure),
                edit.Member != it.Member
            );
            var was = $"{it.Problem} · {it.Measure} · {it.Due.Text()}";
            return clash
                ?? (it.State == RectificationState.Withdrawn ? YearEndRefusals.State : null)
                ?? ValidateLine(it.Year, problem, measure, edit.Due)
                ?? (isHandedOn ? await ValidateOwner(it.Node, edit.Member) : null)
                ?? Update(
                        it,
                        $"problem = {problem}, measure = {measure}, member = {edit.Member}, due = {edit.Due}, assigned_at = {(isHandedOn ? now : it.AssignedAt)}"
                    )
                    .Then(isHandedOn ? Assigned(actor, edit.Member!, now) : new Changes())
                    .Then(
                        (
                            Record(AmendmentKind.RectificationCorrected, it, was) with
                            {
                                WasMember = isHandedOn ? it.Member : null,
                            }
                        ).By(actor, request.Reason, now)
                    );
        });

    public Task<Refusal?> Finish(Actor actor, string id, FinishRectification request) =>
        commands.Run(actor.Member, request.RequestId, $"finish {id}", async now => await Open(actor, id, forOwner: true)
                is not { } it
                ? CommonRefusals.NotFound
            : it.State != RectificationState.Open ? YearEndRefusals.State
            : Texts.Required(() => request.Result) is not { } result ? YearEndRefusals.Result
            : request.Day is not { } day || day.Year < it.Year || day > calendar.DateOf(now) ? YearEndRefusals.DoneOn
            : Update(it, $"state = 'Done', result = {result}, done_on = {day}"));

    /// <summary>Takes back a result, or a withdrawal. The person in charge can take back only the first.</summary>
    public Task<Refusal?> Reopen(Actor actor, string id, TakeStepBack request) =>
        commands.Run(actor.Member, request.RequestId, $"reopen {id}", async now => await Open(actor, id, forOwner: true)
                is not { } it
                ? CommonRefusals.NotFound
            : it.State == RectificationState.Open ? YearEndRefusals.State
            : Update(it, $"state = 'Open', result = '', done_on = null")
                .Then(Record(AmendmentKind.RectificationReopened, it, it.Result).By(actor, request.Reason, now)));

    public Task<Refusal?> Withdraw(Actor actor, string id, TakeStepBack request) =>
        commands.Run(actor.Member, request.RequestId, $"withdraw {id}", async now => await Open(
                actor,
                id,
                forOwner: false
            )
                is not { } it
                ? CommonRefusals.NotFound
            : it.State == RectificationState.Withdrawn ? YearEndRefusals.State
            : Update(it, $"state = 'Withdrawn'")
                .Then(Record(AmendmentKind.RectificationWithdrawn, it, "").By(actor, request.Reason, now)));

    private static Refusal? ValidateLine(int year, string? problem, string? measure, DateOnly? due) =>
        problem is null || measure is null ? YearEndRefusals.Problem
        : due?.Year - year is >= 0 and <= MaxYearsLater ? null
        : YearEndRefusals.Due;

    private static DecisionRecord Record(AmendmentKind kind, Rectification it, string was) =>
        new(kind, it.Id, it.Problem) { Was = was, Members = it.HasLeft ? [] : [it.Member] };

    private static Changes Assigned(Actor actor, string member, DateTimeOffset now) =>
        member == actor.Member ? new Changes() : YearEndNoticeSource.Notify([member], now);

    private static Changes Changed(string node, string id, string member) =>
        Oversight.Notify([node], member).Audit(YearEndActions.Rectify, node, id);

    private static Changes Update(Rectification it, Sql values) =>
        Changed(it.Node, it.Id, it.Member)
            .Must(
                $"update rectification set {values}, version = version + 1 where id = {it.Id} and version = {it.Version}"
            );

    private async Task<Refusal?> ValidateOwner(string node, string? member) =>
        (await rectifications.People(node)).Any(it => it.Member == member) ? null : YearEndRefusals.Owner;

    private async Task<Rectification?> Open(Actor actor, string id, bool forOwner)
    {
        if (
            await rectifications.Where($"r.id = {id}") is not [var it]
            || await archive.Open(actor, it.Node) is not var (node, reader)
        )
        {
            return null;
        }

        var isOwner = it is { HasLeft: false, State: not RectificationState.Withdrawn } && it.Member == actor.Member;
        return (forOwner && isOwner) || Rights.AuthorizePersonnel(reader, node.Path) is null ? it : null;
    }
}
