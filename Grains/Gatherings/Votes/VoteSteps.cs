namespace Grains.Gatherings;

/// <summary>
/// One voter's ballot, sent to the gathering's grain. Ballots are committed in batches like messages, but never logged
/// or audited.
/// </summary>
/// <param name="Choices">A single choice for a motion; otherwise one for each candidate, in ballot order.</param>
/// <param name="WriteIns">The people written in, each by member id or by a name that is unambiguous.</param>
[GenerateSerializer, Immutable, Alias("cast-ballot")]
public sealed record CastBallot(
    Actor Actor,
    [property: Id(0)] string Vote,
    [property: Id(1)] string ClientId,
    [property: Id(2)] Choice[] Choices,
    [property: Id(3)] string[] WriteIns
) : RoomCommand(Actor), IBallot
{
    // A retry gets the same answer after the meeting has ended.
    internal override Phase AllowedPhases => Phase.Open | Phase.Over;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work)
    {
        var repeat = room.Votes.Find(Vote)?.RepeatOf(this);
        return new(new Voting(room, work).Cast(this), At: work.At, ClientId: ClientId) { Repeat = repeat };
    }

    /// <summary>Leaves out the voter and the choices, so that no log can show them.</summary>
    public override string ToString() => $"{nameof(CastBallot)} {Vote}";
}

/// <summary>
/// A step in running a vote. Unlike a <see cref="RoomCommand"/>, it may read the database. Sent twice, it happens once.
/// </summary>
[GenerateSerializer, Immutable, Alias("vote-order")]
public abstract record VoteStep;

[GenerateSerializer, Immutable, Alias("open-vote")]
public sealed record OpenVote([property: Id(0)] VoteRequest Request) : VoteStep;

/// <summary>
/// Closes a vote and counts it. <paramref name="Hands"/> is the count of raised hands. It comes with the close, so that
/// nobody can raise a hand and then vote on a phone.
/// </summary>
[GenerateSerializer, Immutable, Alias("close-vote")]
public sealed record CloseVote([property: Id(0)] string Vote, [property: Id(1)] Marks? Hands = null) : VoteStep;

[GenerateSerializer, Immutable, Alias("void-vote")]
public sealed record VoidVote([property: Id(0)] string Vote, [property: Id(1)] string? Reason) : VoteStep;

[GenerateSerializer, Immutable, Alias("enter-count")]
public sealed record EnterCount([property: Id(0)] string Vote, [property: Id(1)] PaperCount Count) : VoteStep;

/// <summary>A scrutineer confirms the <see cref="EnteredCount"/> of this version.</summary>
[GenerateSerializer, Immutable, Alias("confirm-count")]
public sealed record ConfirmCount([property: Id(0)] string Vote, [property: Id(1)] long Version) : VoteStep;

/// <summary>
/// Puts a vote on a person's admission or conversion to full membership on a planned meeting's agenda, or takes it off.
/// <paramref name="Subject"/> identifies the vote, as in its <see cref="VoteOffer"/>.
/// </summary>
[GenerateSerializer, Immutable, Alias("announce-vote")]
public sealed record AnnounceVote([property: Id(0)] string Subject, [property: Id(1)] bool On) : VoteStep;

/// <summary>
/// The written opinion (书面意见) of a member who will be absent from the vote. A later one replaces an earlier one.
/// </summary>
[GenerateSerializer, Immutable, Alias("send-opinion")]
public sealed record SendOpinion([property: Id(0)] string Subject, [property: Id(1)] Choice Choice) : VoteStep
{
    /// <summary>Leaves out the choice, so that no log can show it.</summary>
    public override string ToString() => nameof(SendOpinion);
}

/// <summary>The result of a step: success, or a refusal with the form field that it is about.</summary>
[GenerateSerializer, Immutable, Alias("vote-answer")]
public sealed record VoteAnswer([property: Id(0)] Refusal? Refusal, [property: Id(1)] string? Field = null)
{
    public static readonly VoteAnswer Done = new(Refusal: null);

    public static implicit operator VoteAnswer(Refusal refusal) => new(refusal, null);
}
