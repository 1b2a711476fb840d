using System.Security.Cryptography;

namespace Modules.Study;

/// <summary>Creates or changes a class or an online course.</summary>
/// <param name="Version">The version being edited; 0 for a new class.</param>
/// <param name="Questions">The exam. A class without one gives hours but no certificate. Null leaves the questions as they are.</param>
internal sealed record SaveClass(
    string? RequestId,
    long Version,
    ClassPlan? Plan,
    [Optional] QuizQuestion[]? Questions
);

/// <summary>Cancels a class or closes a course. Hours earned in a course stay.</summary>
internal sealed record CancelClass(string? RequestId, [Text(200)] string? Reason);

/// <summary>Planning, opening and cancelling classes and online courses.</summary>
internal sealed class Classes(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    ClassStore store,
    Enrolments enrolments,
    TrainingNotices notices
) : IFeature
{
    private const int SecretDigits = 64;

    /// <summary>Stores a draft and returns its id.</summary>
    public Task<CommandOutcome> Create(Actor actor, string node, SaveClass request) =>
        commands.RunFor(actor.Member, request.RequestId, $"create class {node}", async now =>
        {
            var id = Ids.New("tc-");
            return
                await organisation.Node(node, default) is not { } found || !TrainingRights.Organises(actor, found.Path)
                ? CommonRefusals.NotFound
                : await Validate(node, request, now, (plan, questions) =>
                    Task.FromResult(
                        Insert(id, node, ClassState.Draft, plan, questions, actor.Member, now)
                            .Audit(TrainingActions.Save, node, id)
                            .Answer(id)
                    )
                );
        });

    /// <summary>
    /// A plan can change until someone checks in or starts the exam, because hours and certificates rest on it from
    /// then on.
    /// </summary>
    public Task<Refusal?> Save(Actor actor, string id, SaveClass request) =>
        commands.Run(actor.Member, request.RequestId, $"save {id}", async now => await store.Organised(actor, id)
                is not { } row
                ? CommonRefusals.NotFound
            : !row.IsEditable ? TrainingRefusals.Started
            : request.Version != row.Version ? TrainingRefusals.Version
            : request.Plan?.Online != row.Online ? CommonRefusals.Invalid
            : await Validate(
                row.Node,
                request with
                {
                    Questions = request.Questions ?? QuizRules.Read(row.Questions),
                },
                now,
                async (plan, questions) =>
                    row.State == ClassState.Open && ClassRules.ValidateOpen(plan, questions, now) is { } refusal
                        ? refusal
                        : new Changes()
                            .Must(
                                $"update training_class set version = version + 1 where id = {id} and version = {row.Version} and not {ClassStore.HasRecords(id)}"
                            )
                            .Audit(TrainingActions.Save, row.Node, id)
                            .Then(Write(id, plan, questions, request.Questions is null ? null : actor.Member))
                            .Then(
                                plan.HalfDays.SequenceEqual(row.HalfDays)
                                    ? new Changes()
                                    : await notices.SendAll(TrainingNoticeKind.Rescheduled, id, Enrolled(id), now)
                            )
                            .Then(await enrolments.Resize(id, plan.Places, now))
            ));

    /// <summary>
    /// Puts the questions and their key on this organiser's desk. In return, they can no longer sit the exam.
    /// </summary>
    public Task<Refusal?> ShowKey(Actor actor, string id, TrainingRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"show key {id}", async _ => await store.Organised(actor, id)
                is not { } row
                ? CommonRefusals.NotFound
            : !row.IsEditable ? TrainingRefusals.Started
            : row.Lock().May(AddExaminer(id, actor.Member)));

    public Task<Refusal?> Open(Actor actor, string id, TrainingRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"open {id}", async now => await store.Organised(actor, id)
                is not { } row
                ? CommonRefusals.NotFound
            : row.State != ClassState.Draft ? TrainingRefusals.Version
            : ClassRules.ValidateOpen(row.Plan, QuizRules.Read(row.Questions), now) is { } refusal ? refusal
            : new Changes()
                .Must(
                    $"update training_class set state = {ClassState.Open}, version = version + 1 where id = {id} and version = {row.Version}"
                )
                .Audit(TrainingActions.Open, row.Node, id));

    /// <summary>A draft is deleted, since nobody else has seen it.</summary>
    public Task<Refusal?> Cancel(Actor actor, string id, CancelClass request) =>
        commands.Run(actor.Member, request.RequestId, $"cancel {id}", async now => await store.Organised(actor, id)
                is not { } row
                ? CommonRefusals.NotFound
            : row.State == ClassState.Draft
                ? row.Lock()
                    .May($"delete from training_examiner where class = {id}")
                    .May($"delete from training_half_day where class = {id}")
                    .Must($"delete from training_class where id = {id}")
                    .Audit(TrainingActions.Cancel, row.Node, id)
            : row.State == ClassState.Cancelled ? TrainingRefusals.Closed
            : row.HasRecords && !row.Online ? TrainingRefusals.Started
            : Texts.Required(() => request.Reason) is not { } reason ? TrainingRefusals.Reason
            : new Changes()
                .Must(
                    $"""
                    update training_class set state = {ClassState.Cancelled}, cancel_reason = {reason},
                        version = version + 1
                    where id = {id} and version = {row.Version} and (online = 1 or not {ClassStore.HasRecords(id)})
                    """
                )
                .Audit(TrainingActions.Cancel, row.Node, id)
                .Then(new DecisionRecord(AmendmentKind.ClassCancelled, id, row.Title).Store(actor, reason, now))
                .Then(await notices.SendAll(TrainingNoticeKind.Cancelled, id, Enrolled(id), now)));

    /// <summary>The rows of a new class. The demo writes its classes with this too.</summary>
    public static Changes Insert(
        string id,
        string node,
        ClassState state,
        ClassPlan plan,
        QuizQuestion[] questions,
        string? examiner,
        DateTimeOffset now
    ) =>
        new Changes()
            .Must(
                $"""
                insert into training_class (id, node, online, state, version, secret, places, created_at)
                values ({id}, {node}, {plan.Online}, {state}, 1, {RandomNumberGenerator.GetHexString(SecretDigits)},
                    {plan.Places}, {now})
                """
            )
            .Then(Write(id, plan, questions, examiner));

    private static Sql AddExaminer(string id, string member) =>
        $"insert into training_examiner (class, member) values ({id}, {member}) on conflict do nothing";

    internal static Sql Enrolled(string id) => $"select member from training_enrolment where class = {id}";

    private async Task<Changes> Validate(
        string node,
        SaveClass request,
        DateTimeOffset now,
        Func<ClassPlan, QuizQuestion[], Task<Changes>> save
    )
    {
        if (request.Plan is null)
        {
            return CommonRefusals.Invalid;
        }

        var plan = ClassRules.Clean(request.Plan);
        return ClassRules.ValidateDraft(plan, now) is { } refusal ? refusal
            : ClassRules.Clean(request.Questions ?? []) is not { } questions ? TrainingRefusals.Questions
            : plan.Base is not null
            && await database.First<string>(
                $"""
                select id from training_base where id = {plan.Base} and removed_at is null
                    and node in ({NodeLines.Get([node])})
                """
            )
                is null
                ? CommonRefusals.NotFound
            : await save(plan, questions);
    }

    private static Changes Write(string id, ClassPlan plan, QuizQuestion[] questions, string? examiner)
    {
        var changes = new Changes()
            .May($"delete from training_half_day where class = {id}")
            .Must(
                $"""
                update training_class set title = {plan.Title}, curriculum = {plan.Curriculum},
                    teachers = {plan.Teachers}, funding = {plan.Funding},
                    delivery = {plan.Delivery}, certification = {plan.Certification}, base = {plan.Base},
                        open_to_heads = {plan.OpenToHeads},
                    course_minutes = {(int)(plan.Hours * 60)}, exam_minutes = {plan.ExamMinutes},
                    questions = {QuizRules.Write(questions)},
                    starts_at = {plan.HalfDays.FirstOrDefault()?.StartsAt},
                        ends_at = {plan.HalfDays.LastOrDefault()?.EndsAt}
                where id = {id}
                """
            );
        foreach (var (nth, halfDay) in plan.HalfDays.Index())
        {
            changes.Must(
                $"insert into training_half_day (class, nth, starts_at, ends_at) values ({id}, {nth}, {halfDay.StartsAt}, {halfDay.EndsAt})"
            );
        }

        return examiner is null || questions.Length == 0 ? changes : changes.May(AddExaminer(id, examiner));
    }
}

/// <summary>The audit's names for training. They are stored; never rename one.</summary>
internal static class TrainingActions
{
    public const string Base = "training.base";
    public const string Cancel = "training.cancel";
    public const string CheckIn = "training.check-in";
    public const string Exempt = "training.exempt";
    public const string Look = "training.look";
    public const string Offer = "training.offer";
    public const string Open = "training.open";
    public const string Policy = "training.policy";
    public const string Remove = "training.remove";
    public const string Restore = "training.restore";
    public const string Revoke = "training.revoke";
    public const string Save = "training.save";
    public const string UndoCheckIn = "training.undo-check-in";
    public const string RemoveBase = "training.remove-base";
}
