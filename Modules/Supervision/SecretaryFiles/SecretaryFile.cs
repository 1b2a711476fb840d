using System.Text.Json.Serialization;

namespace Modules.Supervision;

/// <summary>The figures of a file that can be wrong. 学时 have their own way. The names are stored; never rename one.</summary>
internal enum FileFigure
{
    Terms,
    Gatherings,
    Duties,
    Visits,
    Audits,
    Ratings,
}

/// <summary>The parts of a debrief that are the secretary's words. The names are stored; never rename one.</summary>
internal enum DebriefPart
{
    Work,
    Problems,
    Plans,
}

/// <param name="CountsAs">Its kind, and those whose duties it does too.</param>
internal sealed record FileGathering(
    string Id,
    [property: JsonIgnore] string Node,
    string Topic,
    GatheringType Type,
    DateOnly Day,
    [property: JsonIgnore] GatheringType[] CountsAs
);

[method: ExplicitConstructor]
internal sealed record FileVisit(string Enterprise, DateOnly Day);

/// <summary>How the members rated the secretary in a 民主评议: the count of each grade, the best first.</summary>
internal sealed record FileRating(string NodeName, int Ballots, int[] Counts);

[method: ExplicitConstructor]
internal sealed record FileObjection(
    string Id,
    [property: JsonIgnore] string Member,
    [property: JsonIgnore] string Node,
    int Year,
    FileFigure Figure,
    string Text,
    DateTimeOffset At,
    DateTimeOffset DueAt,
    string? Answer,
    string? AnsweredBy
);

internal sealed record DebriefWords(DebriefPart Part, string Text);

/// <summary>One year of a person's file, as far as the reader may see it. Each fact is from a day on which the person held the post.</summary>
/// <param name="IsSecretary">In that year. An instructor's file has only goals and visits.</param>
/// <param name="GoalPosts">The terms for which a goal can be proposed now.</param>
/// <param name="Debrief">Absent before 1 December.</param>
internal sealed record SecretaryFile(
    string Member,
    string Name,
    int Year,
    int[] Years,
    DateTimeOffset AsOf,
    bool IsOwn,
    bool IsSecretary,
    FileTerm[] Terms,
    FileGathering[] Gatherings,
    Counted Duties,
    double Hours,
    int? HoursTarget,
    FileVisit[] Visits,
    BranchAudit[] Audits,
    FileRating[] Ratings,
    GoalView[] Goals,
    FileTerm[] GoalPosts,
    DebriefWords[]? Debrief,
    FileObjection[] Objections
);

/// <summary>Changes the words of one part. An empty text brings back the draft's.</summary>
internal sealed record WriteDebrief(
    string? RequestId,
    int Year,
    DebriefPart? Part,
    [Text(8_000, Lines = true)] string? Text
);

/// <summary>有误.</summary>
internal sealed record ObjectToFile(
    string? RequestId,
    int Year,
    FileFigure? Figure,
    [Text(500, Lines = true)] string? Text
);

/// <summary>Answers in writing. A figure that is wrong is put right at the fact behind it.</summary>
internal sealed record AnswerObjection(string? RequestId, [Text(500, Lines = true)] string? Text);

/// <summary>The audit trail's names for what is done here. They are stored: never rename one.</summary>
internal static class SecretaryFileActions
{
    public const string Answer = "secretary-file.answer";
    public const string Export = "secretary-file.export";
    public const string Goal = "secretary-file.goal";
    public const string Look = "secretary-file.look";
    public const string Object = "secretary-file.object";
}
