namespace Grains.Gatherings;

/// <summary>A room's answer to one command: a refusal, or success with whatever that kind of command returns.</summary>
/// <param name="Seq">
/// The sequence number of the log entry that the command added, if any. A retried post gets that of its first attempt.
/// </param>
/// <param name="Worth">For a reflection (心得) on a study item: whether it earns a point.</param>
/// <param name="At">When the room decided the command.</param>
/// <param name="ClientId">The id that the sender gave the command, by which a retry is recognised.</param>
[GenerateSerializer, Immutable, Alias("room-answer")]
public sealed record RoomAnswer(
    [property: Id(0)] Refusal? Refusal,
    [property: Id(1)] long Seq = 0,
    [property: Id(2)] DateTimeOffset At = default,
    [property: Id(3)] string? ClientId = null,
    [property: Id(4)] EntranceView? Entrance = null,
    [property: Id(5)] Worth? Worth = null
)
{
    /// <summary>For <see cref="FindGroup"/>: the id of the group's room.</summary>
    [Id(6)]
    public string? Group { get; init; }

    /// <summary>Null unless the command is a retry. It then says whether the content was the same.</summary>
    [Id(7)]
    public Repeat? Repeat { get; init; }

    /// <summary>For a <see cref="RoundMove"/>: the actor's own view of the round of opinions.</summary>
    [Id(8)]
    public RoundHand? Hand { get; init; }

    /// <summary>Whether another activation took over before any command was done. The sender retries.</summary>
    public static bool AreOvertaken(RoomAnswer[] answers) =>
        answers.Length > 0 && Array.TrueForAll(answers, static it => it.Refusal?.Rule == CommonRefusals.Overtaken.Rule);

    /// <summary>
    /// The web node calls this to copy <see cref="Repeat"/> into the current HTTP request's ambient
    /// <see cref="SentContent"/>, which tracks whether an idempotency key was reused with other content.
    /// </summary>
    public RoomAnswer RecordRepeat()
    {
        SentContent.Note(Repeat);
        return this;
    }
}

/// <summary>What a member learns on entering a room: what they may do there, and what they have already done.</summary>
/// <param name="Expected">The member is required to attend.</param>
/// <param name="Since">When they first entered the meeting. In a chat or group, the time of this entry.</param>
[GenerateSerializer, Immutable, Alias("entrance-view")]
public sealed record EntranceView(
    [property: Id(0)] bool Officer,
    [property: Id(1)] bool MaySpeak,
    [property: Id(2)] bool Expected,
    [property: Id(3)] DateTimeOffset Since
)
{
    /// <summary>How the member has voted.</summary>
    [Id(8)]
    public OwnVote[] Voted { get; init; } = [];

    /// <summary>The member's reactions to messages and questions, as far as the room remembers them.</summary>
    [Id(5)]
    public Reacted[] Reacted { get; init; } = [];

    /// <summary>The sequence numbers of the hidden messages for which the member has appealed.</summary>
    [Id(6)]
    public long[] Appealed { get; init; } = [];

    /// <summary>Whether the member has accepted the room's posting rules. It is true if there are none.</summary>
    [Id(7)]
    public bool Accepted { get; init; } = true;

    /// <summary>The last entry before the member joined a chat. They get only the entries after it.</summary>
    [Id(10)]
    public long From { get; init; }

    /// <summary>Why the member may not speak.</summary>
    [Id(9)]
    public string? WhyMuted { get; init; }

    /// <summary>Whether the member is on site (现场), and so hears the sound from the hall's screen.</summary>
    [Id(11)]
    public bool OnSite { get; init; }

    /// <summary>The sequence numbers of the latest messages that reply to the member or mention them.</summary>
    [Id(12)]
    public long[]? Called { get; init; }

    /// <summary>Those of <see cref="Appealed"/> that stay hidden.</summary>
    [Id(13)]
    public long[]? Denied { get; init; }
}

/// <summary>One of the member's own reactions: an emoji under the entry with this sequence number.</summary>
[GenerateSerializer, Immutable, Alias("reacted")]
public sealed record Reacted([property: Id(0)] long Seq, [property: Id(1)] string Emoji);
