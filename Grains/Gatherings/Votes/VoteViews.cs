using System.Text.Json.Serialization;

namespace Grains.Gatherings;

/// <summary>A meeting's votes as one person sees them.</summary>
/// <param name="TakesVotes">It is in session, or was entered later and is not signed yet.</param>
/// <param name="WhyNot">Why the reader can't vote in the open vote or, if none is open, in this meeting.</param>
/// <param name="Voted">The reader has voted in the open vote.</param>
/// <param name="Electable">Who may be written in; null if nobody may. A very long list is left empty, and voters type the name.</param>
/// <param name="Entered">The paper count, for scrutineers only.</param>
/// <param name="Excluding">The absent members whom the open vote would omit from the quorum. For voters only.</param>
/// <param name="Late">The meeting was held on paper and entered later.</param>
/// <param name="Gates">The quorum for each kind of vote.</param>
/// <param name="Chair">The reader runs the votes.</param>
[GenerateSerializer, Immutable, Alias("meeting-votes")]
public sealed record MeetingVotes(
    [property: Id(0)] VoteRecord[] Votes,
    [property: Id(1)] VotingCounts Counts,
    [property: Id(2)] bool TakesVotes,
    [property: Id(3)] bool Late,
    [property: Id(4)] VoteQuorum[] Gates,
    [property: Id(5)] bool Chair,
    [property: Id(6)] Refusal? WhyNot,
    [property: Id(7)] bool Voted,
    [property: Id(8)] Candidate[]? Electable,
    [property: Id(9)] EnteredCount? Entered,
    [property: Id(10)] AnnouncedVote[] Announced,
    [property: Id(11)] string[] Excluding
)
{
    /// <summary>The reader chairs it or is on its roster, and so has seen who the scrutineers were.</summary>
    [Id(12), JsonIgnore]
    public bool TakesPart { get; init; }
}

/// <summary>The fewest voters who must be present for a kind of vote.</summary>
[GenerateSerializer, Immutable, Alias("vote-gate")]
public sealed record VoteQuorum([property: Id(0)] VoteRule Rule, [property: Id(1)] int Present);

/// <summary>
/// A vote on the agenda about admitting a person or making them a full member. <paramref name="Subject"/> is its id,
/// and <paramref name="Sent"/> says whether the reader has voted in advance, by a written opinion.
/// </summary>
[GenerateSerializer, Immutable, Alias("announced-vote")]
public sealed record AnnouncedVote(
    [property: Id(0)] string Subject,
    [property: Id(1)] string Title,
    [property: Id(2)] bool Sent
);

/// <summary>What the chair needs to open and close votes.</summary>
/// <param name="Methods">The ways in which this meeting may vote.</param>
/// <param name="OnSite">The people who can be scrutineers.</param>
/// <param name="Hands">The most hands that can be entered for the open vote.</param>
/// <param name="Offers">The votes that are ready to be opened.</param>
[GenerateSerializer, Immutable, Alias("chair-desk")]
public sealed record ChairVoteView(
    [property: Id(0)] VoteOffer[] Offers,
    [property: Id(1)] VoteMethod[] Methods,
    [property: Id(2)] Candidate[] OnSite,
    [property: Id(3)] int Hands
);

/// <summary>Who voted how in a vote that was not secret.</summary>
[GenerateSerializer, Immutable, Alias("vote-names")]
public sealed record VoteNames(
    [property: Id(0)] string[] Ayes,
    [property: Id(1)] string[] Noes,
    [property: Id(2)] string[] Abstentions
);
