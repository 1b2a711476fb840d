namespace Grains.Gatherings;

/// <summary>
/// An immutable snapshot of what a room's log results in. It depends on the entries alone, so the grain and every web
/// node reach the same state, and a snapshot plus the later entries equals a fresh snapshot. It has no roster and no
/// connections.
/// </summary>
/// <param name="Head">The sequence number of the last entry that it includes.</param>
[GenerateSerializer, Immutable, Alias("room-state")]
public sealed record RoomState(
    [property: Id(0)] long Head,
    [property: Id(1)] GatheringState State,
    [property: Id(2)] DateTimeOffset ClosesAt,
    [property: Id(3)] int SlowSeconds,
    [property: Id(4)] MutedMember[] Muted,
    [property: Id(5)] Entry[] Decisions,
    [property: Id(6)] RoomMessage[] Messages
)
{
    /// <summary>The polls that were opened, in order: at most <see cref="RoomLimits.MaxPolls"/>.</summary>
    [Id(7)]
    public PollState[] Polls { get; init; } = [];

    /// <summary>Who has the floor and who waits for it.</summary>
    [Id(8)]
    public FloorState Floor { get; init; } = FloorState.Empty;

    /// <summary>All questions, in the order in which they were asked.</summary>
    [Id(9)]
    public QuestionState[] Questions { get; init; } = [];

    /// <summary>The posting rules that apply here, or null if there are none.</summary>
    [Id(10)]
    public PostingRules? Rules { get; init; }

    /// <summary>A chat's notices (公告): messages that stay pinned until a date.</summary>
    [Id(11)]
    public RoomMessage[] Notices { get; init; } = [];

    [Id(12)]
    public Proceedings Proceedings { get; init; } = Proceedings.None;

    /// <summary>Returns the state of a room before its first entry.</summary>
    public static RoomState Before(GatheringTerms terms) =>
        new(0, terms.State, terms.ClosesAt, terms.SlowSeconds, [], [], []) { Proceedings = terms.Proceedings };

    /// <summary>
    /// Returns the state after these entries. Entries at or before the head are ignored, so applying them twice changes
    /// nothing.
    /// </summary>
    /// <exception cref="InvalidOperationException">An entry is missing: the caller must read the gap first.</exception>
    public RoomState Apply(IReadOnlyList<Entry> entries)
    {
        var fold = new LogProjection(this);
        foreach (var entry in entries)
        {
            fold.Apply(entry);
        }

        return fold.ToState();
    }
}

/// <summary>A member who may not post now.</summary>
[GenerateSerializer, Immutable, Alias("muted-member")]
public sealed record MutedMember([property: Id(0)] string Member, [property: Id(1)] string Name)
{
    /// <summary>The reason, which other members are not sent.</summary>
    [Id(2)]
    public string? Why { get; init; }
}

/// <summary>A message in its current state, after the edits, reactions and moderation of later entries.</summary>
[GenerateSerializer, Immutable, Alias("room-message")]
public sealed record RoomMessage(
    [property: Id(0)] Entry Entry,
    [property: Id(1)] bool Hidden,
    [property: Id(2)] ReactionCount[] Reactions,
    [property: Id(3)] int Replies
)
{
    /// <summary>Why it was hidden.</summary>
    [Id(4)]
    public string? Why { get; init; }
}
