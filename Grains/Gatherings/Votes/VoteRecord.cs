using System.Text.Json.Serialization;

namespace Grains.Gatherings;

/// <summary>The kind of decision, which sets the quorum of a vote. The names are stored; never rename one.</summary>
public enum VoteRule
{
    Resolution,

    /// <summary>A committee's vote on posts and people (人事).</summary>
    Personnel,

    /// <summary>Admitting an applicant (接收), or making a probationary member a full one (转正).</summary>
    Admission,
    Election,
}

/// <summary>Paper and phone are the two ways to vote in secret. The names are stored; never rename one.</summary>
public enum VoteMethod
{
    Open,
    Paper,
    Phone,
}

/// <summary>The names are stored; never rename one.</summary>
public enum VoteState
{
    Open,
    Closed,
    Void,
}

/// <summary>The numbers are stored; never reorder them.</summary>
public enum Choice
{
    Aye,
    No,
    Abstain,
}

/// <summary>A person who stands in a vote, or can be named in it.</summary>
[GenerateSerializer, Immutable, Alias("vote-candidate")]
public sealed record Candidate([property: Id(0)] string Member, [property: Id(1)] string Name);

/// <summary>
/// A member who confirms the count of a vote on paper (监票人). Unlike a candidate, they hold no public post, so their
/// name is withheld (NameOf) from readers who may not see it, unless those were in the room (SaidInRoom). IdsOfNamed
/// withholds their id with it.
/// </summary>
[GenerateSerializer, Immutable, Alias("vote-scrutineer")]
public sealed record Scrutineer([property: Id(0)] string Member, [property: Id(1), NameOf("Member")] string Name);

/// <summary>Everything about a vote that the whole meeting may know. It has no counts until the vote is closed.</summary>
/// <param name="Id">Chosen by the chair's device, so that a retry opens the vote once.</param>
/// <param name="Topic">
/// Selects the <see cref="IVoteTopic"/>, which gives <paramref name="Subject"/> its meaning.
/// </param>
/// <param name="Present">Voters who were present at the opening or came before the close.</param>
/// <param name="Gate">The quorum: the fewest voters who had to be present.</param>
/// <param name="Needed">The fewest ayes that pass the motion or elect a candidate.</param>
/// <param name="Base">How many members are entitled to vote.</param>
[GenerateSerializer, Immutable, Alias("vote-record")]
public sealed record VoteRecord(
    [property: Id(0)] string Id,
    [property: Id(1)] string Topic,
    [property: Id(2)] string Subject,
    [property: Id(3)] string Title,
    [property: Id(4)] VoteRule Rule,
    [property: Id(5)] VoteMethod Method,
    [property: Id(6)] VoteState State,
    [property: Id(7)] int Base,
    [property: Id(8)] int Present,
    [property: Id(9)] int Gate,
    [property: Id(10)] int Needed
)
{
    /// <summary>The log entry that last changed it.</summary>
    [Id(11)]
    public long Version { get; init; }

    /// <summary>The number of the agenda item during which it was opened.</summary>
    [Id(12)]
    public int? Item { get; init; }

    /// <summary>In ballot order; empty for a motion.</summary>
    [Id(13)]
    public Candidate[] Candidates { get; init; } = [];

    [Id(14)]
    public int Seats { get; init; }

    [Id(15), SaidInRoom]
    public Scrutineer[] Scrutineers { get; init; } = [];

    /// <summary>The scrutineers who have confirmed the paper count; null until a count is entered.</summary>
    [Id(16), IdsOfNamed]
    public string[]? Confirmed { get; init; }

    [Id(17)]
    public VoteResult? Result { get; init; }

    [Id(18)]
    public string? VoidReason { get; init; }

    /// <summary>The text of the resolution (决议), if the topic writes one.</summary>
    [Id(19)]
    public string? Resolution { get; init; }

    /// <summary>The title without the names that a hall screen must not show.</summary>
    [Id(20)]
    public string HallTitle { get; init; } = "";

    /// <summary>By how many months a probation is to be extended.</summary>
    [Id(21)]
    public int Months { get; init; }

    /// <summary>What the chair said to introduce it, such as an applicant's conduct.</summary>
    [Id(22)]
    public string Note { get; init; } = "";

    [JsonIgnore]
    public bool Passed => Result is { Passed: true };
}

/// <summary>The computed result. A motion has ayes, noes and abstentions; an election has <see cref="Lines"/>.</summary>
/// <param name="Ballots">Valid ballots and hands, without written opinions.</param>
/// <param name="Ayes">Includes written opinions, as do the noes and abstentions.</param>
[GenerateSerializer, Immutable, Alias("vote-result")]
public sealed record VoteResult(
    [property: Id(0)] int Ballots,
    [property: Id(1)] int Ayes,
    [property: Id(2)] int Noes,
    [property: Id(3)] int Abstentions,
    [property: Id(4)] bool Passed
)
{
    /// <summary>The candidates in ballot order, then the people written in.</summary>
    [Id(5)]
    public VoteLine[] Lines { get; init; } = [];

    [Id(6)]
    public string[] Elected { get; init; } = [];

    /// <summary>The candidates who stand again for the seats left.</summary>
    [Id(7)]
    public string[] Tied { get; init; } = [];

    /// <summary>
    /// How many written opinions (书面意见, absent members' advance votes) were counted. Their choices are never shown
    /// separately.
    /// </summary>
    [Id(8)]
    public int Written { get; init; }

    /// <summary>How many members who are registered elsewhere (非在册) took part with a vote granted by policy.</summary>
    [Id(9)]
    public int Granted { get; init; }

    /// <summary>How many of the ballots were a show of hands.</summary>
    [Id(10)]
    public int Hands { get; init; }

    [Id(11)]
    public PaperSums? Paper { get; init; }

    /// <summary>
    /// How many written opinions were not counted. A few are left out of a vote on paper if they cannot change its
    /// outcome, because those who counted the papers could work them out from the totals.
    /// </summary>
    [Id(12)]
    public int Unopened { get; init; }
}

/// <summary>The votes for one person.</summary>
[GenerateSerializer, Immutable, Alias("vote-line")]
public sealed record VoteLine(
    [property: Id(0)] string Member,
    [property: Id(1)] string Name,
    [property: Id(2)] int Ayes,
    [property: Id(3)] int Noes,
    [property: Id(4)] int Abstentions,
    [property: Id(5)] bool WrittenIn
);

/// <summary>The numbers of paper ballots that were handed out, returned, valid and invalid.</summary>
[GenerateSerializer, Immutable, Alias("paper-sums")]
public sealed record PaperSums(
    [property: Id(0)] int Issued,
    [property: Id(1)] int Returned,
    [property: Id(2)] int Valid,
    [property: Id(3)] int Invalid
);

/// <summary>Live figures of a meeting that votes. They are never logged, because the time of a ballot would point to its voter.</summary>
/// <param name="OnSite">The voters marked as physically on site. Only they count as present in a vote on paper.</param>
/// <param name="Gate">The quorum for a resolution.</param>
/// <param name="Ballots">Received in the vote that is running now.</param>
/// <param name="Base">How many members are entitled to vote.</param>
[GenerateSerializer, Immutable, Alias("voting-counts")]
public sealed record VotingCounts(
    [property: Id(0)] int Base,
    [property: Id(1)] int Present,
    [property: Id(2)] int OnSite,
    [property: Id(3)] int Gate,
    [property: Id(4)] int Ballots
);
