namespace Grains.Gatherings;

/// <summary>
/// Tells the voting code whether an organisation has begun an election and not yet elected its committee. The Elections
/// module implements it.
/// </summary>
public interface IRunningElections
{
    Task<bool> IsElecting(string node);
}
