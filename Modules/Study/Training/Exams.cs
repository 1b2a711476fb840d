using System.Text.Json.Serialization;

namespace Modules.Study;

/// <summary>One answer, sent as soon as it is tapped. Both numbers count from 0.</summary>
/// <param name="Choices">Of a 多选题: all chosen options. They count instead of the one choice; none takes the answer back.</param>
public sealed record AnswerExam(
    string? RequestId,
    [property: JsonRequired] int Question,
    [property: JsonRequired] int Choice,
    int[]? Choices = null
);

/// <summary>A question with the participant's choice. <paramref name="Right"/> and <paramref name="Why"/> come only in the review.</summary>
public sealed record ExamQuestion(string Text, string[] Options, int? Choice, int? Right, string? Why)
{
    /// <summary>True for a 多选题. Its <c>choice</c> and <c>right</c> are the first of the two lists.</summary>
    public bool? Multiple { get; init; }

    public int[]? Choices { get; init; }

    public int[]? RightOnes { get; init; }
}

/// <summary>A class's exam or a course's quiz, for the participant alone.</summary>
/// <param name="Blocked">Why no attempt can start now.</param>
/// <param name="EndsAt">The deadline of the running attempt.</param>
/// <param name="Score">The result of the last attempt, once it is handed in.</param>
/// <param name="Questions">Empty unless an attempt is running or can be reviewed.</param>
public sealed record ExamView(
    int QuestionCount,
    int AttemptsLeft,
    Refusal? Blocked,
    DateTimeOffset? EndsAt,
    int? Score,
    bool Passed,
    ExamQuestion[] Questions
);

