using Platform.Organisation;

namespace Grains.Members;

/// <summary>
/// Grants the study points (积分) of one member. Calls run one at a time, so the caps on points are exact. The key is
/// the member's id.
/// </summary>
[Alias("member")]
public interface IMemberGrain : IGrainWithStringKey
{
    /// <summary>Records that the member has connected, and awards the points for the first visit of the day.</summary>
    [Alias("visit")]
    Task Visit();

    /// <summary>
    /// Enters the awards in the member's ledger, each at most once and within the caps, and pushes the new entries to
    /// the member's devices.
    /// </summary>
    /// <returns>The pushes. There are none for duplicates, or if the commit failed.</returns>
    [Alias("award")]
    Task<PointsPush[]> Award(Award[] awards);

    /// <summary>
    /// Returns the pushes that a device missed: one for each ledger entry after <paramref name="seq"/>, at most
    /// <see cref="MemberLimits.MaxReplay"/>.
    /// </summary>
    [Alias("replay")]
    Task<PointsPush[]> Replay(long seq);
}

/// <summary>Limits of <see cref="IMemberGrain"/>.</summary>
public static class MemberLimits
{
    public const int MaxReplay = 100;
}
