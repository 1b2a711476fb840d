using System.Text.Json;
using Modules.Study;

namespace Modules.Supervision;

/// <summary>The names are stored; never rename one.</summary>
internal enum SelectionState
{
    Open,

    /// <summary>
    /// The appointment or candidacy waits: the person is not on the roster yet, or the post is not free.
    /// </summary>
    Chosen,
    Done,

    /// <summary>It ended without anybody.</summary>
    Closed,
}

/// <summary>The names are stored; never rename one.</summary>
internal enum SelectionResult
{
    Appointment,
    Candidacy,
}

/// <summary>The ability test, and the examiners. The names are stored; never rename one.</summary>
internal enum ScorePart
{
    Test,
    First,
    Second,
    Third,
}

/// <summary>Where a candidate stands. It follows from the facts, so a corrected score moves it.</summary>
internal enum CandidateStage
{
    Recommended,
    Test,
    Failed,
    Examination,
    ThirdExaminer,
    Decision,
    Declined,
    Agreed,
    Chosen,
    NotChosen,
    Withdrawn,
}

[method: ExplicitConstructor]
internal sealed record Selection(
    string Id,
    string Enterprise,
    string EnterpriseName,
    bool IsRunning,
    string Node,
    string NodeName,
    string Path,
    string Title,
    string Text,
    string Questions,
    int PassMark,
    DateTimeOffset At,
    DateTimeOffset ClosesAt,
    SelectionState State,
    long Version,
    string? FirstExaminer,
    string? SecondExaminer,
    string? ThirdExaminer,
    string? Chosen,
    SelectionResult? Result,
    int Years,
    string Answer,
    DateTimeOffset? EndedAt
)
{
    public QuizQuestion[] Test => Questions.Length == 0 ? [] : JsonSerializer.Deserialize<QuizQuestion[]>(Questions)!;

    public string? Examiner(ScorePart part) =>
        part switch
        {
            ScorePart.First => FirstExaminer,
            ScorePart.Second => SecondExaminer,
            ScorePart.Third => ThirdExaminer,
            _ => null,
        };

    /// <summary>Null where the member is no examiner.</summary>
    public ScorePart? PartOf(string member) =>
        Enum.GetValues<ScorePart>().Where(part => Examiner(part) == member).Cast<ScorePart?>().FirstOrDefault();

    public bool TakesApplications(DateTimeOffset now) => State == SelectionState.Open && IsRunning && now < ClosesAt;
}

[method: ExplicitConstructor]
internal sealed record GivenScore(
    string Application,
    ScorePart Part,
    int Score,
    string GivenBy,
    string? Dispute,
    DateTimeOffset? DueAt,
    int? Was,
    string? Answer,
    DateTimeOffset? AnsweredAt
)
{
    public bool IsDisputed => Dispute is not null && AnsweredAt is null;
}

[method: ExplicitConstructor]
internal sealed record Application(
    string Id,
    string Selection,
    string? Member,
    string Name,
    string Phone,
    string Statement,
    string? RecommendedBy,
    DateTimeOffset At,
    DateTimeOffset? AgreedAt,
    DateTimeOffset? WithdrawnAt,
    bool? EnterpriseYes,
    bool? CommitteeYes
)
{
    /// <summary>Two scores that are further apart need a third.</summary>
    private const int MaxApart = 20;

    public GivenScore[] Scores { get; init; } = [];

    /// <summary>Both examiners' scores, or with the third all three, are in.</summary>
    public bool IsExamined =>
        Find(ScorePart.First) is { } first
        && Find(ScorePart.Second) is { } second
        && (Math.Abs(first - second) <= MaxApart || Find(ScorePart.Third) is not null);

    public int? Find(ScorePart part) => Array.Find(Scores, it => it.Part == part)?.Score;

    public CandidateStage StageIn(Selection selection) =>
        WithdrawnAt is not null ? CandidateStage.Withdrawn
        : selection.Chosen == Id ? CandidateStage.Chosen
        : selection.State != SelectionState.Open ? CandidateStage.NotChosen
        : AgreedAt is null ? CandidateStage.Recommended
        : Find(ScorePart.Test) is not { } test ? CandidateStage.Test
        : test < selection.PassMark ? CandidateStage.Failed
        : Find(ScorePart.First) is null || Find(ScorePart.Second) is null ? CandidateStage.Examination
        : !IsExamined ? CandidateStage.ThirdExaminer
        : EnterpriseYes == false || CommitteeYes == false ? CandidateStage.Declined
        : EnterpriseYes == true && CommitteeYes == true ? CandidateStage.Agreed
        : CandidateStage.Decision;

    /// <summary>Whether this examiner's score is the one that is missing. Nobody gives two.</summary>
    public bool Awaits(Selection selection, string examiner) =>
        selection.PartOf(examiner) is { } part
        && Find(part) is null
        && !Scores.Any(it => it.Part != ScorePart.Test && it.GivenBy == examiner)
        && StageIn(selection) == (part == ScorePart.Third ? CandidateStage.ThirdExaminer : CandidateStage.Examination);

    /// <summary>
    /// Until both examiners' scores are in, only its giver sees one: anybody else could tell the other examiner. The third
    /// examiner gives theirs unseeing too.
    /// </summary>
    /// <param name="reader">Null for the candidate.</param>
    public IEnumerable<GivenScore> ScoresFor(Selection selection, string? reader)
    {
        var isBlind =
            Find(ScorePart.First) is null
            || Find(ScorePart.Second) is null
            || (reader is not null && Awaits(selection, reader));
        return Scores.Where(it =>
            it.Part == ScorePart.Test || it.GivenBy == reader || !isBlind || selection.State != SelectionState.Open
        );
    }
}
