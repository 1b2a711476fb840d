using System.Text.Json.Serialization;
using Platform.Organisation;

namespace Grains.VirtualBranches;

/// <summary>
/// Founds a virtual branch (id <c>v-…</c>) or a life group (an interest group, id <c>l-…</c>) outside the formal
/// organisation tree, with the founder as its secretary. A life group has no texts to sign.
/// </summary>
/// <param name="County">The id of the supervising committee, or null for the root organisation.</param>
/// <param name="Rules">The version of the rules that the founder signs.</param>
/// <param name="Pledge">The version of the secretary's pledge that the founder signs.</param>
/// <param name="Id">The new id, which the client chooses.</param>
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

/// <summary>Signs the rules and applies to join. If joining is open, the member joins at once.</summary>
[GenerateSerializer, Immutable, Alias("join-virtual")]
public sealed record JoinVirtual(string? RequestId, [property: Id(0)] long Rules) : VirtualCommand(RequestId);

/// <summary>Withdraws the actor's application to join.</summary>
[GenerateSerializer, Immutable, Alias("take-back-request")]
public sealed record TakeBackRequest(string? RequestId) : VirtualCommand(RequestId);

/// <summary>The secretary accepts or declines an application. An accepted applicant is a member at once.</summary>
[GenerateSerializer, Immutable, Alias("answer-request")]
public sealed record AnswerRequest(string? RequestId, [property: Id(0)] string? Member, [property: Id(1)] bool Agree)
    : VirtualCommand(RequestId);

/// <summary>Signs new versions of the rules and the pledge. A version of 0 skips that text.</summary>
[GenerateSerializer, Immutable, Alias("sign-texts")]
public sealed record SignTexts(string? RequestId, [property: Id(0)] long Rules, [property: Id(1)] long Pledge)
    : VirtualCommand(RequestId);

/// <summary>The secretary edits the settings.</summary>
/// <param name="MemberSummons">Whether ordinary members may summon gatherings.</param>
/// <param name="Was">The values that the editor saw, by which a conflicting edit is detected.</param>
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

/// <summary>The secretary offers the post to a member. Without a member, it withdraws the offer.</summary>
[GenerateSerializer, Immutable, Alias("offer-post")]
public sealed record OfferPost(string? RequestId, [Optional] [property: Id(0)] string? Member)
    : VirtualCommand(RequestId);

/// <summary>The member who was offered the secretary's post accepts it and signs the pledge.</summary>
[GenerateSerializer, Immutable, Alias("accept-post")]
public sealed record AcceptPost(string? RequestId, [property: Id(0)] long Pledge) : VirtualCommand(RequestId);

/// <summary>
/// Stands as a candidate in the running election. The candidate signs the pledge now, so that the winner takes office
/// at once.
/// </summary>
[GenerateSerializer, Immutable, Alias("stand-for-post")]
public sealed record StandForPost(string? RequestId, [property: Id(0)] long Pledge) : VirtualCommand(RequestId);

[GenerateSerializer, Immutable, Alias("cast-vote")]
public sealed record CastVote(string? RequestId, [property: Id(0)] string? Candidate) : VirtualCommand(RequestId);

/// <summary>
/// Moves the virtual branch to another supervising county committee, or with null to the root organisation. Its
/// secretary may do this, and so may the officers of the supervising committee if they give a reason.
/// </summary>
[GenerateSerializer, Immutable, Alias("move-county")]
public sealed record MoveCounty(
    string? RequestId,
    [Optional] [property: Id(0)] string? County,
    [property: Id(1)] [Text(200)] string? Reason
) : VirtualCommand(RequestId);

/// <summary>
/// The officers of the supervising committee suspend, resume or dissolve the virtual branch, and must give a reason.
/// The route chooses which.
/// </summary>
[GenerateSerializer, Immutable, Alias("supervise-virtual")]
public sealed record SuperviseVirtual(
    string? RequestId,
    [property: Id(0), JsonIgnore] VirtualState To,
    [property: Id(1)] [Text(200)] string? Reason
) : VirtualCommand(RequestId);
