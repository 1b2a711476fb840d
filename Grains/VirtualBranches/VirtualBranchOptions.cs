namespace Grains.VirtualBranches;

/// <summary>Limits of virtual branches and life groups. There is none on their size.</summary>
public static class VirtualBranchLimits
{
    public const int NameCodePoints = 40;
    public const int TopicCodePoints = 40;
    public const int AboutCodePoints = 500;
    public const int MaxCandidates = 50;

    /// <summary>The shortest time between two writes of the secretary's last activity.</summary>
    public static readonly TimeSpan SeenEvery = TimeSpan.FromHours(12);
}

/// <summary>The operator's settings for virtual branches and life groups.</summary>
[Section("VirtualBranch", Applies.AtOnce)]
public sealed class VirtualBranchOptions
{
    /// <summary>
    /// How many virtual branches one member may be in at once. The same limit applies to life groups. Default 10.
    /// </summary>
    public int Most { get; set; } = 10;

    /// <summary>
    /// If true, only mobile members (流动党员), who are registered elsewhere than where they take part, may found and
    /// join virtual branches. Default false: every Party member may.
    /// </summary>
    public bool OnlyMobile { get; set; }

    /// <summary>How long the secretary may be inactive before an election opens. Default 30 days.</summary>
    [Between(60, 366 * 86_400)]
    public TimeSpan SilentAfter { get; set; } = TimeSpan.FromDays(30);

    /// <summary>How long an election runs, unless everybody votes sooner. Default 7 days.</summary>
    [Between(60, 366 * 86_400)]
    public TimeSpan ElectionLength { get; set; } = TimeSpan.FromDays(7);
}
