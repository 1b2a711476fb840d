namespace Grains.Gatherings;

/// <summary>The state of a gathering (the hall) while it is split into breakout groups.</summary>
/// <param name="Round">The sequence number of the log entry that split it, which identifies the split.</param>
/// <param name="EndsAt">When everybody returns, in Unix milliseconds.</param>
/// <param name="Leader">Who split it. They and the chair stay in the hall.</param>
/// <param name="Notice">The sequence number of the hall's last announcement to all groups.</param>
[GenerateSerializer, Immutable, Alias("group-split")]
public sealed record GroupSplit(
    [property: Id(0)] long Round,
    [property: Id(1)] string Question,
    [property: Id(2)] SplitBy By,
    [property: Id(3)] long EndsAt,
    [property: Id(4)] string Leader,
    [property: Id(5)] long? Notice = null
);

/// <param name="Size">People in a group, 2 to 50, for a split at random.</param>
/// <param name="Minutes">1 to 120. A preview needs neither this nor the question.</param>
[GenerateSerializer, Immutable, Alias("split-request")]
public sealed record SplitRequest(
    [property: Id(0)] SplitBy? By,
    [property: Id(1)] int? Size = null,
    [property: Id(2)] [Text(200)] string? Question = null,
    [property: Id(3)] int? Minutes = null
);

[GenerateSerializer, Immutable, Alias("group-size")]
public sealed record GroupSize([property: Id(0)] string Name, [property: Id(1)] int People);

[GenerateSerializer, Immutable, Alias("split-answer")]
public sealed record SplitAnswer([property: Id(0)] Refusal? Refusal, [property: Id(1)] GroupSize[] Groups);

/// <summary>Asks for the sender's group. A latecomer gets one now; the chair and observers get none.</summary>
[GenerateSerializer, Immutable, Alias("find-group")]
public sealed record FindGroup(Actor Actor) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Splitting.DecideFindGroup(this, work);
}

/// <summary>Puts a member or guest into a group. The answer names the group that they have left.</summary>
[GenerateSerializer, Immutable, Alias("move-to-group")]
public sealed record MoveToGroup(Actor Actor, [property: Id(0)] string Member, [property: Id(1)] string Group)
    : RoomCommand(Actor),
        IOfficerCommand
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Splitting.DecideMove(this, work);
}

/// <summary>Changes the summary of a group that has already ended.</summary>
/// <param name="Replaces">
/// The text that the writer saw. If it is given and the summary has changed since, the command is refused.
/// </param>
[GenerateSerializer, Immutable, Alias("write-late-summary")]
public sealed record WriteLateSummary(
    Actor Actor,
    [property: Id(0)] string Group,
    [property: Id(1)] SummaryStep Step,
    [property: Id(2)] string? Text,
    [property: Id(3)] string? Replaces
) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Splitting.LateSummaries.Write(this, work);
}

/// <summary>Moves the groups' end to a later moment, in Unix milliseconds; with null, they return now.</summary>
[GenerateSerializer, Immutable, Alias("end-groups")]
public sealed record EndGroups(Actor Actor, [property: Id(0)] long? At) : RoomCommand(Actor), IOfficerCommand
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Splitting.DecideEndGroups(this, work);
}

/// <summary>A message in the hall that every group is shown.</summary>
[GenerateSerializer, Immutable, Alias("tell-groups")]
public sealed record AnnounceToGroups(Actor Actor, [property: Id(0)] string ClientId, [property: Id(1)] string Text)
    : RoomCommand(Actor),
        IOfficerCommand
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Splitting.DecideAnnouncement(this, work);
}

/// <summary>Audit action names. They are stored: never rename one.</summary>
public static class GroupActions
{
    public const string Split = "room.split";
    public const string End = "room.end-groups";
    public const string Visit = "room.visit-group";
    public const string Move = "room.move-to-group";
    public const string LateSummary = "room.late-summary";
}
