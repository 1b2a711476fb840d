namespace Modules.Supervision;

/// <summary>A post as everybody may read it.</summary>
/// <param name="OnPaper">The ability test is not taken in the hub.</param>
internal sealed record SelectionPost(
    string Id,
    string Title,
    string Text,
    string Enterprise,
    string Organisation,
    DateTimeOffset At,
    DateTimeOffset ClosesAt,
    int PassMark,
    bool OnPaper,
    SelectionState State,
    bool TakesApplications
);

/// <param name="Was">The score that was disputed.</param>
internal sealed record ScoreDispute(string Text, DateTimeOffset DueAt, int Was, string? Answer);

/// <param name="MayAnswer">It is disputed, and the reader is an officer who did not enter it.</param>
internal sealed record SelectionScore(ScorePart Part, int Score, ScoreDispute? Dispute, bool MayAnswer);

/// <summary>A question of the ability test, without its key.</summary>
/// <param name="Multiple">True for a 多选题.</param>
internal sealed record AbilityQuestion(string Text, string[] Options, bool? Multiple);

/// <summary>An application as the candidate reads it.</summary>
/// <param name="Questions">While the test is to be taken.</param>
/// <param name="Answer">The committee's words to those who were not chosen.</param>
/// <param name="DeletedAt">From when on the application is deleted.</param>
internal sealed record OwnApplication(
    string Id,
    SelectionPost Post,
    string Name,
    [property: PrivateText(OnlyAfterReset = true)] string Statement,
    string? RecommendedBy,
    CandidateStage Stage,
    SelectionScore[] Scores,
    AbilityQuestion[] Questions,
    SelectionResult? Result,
    string? Answer,
    DateTimeOffset? DeletedAt
)
{
    /// <summary>What was corrected or taken back.</summary>
    public Amendment[] Amendments { get; init; } = [];
}

/// <summary>An application as the committee or an examiner reads it.</summary>
/// <param name="Phone">For the committee only, like the two decisions.</param>
/// <param name="Awaits">The reader is an examiner whose score is missing.</param>
internal sealed record CandidateLine(
    string Id,
    string Name,
    bool HasAccount,
    string? Phone,
    string Statement,
    string? RecommendedBy,
    CandidateStage Stage,
    SelectionScore[] Scores,
    bool Awaits,
    bool? EnterpriseYes,
    bool? CommitteeYes
)
{
    /// <summary>What was corrected or taken back.</summary>
    public Amendment[] Amendments { get; init; } = [];
}

/// <param name="Name">Absent while nobody is named.</param>
internal sealed record ExaminerLine(ScorePart Part, string? Name);

/// <summary>A selection for those who work on it.</summary>
/// <param name="Runs">The reader is of the committee; otherwise an examiner.</param>
/// <param name="HasContact">The enterprise has somebody who can say yes.</param>
internal sealed record SelectionDesk(
    SelectionPost Post,
    string Enterprise,
    string Node,
    bool Runs,
    bool HasContact,
    ExaminerLine[] Examiners,
    CandidateLine[] Candidates,
    SelectionResult? Result
)
{
    public Amendment[]? Amendments { get; init; }

    /// <summary>The ways back that are open to the reader.</summary>
    public AmendmentKind[]? MayAmend { get; init; }
}

/// <summary>What an employer learns of a candidate who has agreed to it: the name, and nothing that the hub knows or has measured.</summary>
/// <param name="Yes">The enterprise's own decision.</param>
internal sealed record Shortlisted(string Application, string Name, string Post, bool? Yes);

/// <summary>A member's part in selections.</summary>
internal sealed record OwnSelections(OwnApplication[] Applications, SelectionPost[] Examining);
