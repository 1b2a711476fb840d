using System.Text.Json.Serialization;
using Platform.Organisation;

namespace Grains.VirtualBranches;

/// <summary>Founds it; the founder is its secretary at once. Life groups have no texts to sign.</summary>
/// <param name="County">Id of the committee in charge; null: the central queue.</param>
/// <param name="Rules">Version of the rules signed with it; <paramref name="Pledge"/> of the secretary's pledge.</param>
/// <param name="Id">Chosen by the client.</param>
[GenerateSerializer, Immutable, Alias("found-virtual")]
public sealed record FoundVirtual(
    string? RequestId,
    [property: Id(0)] [Text(VirtualBranchLimits.NameCodePoints)] string? Name,
    [property: Id(1)] [Text(VirtualBranchLimits.TopicCodePoints)] string? Topic,
    [property: Id(2)] [Text(VirtualBranchLimits.AboutCodePoints, Lines = true)] string? About,
    [Optional] [property: Id(3)] string? County,
    [property: Id(4)] bool OpenJoining,
    [property: Id(5)] long Rules,
    [property: Id(6)] long Pledge,
    [property: Id(7)] string? Id
) : VirtualCommand(RequestId);

/// <summary>Asks to join, or joins where joining is open, and signs the rules.</summary>
[GenerateSerializer, Immutable, Alias("join-virtual")]
public sealed record JoinVirtual(string? RequestId, [property: Id(0)] long Rules) : VirtualCommand(RequestId);

[GenerateSerializer, Immutable, Alias("take-back-request")]
public sealed record TakeBackRequest(string? RequestId) : VirtualCommand(RequestId);

/// <summary>The secretary's answer: agreed makes a member at once.</summary>
[GenerateSerializer, Immutable, Alias("answer-request")]
public sealed record AnswerRequest(string? RequestId, [property: Id(0)] string? Member, [property: Id(1)] bool Agree)
    : VirtualCommand(RequestId);

/// <summary>Signs new versions; 0: not that one.</summary>
[GenerateSerializer, Immutable, Alias("sign-texts")]
public sealed record SignTexts(string? RequestId, [property: Id(0)] long Rules, [property: Id(1)] long Pledge)
    : VirtualCommand(RequestId);

[GenerateSerializer, Immutable, Alias("change-virtual")]
public sealed record ChangeVirtual(
    string? RequestId,
    [property: Id(0)] [Text(VirtualBranchLimits.NameCodePoints)] string? Name,
    [property: Id(1)] [Text(VirtualBranchLimits.TopicCodePoints)] string? Topic,
    [property: Id(2)] [Text(VirtualBranchLimits.AboutCodePoints, Lines = true)] string? About,
    [property: Id(3)] bool OpenJoining,
    [property: Id(4)] bool MemberSummons,
    [property: Id(5)] FieldValues? Was = null
) : VirtualCommand(RequestId), IEdit;

/// <summary>The secretary offers the post to a member; null takes the offer back.</summary>
[GenerateSerializer, Immutable, Alias("offer-post")]
public sealed record OfferPost(string? RequestId, [Optional] [property: Id(0)] string? Member)
    : VirtualCommand(RequestId);

/// <summary>The member to whom it was offered takes the post and signs the pledge.</summary>
[GenerateSerializer, Immutable, Alias("accept-post")]
public sealed record AcceptPost(string? RequestId, [property: Id(0)] long Pledge) : VirtualCommand(RequestId);

/// <summary>Stands in the running election and signs the pledge, so that who wins is secretary at once.</summary>
[GenerateSerializer, Immutable, Alias("stand-for-post")]
public sealed record StandForPost(string? RequestId, [property: Id(0)] long Pledge) : VirtualCommand(RequestId);

[GenerateSerializer, Immutable, Alias("cast-vote")]
public sealed record CastVote(string? RequestId, [property: Id(0)] string? Candidate) : VirtualCommand(RequestId);

/// <summary>Puts it under another county (null: the central queue): by its secretary, or by the officers in charge with a reason.</summary>
[GenerateSerializer, Immutable, Alias("move-county")]
public sealed record MoveCounty(
    string? RequestId,
    [Optional] [property: Id(0)] string? County,
    [property: Id(1)] [Text(200)] string? Reason
) : VirtualCommand(RequestId);

/// <summary>The officers in charge suspend it, let it go on, or dissolve it; each with a reason.</summary>
[GenerateSerializer, Immutable, Alias("supervise-virtual")]
public sealed record SuperviseVirtual(
    string? RequestId,
    [property: Id(0), JsonIgnore] VirtualState To,
    [property: Id(1)] [Text(200)] string? Reason
) : VirtualCommand(RequestId);
