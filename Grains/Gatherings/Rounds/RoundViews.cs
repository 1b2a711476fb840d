using System.Text.Json.Serialization;

namespace Grains.Gatherings;

/// <summary>How an officer answered an opinion from a round. The names are stored; never rename one.</summary>
public enum ReplyKind
{
    /// <summary>Accepted (采纳). This is a promise with an owner and a date.</summary>
    Adopted,

    /// <summary>To be answered after study (研究后答复). This is a promise with a date.</summary>
    Later,

    /// <summary>Not accepted (不采纳), with a reason.</summary>
    Declined,

    /// <summary>The reply before was taken back.</summary>
    Withdrawn,
}

/// <summary>What became of a promise. The names are stored; never rename one.</summary>
public enum PromiseOutcome
{
    Done,
    Declined,

    /// <summary>It is rescheduled.</summary>
    Planned,
}

public enum PromiseLapse
{
    /// <summary>Its owner has left the organisation, whose officers answer for it until they name another.</summary>
    OwnerLeft,

    /// <summary>Its meeting is void, so nothing is owed unless the meeting is restored.</summary>
    MeetingVoided,
}

/// <param name="Version">Above 1, the reply has been changed.</param>
/// <param name="Due">As it was promised in this reply.</param>
/// <param name="Case">
/// The suggestion case that follows the promise. Only its owner and the officers who handle it can open it.
/// </param>
[GenerateSerializer, Immutable, Alias("opinion-reply")]
public sealed record OpinionReply(
    [property: Id(0)] int Version,
    [property: Id(1)] ReplyKind Kind,
    [property: Id(2)] string Text,
    [property: Id(3)] NamedPerson By,
    [property: Id(4)] DateTimeOffset At,
    [property: Id(5)] NamedPerson? Owner,
    [property: Id(6)] DateOnly? Due,
    [property: Id(7)] string? Case,
    [property: Id(8)] PromiseResult? Result
)
{
    /// <summary>Set if an open promise no longer stands as it was made.</summary>
    [Id(9)]
    public PromiseLapse? Lapse { get; init; }

    [JsonIgnore]
    public bool IsPromise => Kind is ReplyKind.Adopted or ReplyKind.Later;
}

/// <param name="Due">The new date of a rescheduled promise.</param>
[GenerateSerializer, Immutable, Alias("promise-result")]
public sealed record PromiseResult(
    [property: Id(0)] PromiseOutcome Outcome,
    [property: Id(1)] string Text,
    [property: Id(2)] DateTimeOffset At,
    [property: Id(3)] DateOnly? Due
);

/// <param name="Dispute">
/// The author's objection to the hiding. Only officers get the text; others get an empty string.
/// </param>
/// <param name="Upheld">Why it stays hidden after the dispute.</param>
[GenerateSerializer, Immutable, Alias("opinion-hiding")]
public sealed record OpinionHiding(
    [property: Id(0)] string Why,
    [property: Id(1)] string? Dispute,
    [property: Id(2)] string? Upheld
);

/// <summary>
/// An opinion from a round: members answer the chair's question or join (adopt) another's answer, and are then dealt
/// (shown) others' answers to judge: agree, disagree or skip. It has its counts, which are absent while the round runs
/// and where fewer than five have judged it.
/// </summary>
/// <param name="Text">Of a hidden one, only officers get the text and the counts.</param>
[GenerateSerializer, Immutable, Alias("opinion-view")]
public sealed record OpinionView([property: Id(0)] string Id, [property: Id(1)] string Text)
{
    /// <summary>Only if its author chose to sign it.</summary>
    [Id(2)]
    [SaidInRoom]
    public NamedPerson? Author { get; init; }

    /// <summary>
    /// The rank from 1, among opinions that are neither hidden nor merged. Equal ones share it. Absent if the round has
    /// no order.
    /// </summary>
    [Id(3)]
    public int? Place { get; init; }

    /// <summary>How many agreed, disagreed or joined it. Skips are not counted.</summary>
    [Id(4)]
    public int? Judged { get; init; }

    [Id(5)]
    public int? Agreed { get; init; }

    /// <summary>Fewer than 30, and under half of the participants, judged it. The share is then unreliable.</summary>
    [Id(6)]
    public bool IsFew { get; init; }

    /// <summary>How many joined it, or had their opinions merged into it.</summary>
    [Id(7)]
    public int AlsoSaid { get; init; }

    /// <summary>The opinions that were merged into it, in order of rank, each with its own counts.</summary>
    [Id(8)]
    public OpinionView[] Merged { get; init; } = [];

    /// <summary>It was added to the record.</summary>
    [Id(9)]
    public bool IsPicked { get; init; }

    [Id(10)]
    public OpinionHiding? Hidden { get; init; }

    [Id(11)]
    [SaidInRoom]
    public OpinionReply? Reply { get; init; }
}

/// <summary>A round with some of its opinions.</summary>
/// <param name="People">How many took part. Absent while it runs, and if a failure lost its judgments.</param>
/// <param name="LeastSeen">
/// Every opinion that is not hidden was dealt to at least this many members. Absent below five.
/// </param>
/// <param name="Total">The number of all its opinions.</param>
/// <param name="Divisive">The number of opinions on which the smaller side has at least 40%.</param>
[GenerateSerializer, Immutable, Alias("round-view")]
public sealed record RoundView(
    [property: Id(0)] int Number,
    [property: Id(1)] string Question,
    [property: Id(2)] RoundStage Stage,
    [property: Id(3)] int? People,
    [property: Id(4)] int Total,
    [property: Id(5)] int Hidden,
    [property: Id(6)] int Divisive,
    [property: Id(7)] int? LeastSeen,
    [property: Id(8)] OpinionView[] Opinions
)
{
    /// <summary>In a page of a list: the <c>after</c> of the next one.</summary>
    [Id(9)]
    public int? Next { get; init; }
}

/// <summary>The lists of a round. Leading has all opinions that are neither hidden nor merged, by rank.</summary>
public enum OpinionList
{
    Leading,
    Divisive,
    Hidden,
}

/// <param name="MergedInto">The opinion that it was merged into, if any.</param>
public sealed record FoundOpinion(OpinionView Opinion, OpinionView? MergedInto);

/// <summary>The ids and texts of the opinions that may say the same as this one, and rank below it.</summary>
/// <param name="Alike">The closest of them.</param>
/// <param name="Total">How many there are.</param>
public sealed record AlikeOpinions(string Opinion, OpinionText[] Alike, int Total);