/// <summary>
/// Exams and course quizzes. The deadline is a stored time, and the clock hands in whatever has passed it.
/// </summary>
[PartOf(OptionalPart.Training)]
public sealed class Exams(
    CommandRunner commands,
    HubDatabase database,
    ClassStore store,
    Certificates certificates,
    TrainingNotices notices,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IJob
{
    private const int ExamAttempts = 2;
    private const int QuizAttemptsPerDay = 3;
    private const int BatchSize = 200;
    private const char Unanswered = '-';
    private const int OpenDaysAfterClass = 7;

    public JobInfo Info { get; } = new("exams", "考试到时自动交卷", "Hand in exams when time is up");

    /// <summary>Starts an attempt. A running one simply continues, so a second device gains no time.</summary>
    public Task<Refusal?> Start(Actor actor, string id, TrainingRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"start exam {id}", async now =>
        {
            if (await store.Visible(actor, id) is not { Questions.Length: > 0 } row)
            {
                return CommonRefusals.NotFound;
            }

            var attempts = await Attempts(id, actor.Member);
            var blank = new string(Unanswered, QuizRules.Read(row.Questions).Length);
            return attempts is [.., { Score: null }] ? new Changes()
                : await ValidateStart(row, actor.Member, attempts, now) is { } refusal ? refusal
                : row.Lock()
                    .Push(actor.Member, TrainingNotices.Changed, id)
                    .Must(
                        $"""
                        insert into training_attempt (class, member, nth, started_at, ends_at, answers)
                        select {id}, {actor.Member}, {attempts.Count}, {now}, {now.AddMinutes(row.ExamMinutes)},
                            {blank} where not exists ({ClassStore.Examiner(id, actor.Member)})
                        """
                    );
        });

    public Task<Refusal?> Answer(Actor actor, string id, AnswerExam request) =>
        commands.Run(
            actor.Member,
            request.RequestId,
            $"answer {id} {request.Question} {string.Join(' ', request.Choices ?? [request.Choice])}",
            async now =>
                await Attempts(id, actor.Member) is not [.., var attempt] ? CommonRefusals.NotFound
                : attempt.Score is not null || attempt.EndsAt <= now ? TrainingRefusals.HandedIn
                : Stored(await Questions(id), request) is not { } stored ? CommonRefusals.Invalid
                // Replaces one character in place, so answers that arrive together don't overwrite each other.
                : new Changes().Must(
                    $"""
                    update training_attempt
                    set answers = substr(answers, 1, cast({request.Question} as integer)) || {stored} || substr(answers, cast({request.Question
                        + 2} as integer))
                    where {attempt.IsRunning}
                    """
                )
        );

    public Task<Refusal?> HandIn(Actor actor, string id, TrainingRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"hand in {id}", async now => await Attempts(id, actor.Member)
                is not [.., var attempt]
                ? CommonRefusals.NotFound
            : attempt.Score is null ? await Mark(attempt, now)
            : new Changes());

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) =>
        await JobTurn.All(
            await database.Query<AttemptRow>(
                $"select * from training_attempt where score is null and ends_at <= {now} order by ends_at limit {BatchSize}",
                cancellation
            ),
            async attempt => await commands.Run(await Mark(attempt, now))
        );

    internal async Task<ExamView?> View(ClassRow row, string member)
    {
        if (QuizRules.Read(row.Questions) is not { Length: > 0 } questions)
        {
            return null;
        }

        var (now, attempts) = (clock.Now(), await Attempts(row.Id, member));
        var view = new ExamView(
            questions.Length,
            AttemptsLeft(row, attempts, now),
            await ValidateStart(row, member, attempts, now),
            null,
            null,
            false,
            []
        );
        if (attempts is not [.., var last])
        {
            return view;
        }

        // An exam's key stays on the server until the last classmate's time has run out.
        var (running, review) = (
            last.Score is null,
            row.Online ? last.Passed : IsOver(row, now.AddMinutes(-row.ExamMinutes))
        );
        var paper = questions.Zip(last.Answers, (it, choice) => new ExamQuestion(
                it.Text,
                it.Options,
                choice == Unanswered ? null : ChosenOptions.In(choice - '0')[0],
                review ? it.Right : null,
                review ? it.Why : null
            )
            {
                Multiple = it.Multiple,
                Choices = it.Multiple is null || choice == Unanswered ? null : ChosenOptions.In(choice - '0'),
                RightOnes = review ? it.RightOnes : null,
            });
        return view with
        {
            EndsAt = running ? last.EndsAt : null,
            Score = last.Score,
            Passed = last.Passed,
            Questions = running || review ? [.. paper] : [],
        };
    }

    private async Task<Refusal?> ValidateStart(
        ClassRow row,
        string member,
        IReadOnlyList<AttemptRow> attempts,
        DateTimeOffset now
    ) =>
        attempts is [.., { Passed: true }] ? TrainingRefusals.Passed
        : row.State != ClassState.Open ? TrainingRefusals.Closed
        : await store.IsExaminer(row.Id, member) ? TrainingRefusals.Examiner
        : !row.Online && await store.IsPlaced(row.Id, member) != true ? TrainingRefusals.NoPlace
        : !row.Online && (now.Ms() < row.HalfDays[^1].StartsAt || IsOver(row, now)) ? TrainingRefusals.ExamTime
        : AttemptsLeft(row, attempts, now) <= 0 ? TrainingRefusals.Attempts
        : null;

    /// <summary>The one character that stands for an answer; null where there is no such answer.</summary>
    private static string? Stored(QuizQuestion[] questions, AnswerExam request) =>
        questions.ElementAtOrDefault(request.Question) is not { } question ? null
        : request.Choices is [] ? $"{Unanswered}"
        : ChosenOptions.Find(question, request.Choice, request.Choices) is { } code ? $"{(char)('0' + code)}"
        : null;

    private bool IsOver(ClassRow row, DateTimeOffset at) => row.EndsAt < calendar.FirstMoment(at, OpenDaysAfterClass);

    private int AttemptsLeft(ClassRow row, IReadOnlyList<AttemptRow> attempts, DateTimeOffset now) =>
        row.Online
            ? QuizAttemptsPerDay - attempts.Count(it => calendar.DateOf(it.StartedAt) == calendar.DateOf(now))
            : ExamAttempts - attempts.Count;

    private async Task<Changes> Mark(AttemptRow attempt, DateTimeOffset now)
    {
        var (score, at) = (
            ClassRules.Score(await Questions(attempt.Class), attempt.Answers),
            now < attempt.EndsAt ? now : attempt.EndsAt
        );
        return new Changes()
            .Must(
                $"update training_attempt set score = {score}, ends_at = {at} where {attempt.IsRunning} and answers = {attempt.Answers}"
            )
            .May(await certificates.IssueIfEarned(attempt.Class, attempt.Member, at))
            .Push(attempt.Member, TrainingNotices.Changed, attempt.Class)
            .Then(await notices.RefreshDesk(attempt.Class));
    }

    private async Task<QuizQuestion[]> Questions(string id) =>
        QuizRules.Read((await database.First<string>($"select questions from training_class where id = {id}"))!);

    private Task<IReadOnlyList<AttemptRow>> Attempts(string id, string member) =>
        database.Query<AttemptRow>(
            $"select * from training_attempt where class = {id} and member = {member} order by nth"
        );

    [method: ExplicitConstructor]
    private sealed record AttemptRow(
        string Class,
        string Member,
        int Nth,
        DateTimeOffset StartedAt,
        DateTimeOffset EndsAt,
        string Answers,
        int? Score
    )
    {
        public bool Passed => Score >= ClassRules.PassMark;

        public Sql IsRunning => $"class = {Class} and member = {Member} and nth = {Nth} and score is null";
    }
}
