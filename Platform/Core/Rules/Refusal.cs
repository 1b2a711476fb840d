using System.Text.Json.Serialization;

namespace Platform.Core;

/// <summary>
/// Why a command was refused: a stable rule id a client may branch on, and one plain sentence in each language
/// that it may show as it stands. Holds no personal datum, except <see cref="Stored"/> and the name that <see cref="After"/> adds.
/// </summary>
/// <param name="Status">Of the HTTP answer.</param>
[GenerateSerializer, Immutable, Alias("refusal")]
public sealed record Refusal(
    [property: Id(0)] string Rule,
    [property: Id(1)] string Zh,
    [property: Id(2)] string En,
    [property: Id(3)] int Status = 409
)
{
    /// <summary>Where an exception is the cause: the id that finds it in the log.</summary>
    [Id(4), JsonIgnore]
    public string? FaultId { get; init; }

    /// <summary>Of <see cref="CommonRefusals.EditClash"/>: what the fields that clash hold now.</summary>
    [Id(5), JsonIgnore]
    public FieldValues? Stored { get; init; }

    /// <summary>Nobody in Hub can decide, and the caller may record an <see cref="OutsideDecision"/>.</summary>
    [Id(6), JsonIgnore]
    public bool GoesOutside { get; init; }

    /// <summary>It is the same refusal whichever fault caused it.</summary>
    public bool Equals(Refusal? other) => (Rule, Zh, En, Status) == (other?.Rule, other?.Zh, other?.En, other?.Status);

    public override int GetHashCode() => HashCode.Combine(Rule, Zh, En, Status);

    /// <summary>For the second of two officers who did the same thing.</summary>
    public Refusal After(string? first) => first is null ? this : And($"先办理的是{first}。", $"{first} was first.");

    /// <summary>With one more sentence, about this very request.</summary>
    public Refusal And(string zh, string en) => this with { Zh = Zh + zh, En = $"{En} {en}" };
}
