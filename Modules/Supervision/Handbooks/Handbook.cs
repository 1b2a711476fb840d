using Modules.Dues;
using Modules.Elections;
using Modules.Meetings;
using Modules.Study;

namespace Modules.Supervision;

/// <summary>支部工作手册, as one person may read it. A name that is withheld from them is empty.</summary>
/// <param name="RosterDay">The day of <paramref name="Roster"/>.</param>
/// <param name="Ledgers">One for each year of the span, with only the lines that fall into it.</param>
internal sealed record Handbook(
    NodeRow Branch,
    HandbookSpan Span,
    DateTimeOffset AsOf,
    DateOnly RosterDay,
    HandbookPerson[] Roster,
    HandbookPost[] Posts,
    HandbookChange[] Changes,
    YearLedger[] Ledgers,
    HandbookMeeting[] Meetings
)
{
    public Dictionary<string, NamesakeHint> Namesakes { get; init; } = [];

    /// <summary>By member.</summary>
    public Dictionary<string, MarkCounts> Attendance { get; init; } = [];

    /// <summary>Null where the part is switched off, and empty where the reader is shown no names.</summary>
    public (int Year, Dictionary<string, YearHours> People)[]? Hours { get; init; }

    /// <summary>Null where the part is switched off.</summary>
    public EvaluationView[]? Evaluations { get; init; }

    /// <summary>There are released grades that the reader may not see.</summary>
    public bool LacksGrades =>
        Ledgers.Any(year =>
            year.Duties.Any(static it => it is { Duty: DutyIds.Evaluation, State: DutyState.Done })
            && Evaluations?.Any(it => it.Evaluation.Year == year.Year && it.Lines.Length > 0) == false
        );

    /// <summary>Nobody has confirmed that the reader's account is in its owner's hands, so private parts are closed to it.</summary>
    public bool IsReaderUnconfirmed { get; init; }

    public bool HasDues { get; init; }

    /// <summary>By member. Null where the reader may not see who has paid.</summary>
    public Dictionary<string, PaidUntilLine>? PaidUntil { get; init; }

    public string? Secretary { get; init; }

    /// <summary>One for each year that lies wholly in the span.</summary>
    public YearChapters[] Years { get; init; } = [];

    /// <summary>The day on which Hub got the branch, if the span began before it.</summary>
    public DateOnly? SeenFrom { get; init; }

    /// <summary>The years whose people are only inferred from a later roster.</summary>
    public int[] InferredYears { get; init; } = [];

    /// <summary>Printed records that disagree with themselves, or with the people of their day.</summary>
    public int Doubtful { get; init; }

    /// <summary>By member, for those whose files the reader keeps.</summary>
    public Dictionary<string, KeptValue[]> KeptColumns { get; init; } = [];

    /// <summary>The roster, and then those who left in the span.</summary>
    public IEnumerable<(string Member, string Name)> Everybody =>
        Roster
            .Select(static it => (it.Member, it.Name))
            .Concat(Changes.Select(static it => (it.Member, it.Name)))
            .Concat(Ledgers.SelectMany(static it => it.Transfers).Select(static it => (it.Member, it.Name)))
            .Where(static it => it.Member.Length > 0)
            .DistinctBy(static it => it.Member);

    public IEnumerable<MediaRow?> Pictures =>
        Meetings.SelectMany(static it => it.Photos).Select(static it => it.Picture);

    public string Title => TitleOf(Span);

    public static string TitleOf(HandbookSpan span) =>
        span.IsYear ? $"{span.From.Year}年度" : $"{span.From:O}至{span.To:O}";
}

/// <summary>A meeting of the span. Those that another organisation held, and those that are not signed, are only listed.</summary>
/// <param name="Entrance">Absent where the reader may not open it.</param>
internal sealed record HandbookMeeting(LedgerGathering Line, Entrance? Entrance)
{
    public bool IsOwn => Line.IsOwn;

    public bool IsPrinted => IsOwn && Line.Signed && Entrance is not null;

    public PrintedRecord? Record { get; init; }

    public IReadOnlyList<DrawnPhoto> Photos { get; init; } = [];
}

internal sealed record MarkCounts(int Expected, int Present, int Excused, int CaughtUp, int Disputed)
{
    public int Absent => Expected - Present - Excused;
}
