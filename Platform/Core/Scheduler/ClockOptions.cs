namespace Platform.Core;

/// <summary>
/// The settings of <see cref="ClockGuard"/>, which keeps a wrong system clock from deleting data too early.
/// </summary>
[Section("Clock", Applies.OnServer)]
public sealed class ClockOptions
{
    /// <summary>
    /// After a longer downtime or jump of the clock, deletions wait for a confirmation. With 0, any time is trusted.
    /// </summary>
    public int MaxGapHours { get; set; } = 72;
}
