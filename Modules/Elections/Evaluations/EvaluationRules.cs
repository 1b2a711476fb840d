using System.Text.Json.Serialization;

namespace Modules.Elections;

/// <summary>优秀, 合格, 基本合格, 不合格. Names and order are stored; never change them.</summary>
public enum Grade
{
    Excellent,
    Qualified,
    BasicallyQualified,
    Unqualified,
}

/// <summary>The names are stored; never rename one.</summary>
public enum EvaluationStage
{
    /// <summary>Members fill in the secret form.</summary>
    Rating,
    Grading,

    /// <summary>Members read their own grade and may dispute it.</summary>
    Review,
    Announced,
}

/// <summary>A branch's evaluation of its members (民主评议) for one year.</summary>
/// <param name="HeldOn">The day of an evaluation on paper, where it was entered.</param>
/// <param name="Uncounted">No count of the paper forms was entered, so their number is unknown.</param>
[method: ExplicitConstructor]
public sealed record Evaluation(
    string Id,
    string Node,
    int Year,
    bool OnPaper,
    EvaluationStage Stage,
    DateTimeOffset At,
    DateTimeOffset? ReviewEndsAt,
    long Version,
    DateOnly? HeldOn,
    bool Uncounted
);

/// <summary>A member who is graded.</summary>
/// <param name="Dispute">Why the member thinks that the grade is wrong.</param>
/// <param name="AnsweredAt">When the grade was set again in answer to that.</param>
[method: ExplicitConstructor]
public sealed record GradeLine(
    string Member,
    string Name,
    Grade? Grade,
    string? Reason,
    string? Dispute,
    DateTimeOffset? AnsweredAt
)
{
    /// <summary>How often each grade was given on the forms. For the committee only.</summary>
    public int[]? Counts { get; init; }

    /// <summary>The committee gives them no grade, for the <see cref="Reason"/>.</summary>
    public bool Exempt => Grade is null && Reason is not null;

    [JsonIgnore]
    public bool IsUndecided => Grade is null && !Exempt;

    /// <summary>The line is the reader's.</summary>
    public bool IsOwn { get; init; }

    /// <summary>They hide their name from the members, so only the committee's forms have them.</summary>
    public bool? IsOffForms { get; init; }

    public bool MayGrade { get; init; }

    /// <summary>The grade is released, and the reader may give it a new version.</summary>
    public bool MayRevise { get; init; }

    public EarlierGrade[] Earlier { get; init; } = [];

    /// <summary>From counts of the paper forms that have been replaced. For the committee only.</summary>
    public int[][] EarlierCounts { get; init; } = [];
}

public static class EvaluationRules
{
    public const int Grades = 4;
    public const int MinForms = 5;
    public const int DisputeDays = 5;

    public static int MaxExcellent(int graded) => graded / 3;

    /// <summary>Once members have read their grades, one is set again only in answer to its dispute.</summary>
    public static bool IsOpen(Evaluation evaluation, GradeLine line) =>
        evaluation.Stage == EvaluationStage.Grading
        || line is { Dispute: not null, AnsweredAt: null } or { Exempt: true };

    public static Refusal? ValidateGrade(IReadOnlyList<GradeLine> lines, string member, Grade grade) =>
        grade == Grade.Excellent
            ? CheckShare([.. lines.Select(it => it.Member == member ? it with { Grade = grade } : it)])
            : null;

    /// <summary>Those who are exempt don't count towards the share of 优秀.</summary>
    public static Refusal? CheckShare(IReadOnlyCollection<GradeLine> lines) =>
        lines.Count(static it => it.Grade == Grade.Excellent) > MaxExcellent(lines.Count(static it => !it.Exempt))
            ? EvaluationRefusals.Excellent
            : null;

    /// <summary>
    /// Checks the count of paper forms. Nobody rates themselves, so nobody has a rating from every participant.
    /// </summary>
    public static Refusal? ValidateCount(CloseForms request, int participants, int graded) =>
        request switch
        {
            _ when request.Forms is not { } forms || forms < 0 || forms > participants => EvaluationRefusals.Forms,
            { Forms: < MinForms } => null,
            { Counts: { } rows, Forms: { } forms }
                when rows.Length == graded && rows.All(row => AddsUp(row, Math.Min(forms, participants - 1))) => null,
            _ => EvaluationRefusals.Counts,
        };

    private static bool AddsUp(int[]? row, int max) =>
        row is { Length: Grades } && row.All(count => count >= 0 && count <= max) && row.Sum() <= max;
}
