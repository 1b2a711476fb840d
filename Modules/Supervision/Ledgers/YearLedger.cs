using System.Text.Json.Serialization;
using Modules.Meetings;
using Modules.Registry;

namespace Modules.Supervision;

/// <summary>台账: one organisation's year, read from its facts. Nothing in it is entered for its sake.</summary>
/// <param name="ResultCounts">Of the organisation and those below it, in tree order.</param>
internal sealed record YearLedger(
    string Node,
    string Name,
    int Year,
    DateTimeOffset AsOf,
    LedgerGathering[] Gatherings,
    LedgerDuty[] Duties,
    LedgerGathering[] Lessons,
    LedgerDues[] Dues,
    LedgerStep[] Development,
    LedgerTransfer[] Transfers,
    LedgerAudit[] Audits,
    ResultLine[] Results,
    ResultCount[] ResultCounts
);

/// <param name="Host">The name of who held it.</param>
/// <param name="Present">Of this organisation's own people.</param>
/// <param name="EnteredLate">事后录入</param>
internal sealed record LedgerGathering(
    string Id,
    DateTimeOffset At,
    GatheringType Kind,
    string Topic,
    string Host,
    int Present,
    int Expected,
    bool Signed,
    bool Valid,
    bool EnteredLate,
    string[] Decisions
)
{
    /// <summary>The organisation or one of its groups held it.</summary>
    [JsonIgnore]
    public bool IsOwn { get; init; }

    /// <summary>The further kinds whose duties it does: 主题党日 of a 党员大会暨主题党日.</summary>
    [JsonIgnore]
    public GatheringType[] Also { get; init; } = [];

    /// <summary>Only if it is for the year before that of its date.</summary>
    public int? ForYear { get; init; }

    /// <summary>
    /// The kinds among which this year counts it. A 党员大会 with last year's 述职 stands in both ledgers, and is a 党员大会
    /// only in that of its date.
    /// </summary>
    [JsonIgnore]
    public GatheringType[] CountsAs { get; init; } = [];

    /// <summary>补录</summary>
    public BackfillNote? Backfill { get; init; }
}

/// <param name="Reason">Why it was missed.</param>
internal sealed record LedgerDuty(
    string Duty,
    string Zh,
    string En,
    string Period,
    DutyState State,
    int Have,
    int Needs,
    DateTimeOffset? At,
    MissedReason? Reason
);

/// <param name="Settled">Those who are not overdue, whether they have paid or not.</param>
/// <param name="Fen">Absent where the rules of dues keep the sum from this reader.</param>
internal sealed record LedgerDues(string Month, int Settled, int Members, long? Fen, bool Rounded)
{
    public int Paid { get; init; }
}

/// <param name="Name">Empty where it is withheld from the reader.</param>
[method: ExplicitConstructor]
internal sealed record LedgerStep(
    DateOnly Day,
    [property: JsonIgnore] string Member,
    [property: NameOf("Member")] string Name,
    DevelopmentStep Step
);

/// <param name="Name">Empty where it is withheld from the reader.</param>
[method: ExplicitConstructor]
internal sealed record LedgerTransfer(
    DateTimeOffset At,
    [property: JsonIgnore] string Member,
    [property: NameOf("Member")] string Name,
    bool Came,
    string From,
    string To
);

[method: ExplicitConstructor]
internal sealed record LedgerAudit(DateOnly Day, string Auditor, string Summary, int Major, int Minor, int Closed);

[method: ExplicitConstructor]
internal sealed record ResultCount(string Node, string Name, int Count);

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
internal static class LedgerActions
{
    public const string Export = "ledger.export";
    public const string Look = "ledger.look";
}
