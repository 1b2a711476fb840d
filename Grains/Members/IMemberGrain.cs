using Platform.Organisation;

namespace Grains.Members;

/// <summary>A member: serialises its points. Key: the member id.</summary>
[Alias("member")]
public interface IMemberGrain : IGrainWithStringKey
{
    /// <summary>The member is here: counts the day's first visit.</summary>
    [Alias("visit")]
    Task Visit();

    /// <summary>Enters awards in the ledger, caps exact, each at most once; then tells the member's devices.</summary>
    [Alias("award")]
    Task<PointsPush[]> Award(Award[] awards);

    /// <summary>
    /// Pushes that a device missed: entries after <paramref name="seq"/>, at most
    /// <see cref="MemberLimits.MaxReplay"/>.
    /// </summary>
    [Alias("replay")]
    Task<PointsPush[]> Replay(long seq);
}

/// <summary>Limits of a member's live state.</summary>
public static class MemberLimits
{
    public const int MaxReplay = 100;
}
