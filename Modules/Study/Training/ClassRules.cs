using System.Globalization;

namespace Modules.Study;

/// <summary>The pure rules of classes, exams and certificates.</summary>
public static class ClassRules
{
    public const int PassMark = 60;
    public const int CertificatePercent = 80;
    public const int MaxPlaces = 2_000;
    public const int MaxTitle = 60;
    private const int MaxHalfDays = 60;
    private const int MaxQuestions = 50;
    private const int MaxExamMinutes = 180;
    private const int MaxCourseHours = 32;
    private static readonly TimeSpan ShortestHalfDay = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan LongestHalfDay = TimeSpan.FromHours(6);
    private static readonly TimeSpan EarlyCheckIn = TimeSpan.FromMinutes(30);

    /// <summary>Cleans what was typed, and drops the fields that don't apply to this kind of training.</summary>
    public static ClassPlan Clean(ClassPlan plan)
    {
        var cleaned = plan with
        {
            Title = PlainText.Clean(plan.Title),
            Curriculum = PlainText.Clean(plan.Curriculum, lines: true),
            Teachers = PlainText.Clean(plan.Teachers, lines: true),
            Funding = PlainText.Clean(plan.Funding, lines: true),
            Delivery = PlainText.Clean(plan.Delivery, lines: true),
            Certification = PlainText.Clean(plan.Certification, lines: true),
            HalfDays =
            [
                .. (plan.HalfDays ?? []).Select(static it => it ?? new HalfDay(0, 0)).OrderBy(static it => it.StartsAt),
            ],
        };
        return plan.Online ? cleaned with { HalfDays = [], Places = 0, Base = null } : cleaned with { Hours = 0 };
    }

    /// <summary>
    /// Exam questions follow the daily quiz's rules, but there can be more of them. Null if they can't be stored.
    /// </summary>
    public static QuizQuestion[]? Clean(QuizQuestion[] typed)
    {
        QuizQuestion[] cleaned = [.. typed.Take(MaxQuestions).SelectMany(static it => QuizRules.Clean([it]) ?? [])];
        return cleaned.Length == typed.Length ? cleaned : null;
    }

    /// <summary>Whether a cleaned plan can be stored as a draft.</summary>
    public static Refusal? ValidateDraft(ClassPlan plan, DateTimeOffset now) =>
        Texts.Required(() => plan.Title) is null
        || Texts.Optional(() => plan.Curriculum) is null
        || Texts.Optional(() => plan.Teachers) is null
        || Texts.Optional(() => plan.Funding) is null
        || Texts.Optional(() => plan.Delivery) is null
        || Texts.Optional(() => plan.Certification) is null
            ? TrainingRefusals.Text
        : plan.ExamMinutes is < 1 or > MaxExamMinutes ? TrainingRefusals.Questions
        : plan.Online
            ? (
                plan.Hours is > 0 and <= MaxCourseHours && HourRules.IsWholeOrHalf(plan.Hours)
                    ? null
                    : TrainingRefusals.Course
            )
        : plan.Places is < 1 or > MaxPlaces ? TrainingRefusals.Places
        : plan.HalfDays.Length > MaxHalfDays
        || !plan.HalfDays.All(it => IsHalfDay(it, now))
        || plan.HalfDays.Zip(plan.HalfDays.Skip(1)).Any(static pair => pair.Second.StartsAt < pair.First.EndsAt)
            ? TrainingRefusals.HalfDays
        : null;

    /// <summary>Whether a draft is complete enough to open.</summary>
    public static Refusal? ValidateOpen(ClassPlan plan, QuizQuestion[] questions, DateTimeOffset now) =>
        QuizRules.ValidateReady(questions, TrainingRefusals.Questions) is { } unready ? unready
        : plan.Online ? (plan.Curriculum.Length > 0 && questions.Length > 0 ? null : TrainingRefusals.Course)
        : FiveFields(plan).Contains("") ? TrainingRefusals.FiveFields
        : plan.HalfDays.Length == 0 || plan.HalfDays[^1].EndsAt <= now.ToUnixTimeMilliseconds()
            ? TrainingRefusals.HalfDays
        : null;

    public static bool CheckInHasOpened(HalfDay halfDay, DateTimeOffset now) =>
        halfDay.StartsAt <= (now + EarlyCheckIn).ToUnixTimeMilliseconds();

    /// <summary>The index of the half-day that the hall's code is for right now.</summary>
    public static int? CurrentHalfDay(HalfDay[] halfDays, DateTimeOffset now) =>
        Array.FindIndex(halfDays, it => CheckInHasOpened(it, now) && now.ToUnixTimeMilliseconds() < it.EndsAt)
            is >= 0
                and var nth
            ? nth
            : null;

    /// <summary>The result out of 100, rounded down.</summary>
    public static int Score(QuizQuestion[] questions, string answers) =>
        questions.Zip(answers).Count(static it => it.First.Key == it.Second - '0') * 100 / questions.Length;

    /// <summary>王小明 becomes 王*明, and 王芳 becomes 王*.</summary>
    public static string Mask(string name)
    {
        var text = new StringInfo(name);
        return text.LengthInTextElements switch
        {
            < 2 => "*",
            2 => text.SubstringByTextElements(0, 1) + "*",
            var length => text.SubstringByTextElements(0, 1)
                + new string('*', length - 2)
                + text.SubstringByTextElements(length - 1),
        };
    }

    /// <summary>Whether a time is close enough to today to be more than a typing mistake.</summary>
    internal static bool IsPlausible(long at, DateTimeOffset now) =>
        at > now.AddYears(-1).ToUnixTimeMilliseconds() && at < now.AddYears(2).ToUnixTimeMilliseconds();

    private static string[] FiveFields(ClassPlan plan) =>
        [plan.Curriculum, plan.Teachers, plan.Funding, plan.Delivery, plan.Certification];

    private static bool IsHalfDay(HalfDay it, DateTimeOffset now) =>
        IsPlausible(it.StartsAt, now)
        && Moments.Is(it.EndsAt)
        && TimeSpan.FromMilliseconds(it.EndsAt - it.StartsAt) is var length
        && length >= ShortestHalfDay
        && length <= LongestHalfDay;
}
