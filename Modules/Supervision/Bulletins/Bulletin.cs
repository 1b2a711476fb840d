using System.Text.Json.Serialization;
using Modules.Study;

namespace Modules.Supervision;

/// <summary>Starts the draft of a period, such as 2026-Q4, or finds the one that is there.</summary>
internal sealed record DraftBulletin(string? RequestId, string? Period);

/// <summary>Saves the officer's words, and publishes the bulletin if <paramref name="Publish"/> says so.</summary>
/// <param name="PostedOn">补录: the day on which it was made public, before Hub had the organisation. It is stored on publishing.</param>
internal sealed record WriteBulletin(
    string? RequestId,
    long Version,
    [Text(100)] string? Title,
    string? Words,
    bool Publish,
    DateOnly? PostedOn = null
);

internal sealed record WithdrawBulletin(string? RequestId);

/// <summary>Whether one's name may stand in a bulletin. It can be changed at any time.</summary>
internal sealed record AgreeToName([property: JsonRequired] bool Agreed);

[method: ExplicitConstructor]
internal sealed record HeldKind(GatheringType Type, int Count);

/// <summary>What a bulletin says by itself.</summary>
/// <param name="Decisions">Those of the committee that it has published.</param>
/// <param name="Results">Titles of the confirmed results.</param>
internal sealed record BulletinFacts(
    DateTimeOffset AsOf,
    HeldKind[] Held,
    BulletinFigure[] Figures,
    string[] Decisions,
    string[] Results,
    int Admitted,
    int Came,
    int Left
);

/// <summary>A <see cref="Ratio"/> that can be read back.</summary>
internal sealed record BulletinFigure(string Definition, long Numerator, long Denominator, int? Tenths);

/// <param name="Agreed">Absent until the person has answered.</param>
[method: ExplicitConstructor]
internal sealed record BulletinName([property: JsonIgnore] string Member, string Name, bool? Agreed);

/// <summary>A bulletin's page. Its readers get no name without consent; who writes the draft sees the words as they are.</summary>
/// <param name="Names">Only for those who may write it.</param>
/// <param name="Mine">The reader's own name, if it stands there.</param>
internal sealed record BulletinView(
    string Id,
    string Node,
    string NodeName,
    string Period,
    string Title,
    string Words,
    BulletinFacts Facts,
    long Version,
    DateTimeOffset? PublishedAt,
    bool MayWrite,
    BulletinName[] Names,
    BulletinName? Mine
)
{
    /// <summary>补录: when it was made public without Hub.</summary>
    public DateTimeOffset? PostedAt { get; init; }

    /// <summary>Its period began before Hub had the organisation.</summary>
    public bool BeforeHub { get; init; }
}

internal sealed record BulletinList(BulletinLine[] Lines, bool More);

/// <summary>A bulletin in which the member's name stands.</summary>
[method: ExplicitConstructor]
internal sealed record Naming(string Id, string Title, string NodeName, bool? Agreed, DateTimeOffset At);

[method: ExplicitConstructor]
internal sealed record BulletinRow(
    string Id,
    string Node,
    string NodeName,
    string Path,
    string Period,
    string Title,
    string Words,
    string? Facts,
    long Version,
    DateTimeOffset? PublishedAt,
    DateTimeOffset? PostedAt,
    DateTimeOffset NodeCreatedAt
);

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
internal static class BulletinActions
{
    public const string Publish = "bulletin.publish";
    public const string Withdraw = "bulletin.withdraw";
}
