namespace Grains.Gatherings;

/// <summary>In what capacity somebody was at a meeting. The names are stored; never rename one.</summary>
public enum Capacity
{
    Member,

    /// <summary>Sat in without being a participant (列席).</summary>
    Observer,
    Guest,
}

/// <summary>
/// One person's attendance as a meeting's minutes list it. The reason for an excuse is never included.
/// </summary>
[GenerateSerializer, Immutable, Alias("minutes-person")]
public sealed record MinutesPerson(
    [property: Id(0)] string Member,
    [property: Id(1)] string Name,
    [property: Id(2)] Capacity Capacity,
    [property: Id(3)] Presence Presence,
    [property: Id(4)] bool Late,
    [property: Id(5)] bool LeftEarly
);
