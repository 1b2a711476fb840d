using System.Text.Json.Serialization;

namespace Grains.Gatherings;

/// <summary>
/// A kind of business that a meeting can vote on, such as an admission or an election. Modules implement it: the topic
/// words the motion and applies the consequences, while the gathering's grain runs the vote.
/// </summary>
public interface IVoteTopic
{
    bool Handles(string topic);

    /// <summary>Called when the chair opens a vote, before the quorum is checked.</summary>
    Task<Proposal> Propose(Meeting meeting, VoteRequest request);

    /// <summary>
    /// Called with the counted vote. Its changes are committed with the result; a refusal leaves the vote open.
    /// </summary>
    Task<Conclusion> Conclude(Meeting meeting, VoteRecord vote) => Task.FromResult(new Conclusion(new Changes()));

    /// <summary>What the chair's panel offers to put to this meeting.</summary>
    Task<IEnumerable<VoteOffer>> Offers(Meeting meeting) => Task.FromResult<IEnumerable<VoteOffer>>([]);
}

/// <summary>A meeting as a topic sees it.</summary>
/// <param name="Day">The day on which it is or was held.</param>
/// <param name="Late">It was held on paper and entered later (事后录入).</param>
/// <param name="Votes">Its votes so far, oldest first.</param>
public sealed record Meeting(
    GatheringInfo Info,
    DateTimeOffset Now,
    DateOnly Day,
    bool Late,
    MeetingPolicy Policy,
    IReadOnlyList<RosterLine> Roster,
    IReadOnlyList<VoteRecord> Votes
)
{
    /// <summary>The absent members, such as the bedridden, whom the open vote would leave out of the quorum.</summary>
    public string[] Excluding { get; init; } = [];
}

/// <summary>The chair's request to open a vote.</summary>
/// <param name="Scrutineers">For a vote on paper, unless the topic names them.</param>
/// <param name="Subject">The id of what is voted on, such as a person or an election. The topic defines it.</param>
/// <param name="Months">For extending a probation: by how many months.</param>
[GenerateSerializer, Immutable, Alias("vote-request")]
public sealed record VoteRequest(
    [property: Id(0)] string Id,
    [property: Id(1)] string Topic,
    [property: Id(2), JsonRequired] VoteMethod Method,
    [property: Id(3)] string Subject = "",
    [property: Id(4)] [Text(200)] string Title = "",
    [property: Id(5)] string[]? Scrutineers = null,
    [property: Id(6)] [Text(500, Lines = true)] string Note = "",
    [property: Id(7)] int Months = 0
);

/// <summary>A vote that is ready to be opened.</summary>
[GenerateSerializer, Immutable, Alias("vote-offer")]
public sealed record VoteOffer(
    [property: Id(0)] string Topic,
    [property: Id(1)] string Subject,
    [property: Id(2)] string Title,
    [property: Id(3)] bool Secret
);

/// <summary>How many ayes are needed. The names are stored; never rename one.</summary>
public enum Majority
{
    /// <summary>
    /// Over half of all members entitled to vote. In an election, policy can replace this with <see cref="Present"/>.
    /// </summary>
    Base,

    /// <summary>Over half of those present.</summary>
    Present,

    /// <summary>At least half of those present.</summary>
    HalfOfPresent,

    /// <summary>The most votes win.</summary>
    None,
}

/// <summary>What is put to the vote.</summary>
public sealed record Motion(string Title, VoteRule Rule)
{
    /// <summary>Replaces a title that names someone the hall screen must not show.</summary>
    public string? HallTitle { get; init; }

    /// <summary>It cannot be voted on openly.</summary>
    public bool Secret { get; init; }

    public Majority Majority { get; init; }

    /// <summary>In ballot order.</summary>
    public Candidate[] Candidates { get; init; } = [];

    public int Seats { get; init; }

    /// <summary>
    /// For each vote against a candidate, a voter may write in another voter who is not <see cref="Barred"/>.
    /// </summary>
    public bool WriteIns { get; init; }

    public string[] Barred { get; init; } = [];

    /// <summary>
    /// Limits the base (those entitled to vote) to these members, such as a committee that has just been elected.
    /// </summary>
    public string[]? Voters { get; init; }

    /// <summary>The scrutineers that the meeting chose. Without them, the chair names two.</summary>
    public string[] Scrutineers { get; init; } = [];

    /// <summary>The members who leave the base if it passes.</summary>
    public string[] Excludes { get; init; } = [];

    /// <summary>For extending a probation: by how many months.</summary>
    public int Months { get; init; }
}

/// <summary>A motion, or why there is none.</summary>
public readonly record struct Proposal(Motion? Motion, Refusal? Refusal)
{
    public static implicit operator Proposal(Motion motion) => new(motion, null);

    public static implicit operator Proposal(Refusal refusal) => new(null, refusal);
}

/// <summary>What follows from a result.</summary>
public sealed record Conclusion(Changes Changes)
{
    public string[] Elected { get; init; } = [];

    public string[] Tied { get; init; } = [];

    /// <summary>The text of the resolution (决议).</summary>
    public string? Resolution { get; init; }
}
