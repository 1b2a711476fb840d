namespace Platform.Core;

/// <summary>Tells housekeeping when to give way.</summary>
public interface IPeakLoad
{
    Task<bool> IsPeak(CancellationToken cancellation);
}
