namespace Grains.Gatherings;

/// <summary>
/// Lets a meeting find out whether its election goes on, so that it stays open between ballots. The Elections module
/// implements it.
/// </summary>
public interface IElectionProgress
{
    /// <summary>Whether the election still has seats to fill.</summary>
    Task<bool> IsUnfinished(string election);
}
