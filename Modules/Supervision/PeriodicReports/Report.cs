using System.Globalization;
using System.Text.Json.Serialization;

namespace Modules.Supervision;

/// <summary>The names are stored; never rename one.</summary>
internal enum QuestionKind
{
    YesNo,
    Number,
    Text,
}

internal sealed record AskedQuestion([Text(QuestionRules.MaxText)] string? Text, QuestionKind? Kind);

/// <summary>A form for all branches below an organisation.</summary>
/// <param name="Basis">The rule or decision that calls for it.</param>
/// <param name="Period">Such as 2026-11, 2026-Q4, 2026-H2 or 2026.</param>
/// <param name="Deadline">It ends at 24:00 of this day.</param>
/// <param name="Figures">Ids of the catalogue.</param>
/// <param name="Repeats">It comes again for each following period.</param>
internal sealed record IssueForm(
    string? RequestId,
    [Text(500)] string? Title,
    [Text(500)] string? Basis,
    [Text(500, Lines = true)] string? Purpose,
    string? Period,
    DateOnly? Deadline,
    string[]? Figures,
    [Optional] AskedQuestion[]? Questions,
    bool Repeats
);

internal sealed record WithdrawForm(string? RequestId);

/// <summary>属实,报送. There is no field for a figure: a wrong one is corrected at the fact behind it.</summary>
/// <param name="Answers">One for each question, in their order: <c>yes</c> or <c>no</c>, a number, or a text.</param>
/// <param name="Seen">The report's <c>stamp</c> as it was shown, so that nobody vouches for figures that they did not see.</param>
internal sealed record SendReport(
    string? RequestId,
    [Optional, Text(QuestionRules.MaxText, Lines = true)] string?[]? Answers,
    [Optional] string? Seen
);

/// <summary>Corrects one answer of a report that was sent. The earlier one stays visible.</summary>
/// <param name="Question">Its place in the form, counted from 0.</param>
internal sealed record CorrectAnswer(
    string? RequestId,
    int Question,
    [Text(QuestionRules.MaxText, Lines = true)] string? Answer,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason,
    FieldValues? Was = null
) : IEdit;

[method: ExplicitConstructor]
internal sealed record ReportForm(
    string Id,
    [property: JsonIgnore] string Series,
    string Node,
    string NodeName,
    [property: JsonIgnore] string Path,
    string Title,
    string Basis,
    string Purpose,
    string Period,
    [property: JsonIgnore] string Figures,
    bool Repeats,
    DateTimeOffset ShownAt,
    DateTimeOffset DueAt,
    DateTimeOffset? WithdrawnAt
);

/// <param name="Answer">What the branch has answered for this period, in whichever form.</param>
internal sealed record ReportQuestion(string Text, QuestionKind Kind, string? Answer);

/// <summary>A figure that is no longer what was sent.</summary>
internal sealed record Adjustment(string Period, Ratio Was, Ratio Now);

/// <summary>One branch's report: counted now while it waits, frozen once it is sent.</summary>
/// <param name="Adjustments">Of earlier reports; they go with this one.</param>
/// <param name="Changed">What has changed since this one was sent.</param>
/// <param name="SentBy">A name; absent where the report sent itself.</param>
internal sealed record ReportView(
    ReportForm Form,
    string Node,
    string NodeName,
    DateTimeOffset AsOf,
    Ratio[] Figures,
    Adjustment[] Adjustments,
    Adjustment[] Changed,
    ReportQuestion[] Questions,
    DateTimeOffset? SentAt,
    string? SentBy,
    bool MaySend,
    string Stamp
)
{
    /// <summary>What was corrected or taken back.</summary>
    public Amendment[] Amendments { get; init; } = [];

    /// <summary>It is sent, and the reader speaks for the branch.</summary>
    public bool MayCorrect { get; init; }
}

/// <summary>A form as its issuer sees it: the sums of what was sent, and a page of the branches in tree order.</summary>
/// <param name="Adjusted">The same sums with the adjustments that later reports brought.</param>
internal sealed record FormView(
    ReportForm Form,
    DateTimeOffset AsOf,
    int Sent,
    int Branches,
    Ratio[] Figures,
    Adjustment[] Adjusted,
    ReportQuestion[] Questions,
    FormBranch[] Lines,
    bool More,
    AnswerTotal[] Totals
);

/// <summary>What the answers of all branches to one question come to.</summary>
/// <param name="Yes">Only of a question for yes or no.</param>
/// <param name="Sum">Only of a question for a number.</param>
internal sealed record AnswerTotal(int Answered, int? Yes, double? Sum)
{
    internal static AnswerTotal From(QuestionKind kind, string[] answers) =>
        new(
            answers.Length,
            kind == QuestionKind.YesNo ? answers.Count(static it => it == "yes") : null,
            kind == QuestionKind.Number ? Math.Round(answers.Sum(NumberIn), 6) : null
        );

    // Another form may have asked the same question for a text.
    private static double NumberIn(string answer) =>
        decimal.TryParse(answer, CultureInfo.InvariantCulture, out var number) ? (double)number : 0;
}

internal sealed record FormBranch(string Node, string Name, DateTimeOffset? SentAt, string?[] Answers);

/// <summary>A line of a list: a report of the organisation itself, or a form that it issued.</summary>
[method: ExplicitConstructor]
internal sealed record FormLine(
    string Id,
    string Title,
    string Period,
    DateTimeOffset DueAt,
    bool Issued,
    int Sent,
    int Branches,
    DateTimeOffset? WithdrawnAt
);

internal sealed record FormList(FormLine[] Lines, bool More, bool MayIssue);

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
internal static class ReportActions
{
    public const string Issue = "report.issue";
    public const string Send = "report.send";
    public const string Withdraw = "report.withdraw";
    public const string Correct = "report.correct";
}
