namespace Grains.Gatherings;

/// <summary>Whether an organisation has begun an election and not yet elected its committee.</summary>
public interface IRunningElections
{
    Task<bool> IsElecting(string node);
}
