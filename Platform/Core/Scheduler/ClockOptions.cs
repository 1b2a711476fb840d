namespace Platform.Core;

/// <summary>How far the hub trusts the machine's clock.</summary>
[Section("Clock", Applies.OnServer)]
public sealed class ClockOptions
{
    /// <summary>After a longer stop or jump, deletions wait for a confirmation. 0: any time is believed.</summary>
    public int MaxGapHours { get; set; } = 72;
}
