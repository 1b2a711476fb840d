namespace Grains.Gatherings;

/// <summary>
/// What a member or officer asks of a room. The web node has authenticated <see cref="Actor"/> and read its standing;
/// the grain decides. A batch that is sent again is recognised by its <see cref="BatchId"/>. Only the activation
/// remembers that, so a command should also do no harm when it is decided twice.
/// </summary>
[GenerateSerializer, Immutable, Alias("room-command")]
public abstract record RoomCommand([property: Id(0)] Actor Actor)
{
    /// <summary>When in a gathering's life it may be given.</summary>
    internal virtual Phase During => Phase.Open;

    /// <summary>Hands it to its part of a meeting. The phase fits, and an order is an officer's.</summary>
    internal abstract RoomAnswer DecideIn(Room room, Draft draft);
}

/// <summary>Marks a command that only officers may give.</summary>
public interface IOrder;

/// <summary>Marks a ballot, which no reset account casts.</summary>
internal interface IBallot;

[Flags]
internal enum Phase
{
    Planned = 1,
    Open = 2,
    Over = 4,
}

/// <summary>
/// The answer to one command: a refusal, or done, with the sequence number where an entry came of it.
/// </summary>
/// <param name="Seq">Seq of the entry; for a retried post, of the entry that the first try made.</param>
/// <param name="Worth">Of a reflection: whether it earns a point.</param>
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

    /// <summary>Set where the command's client id was known.</summary>
    [Id(7)]
    public Repeat? Repeat { get; init; }

    /// <summary>For a <see cref="RoundMove"/>.</summary>
    [Id(8)]
    public RoundHand? Hand { get; init; }

    /// <summary>Whether another activation took over before any of the batch was done. The sender then sends it again.</summary>
    public static bool AreOvertaken(RoomAnswer[] answers) =>
        answers.Length > 0 && Array.TrueForAll(answers, static it => it.Refusal?.Rule == CommonRefusals.Overtaken.Rule);

    /// <summary>For an HTTP route, whose answer is then marked as any other repeat.</summary>
    public RoomAnswer Noted()
    {
        SentContent.Note(Repeat);
        return this;
    }
}

/// <summary>What a member who came in may do here.</summary>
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

    /// <summary>What the member has put under messages and questions, as far as the room remembers them.</summary>
    [Id(5)]
    public Reacted[] Reacted { get; init; } = [];

    /// <summary>Hidden messages for which the member has appealed.</summary>
    [Id(6)]
    public long[] Appealed { get; init; } = [];

    /// <summary>The member has accepted the posting rules that hold here, or there are none.</summary>
    [Id(7)]
    public bool Accepted { get; init; } = true;

    /// <summary>The last entry before the member came to a chat: that one and all before are not told.</summary>
    [Id(10)]
    public long From { get; init; }

    /// <summary>Why the member may not speak.</summary>
    [Id(9)]
    public string? WhyMuted { get; init; }

    /// <summary>现场: the member hears the hall's screen.</summary>
    [Id(11)]
    public bool OnSite { get; init; }

    /// <summary>The latest messages of a meeting that answer or mention the member.</summary>
    [Id(12)]
    public long[]? Called { get; init; }

    /// <summary>Those of <see cref="Appealed"/> that stay hidden.</summary>
    [Id(13)]
    public long[]? Denied { get; init; }
}

/// <summary>A reaction of the member who is told of it.</summary>
[GenerateSerializer, Immutable, Alias("reacted")]
public sealed record Reacted([property: Id(0)] long Seq, [property: Id(1)] string Emoji);
