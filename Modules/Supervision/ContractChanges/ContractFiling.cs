using System.Text.Json.Serialization;

namespace Modules.Supervision;

/// <summary>变更, 解除 and 终止. The names are stored; never rename one.</summary>
internal enum ContractKind
{
    Change,
    Dismissal,
    Expiry,
}

/// <summary>The names are stored; never rename one.</summary>
internal enum ContractState
{
    Open,
    Acknowledged,
    Objected,
}

/// <summary>What is to happen to a contract, and on which day.</summary>
internal sealed record ContractChange(
    ContractKind? Kind,
    DateOnly? EffectiveOn,
    [Text(500, Lines = true)] string? Text
);

/// <summary>A secretary files a change of their own contract.</summary>
internal sealed record FileOwnContract(string? RequestId, ContractChange? Change);

/// <param name="Name">The employee. Without it, the secretary of the organisation that covers the enterprise.</param>
internal sealed record FileContract(
    string? RequestId,
    string? Link,
    [Optional, Text(40)] string? Name,
    ContractChange? Change
) : ByLink(Link);

/// <param name="Text">Required for an objection.</param>
internal sealed record AnswerContract(
    string? RequestId,
    [property: JsonRequired] bool Objects,
    [Optional, Text(500, Lines = true)] string? Text
);

/// <summary>A filing as its sender reads it. It says nothing that the hub knows about a person.</summary>
/// <param name="Named">The name that the contact typed.</param>
/// <param name="Late">It was filed on or after the day on which the change takes effect.</param>
internal sealed record ContractFiling(
    string Id,
    string Named,
    ContractKind Kind,
    DateOnly EffectiveOn,
    string Text,
    DateTimeOffset At,
    bool Late,
    DateTimeOffset DueAt,
    ContractState State,
    string Answer,
    DateTimeOffset? AnsweredAt
);

/// <summary>A filing as the secretary and the level above read it.</summary>
/// <param name="Secretary">Absent where the enterprise named somebody who is not its secretary.</param>
/// <param name="Enterprise">Absent, like <paramref name="Contact"/>, where the secretary filed.</param>
internal sealed record ContractLine(
    ContractFiling Filing,
    [property: JsonIgnore] string? Member,
    string? Secretary,
    string NodeName,
    string? Enterprise,
    string? Contact,
    string? AnsweredBy,
    bool IsOwn,
    bool MayAnswer
)
{
    /// <summary>What was corrected or taken back.</summary>
    public Amendment[] Amendments { get; init; } = [];

    /// <summary>It is answered, and the reader could have answered it.</summary>
    public bool MayReopen { get; init; }
}

[method: ExplicitConstructor]
internal sealed record ContractRow(
    string Id,
    string Named,
    ContractKind Kind,
    DateOnly EffectiveOn,
    string Text,
    DateTimeOffset At,
    bool Late,
    DateTimeOffset DueAt,
    ContractState State,
    string Answer,
    DateTimeOffset? AnsweredAt,
    string? Member,
    string? Secretary,
    string Node,
    string NodeName,
    string Path,
    string? Enterprise,
    string? Contact,
    string? AnsweredBy
)
{
    public ContractFiling Filing => new(Id, Named, Kind, EffectiveOn, Text, At, Late, DueAt, State, Answer, AnsweredAt);
}

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
internal static class ContractActions
{
    public const string Acknowledge = "contract.acknowledge";
    public const string File = "contract.file";
    public const string Look = "contract.look";
    public const string Objection = "contract.object";
    public const string OtherCause = "contract.other-cause";
    public const string Reopen = "contract.reopen";
}
