namespace Grains.Core;

/// <summary>Work that starts on time: finds what is due and starts it, without waiting for it to finish.</summary>
public interface IDueSource
{
    DuePriority Priority => DuePriority.Normal;

    Task Wake(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation);

    /// <summary>Runs before the first turn, because holidays may have been entered since the hub last ran.</summary>
    Task RecountDeadlines() => Task.CompletedTask;
}

/// <summary>The order in which a round starts its sources.</summary>
public enum DuePriority
{
    OpensRooms,
    RingsPhones,
    Normal,
}
