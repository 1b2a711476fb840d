using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// The part of a gathering's (meeting's) database row that changes during its life: its state, its times, and its agenda and roles.
/// <see cref="GatheringInfo"/> has the fixed part. Setting <see cref="UnitOfWork.Terms"/> updates the row at the next commit.
/// <paramref name="SlowSeconds"/> is how long a member must wait between messages, or 0 if slow mode is off.
/// </summary>
[GenerateSerializer, Immutable, Alias("gathering-terms")]
public sealed record GatheringTerms(
    [property: Id(0)] GatheringState State,
    [property: Id(1)] DateTimeOffset? OpenedAt,
    [property: Id(2)] DateTimeOffset ClosesAt,
    [property: Id(3)] DateTimeOffset? ClosedAt,
    [property: Id(4)] int SlowSeconds
) : IRoomWrite
{
    /// <summary>
    /// The system clock minus the room's own clock (<see cref="RoomClock"/>). It is zero unless the system clock was
    /// set since the opening, and negative if it was set back. Only <see cref="ClosesAt"/> is in system time, because
    /// people compare it with their own clocks.
    /// </summary>
    [Id(5)]
    public TimeSpan ClockSet { get; init; }

    /// <summary>The agenda and the current item, the roles, the stage and the breakout groups.</summary>
    [Id(6)]
    public Proceedings Proceedings { get; init; } = Proceedings.None;

    /// <summary>Whether somebody who may chair the meeting has come.</summary>
    [Id(7)]
    public bool Chaired { get; init; }

    /// <summary>
    /// Whether the meeting was voided (作废) after it took place. Its state is then NotHeld, but it keeps its roster.
    /// Only <c>MeetingVoids</c> changes this, so the update below omits it.
    /// </summary>
    [Id(8)]
    public bool Voided { get; init; }

    /// <summary>Whether the roster (the list of participants) is stored and fixed. Until then, everybody who would be invited today counts.</summary>
    public bool HasRoster() => OpenedAt is not null || Voided;

    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must(
            $"""
            update gathering
            set state = {State}, opened_at = {OpenedAt}, closes_at = {ClosesAt}, closed_at = {ClosedAt},
                slow_seconds = {SlowSeconds},
                clock_set = {(long)ClockSet.TotalMilliseconds}, proceedings = {Proceedings.ToJson()},
                recorder = {Proceedings.Recorder?.Member}, chaired = {Chaired}
            where id = {gathering}
            """
        );
}

/// <summary>The states of a gathering. The names are stored, so never rename one.</summary>
public enum GatheringState
{
    Planned,
    Open,
    Closed,
    Signed,
    Cancelled,
    NotHeld,
}
