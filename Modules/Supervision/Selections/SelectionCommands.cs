using System.Text.Json.Serialization;
using Modules.Study;

namespace Modules.Supervision;

/// <summary>Puts the post of an enterprise's secretary on the public page.</summary>
/// <param name="LastDay">At least 10 days after today.</param>
/// <param name="Questions">The ability test. Without them it is taken on paper, and the committee enters the scores.</param>
internal sealed record OpenSelection(
    string? RequestId,
    string? Enterprise,
    [Text(100)] string? Title,
    [Text(500, Lines = true)] string? Text,
    DateOnly? LastDay,
    [Optional] QuizQuestion[]? Questions
);

/// <summary>An application or a recommendation.</summary>
/// <param name="Link">
/// For somebody without an account, made by the sender's device. Without it the member applies.
/// </param>
/// <param name="Member">Whom an officer recommends, if they have an account.</param>
internal sealed record EnterSelection(
    string? RequestId,
    [Optional] string? Link,
    [Optional] string? Member,
    [Optional, Text(40)] string? Name,
    [Optional] string? Phone,
    [Text(500, Lines = true)] string? Statement
) : ByLink(Link);

/// <summary>What candidates do about their own application. Words of the protocol.</summary>
internal enum CandidateStep
{
    Agree,
    Withdraw,
    HandIn,
    Dispute,
}

/// <summary>A candidate's step, by their link or, for a member, by the application's id.</summary>
/// <param name="Answers">To hand in: the option chosen for each question, counted from 0.</param>
/// <param name="Part">To dispute, with a <paramref name="Text"/>.</param>
/// <param name="Choices">Where the test has a 多选题: all options chosen for each question. They count instead of the answers.</param>
internal sealed record TakeCandidateStep(
    string? RequestId,
    [Optional] string? Link,
    [Optional] string? Application,
    [property: JsonRequired] CandidateStep Step,
    [Optional] int[]? Answers,
    ScorePart? Part = null,
    [Text(500, Lines = true)] string? Text = null,
    int[][]? Choices = null
) : ByLink(Link);

/// <summary>Names an examiner, or another one in their place. Scores already given stay.</summary>
internal sealed record NameExaminer(string? RequestId, [property: JsonRequired] ScorePart Part, string? Member);

/// <summary>A whole number from 0 to 100.</summary>
internal sealed record GiveScore(string? RequestId, string? Application, [property: JsonRequired] int Score);

/// <param name="Score">The score as it should be; without it, it stands.</param>
internal sealed record AnswerScoreDispute(
    string? RequestId,
    string? Application,
    [property: JsonRequired] ScorePart Part,
    [Text(500, Lines = true)] string? Text,
    [Optional] int? Score
);

/// <summary>The committee's yes or no.</summary>
internal sealed record DecideCandidate(string? RequestId, string? Application, [property: JsonRequired] bool Yes);

/// <summary>The enterprise's yes or no.</summary>
internal sealed record ChooseCandidate(
    string? RequestId,
    string? Link,
    string? Application,
    [property: JsonRequired] bool Yes
) : ByLink(Link);

/// <summary>Ends the selection, and answers all candidates.</summary>
/// <param name="Application">Who is chosen; without it, nobody.</param>
/// <param name="Years">The term of an appointment.</param>
/// <param name="Answer">What those who are not chosen read.</param>
internal sealed record EndSelection(
    string? RequestId,
    [Text(500, Lines = true)] string? Answer,
    string? Application = null,
    SelectionResult? Result = null,
    int? Years = null
);

/// <summary>Makes the appointment or candidacy that had to wait for a transfer or a vacancy.</summary>
/// <param name="Member">The account of somebody who applied without one.</param>
internal sealed record InstallChosen(string? RequestId, [Optional] string? Member);

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
/// <remarks>What candidates do is not there: their own branch's secretary reads the audit.</remarks>
internal static class SelectionActions
{
    public const string Decide = "selection.decide";
    public const string Dispute = "selection.dispute";
    public const string End = "selection.end";
    public const string Examiner = "selection.examiner";
    public const string Install = "selection.install";
    public const string Look = "selection.look";
    public const string Open = "selection.open";
    public const string Recommend = "selection.recommend";
    public const string Reopen = "selection.reopen";
    public const string Score = "selection.score";
    public const string CorrectScore = "selection.correct-score";
    public const string Undecide = "selection.undecide";
}
