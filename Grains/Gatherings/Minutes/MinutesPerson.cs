namespace Grains.Gatherings;

/// <summary>In what capacity somebody was at a meeting. The names are stored; never rename one.</summary>
public enum Capacity
{
    Member,

    /// <summary>列席</summary>
    Observer,
    Guest,
}

/// <summary>A person in the minutes. The reason for a 请假 is never part of it.</summary>
[GenerateSerializer, Immutable, Alias("minutes-person")]
public sealed record MinutesPerson(
    [property: Id(0)] string Member,
    [property: Id(1)] string Name,
    [property: Id(2)] Capacity Capacity,
    [property: Id(3)] Presence Presence,
    [property: Id(4)] bool Late,
    [property: Id(5)] bool LeftEarly
);
