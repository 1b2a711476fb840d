using Platform.Storage;

namespace Silo.Cluster;

/// <summary>
/// Without the database a silo may not learn that another has joined. The two then disagree about where grains live, and
/// neither can serve. So the silo without the database exits, and rejoins once it is restarted with a working link.
/// </summary>
/// <remarks>Called by <see cref="PeerService"/> alone, one call at a time.</remarks>
internal sealed class LeftBehind(IClusterMembershipService membership, IFatalErrorHandler end, TimeProvider time)
{
    /// <summary>The newcomer's gossip may be on its way.</summary>
    internal static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private readonly Dictionary<SiloAddress, long> _strangers = [];

    public void Hear(SiloAddress other, Reach theirs, Reach own)
    {
        if (
            own != Reach.Lost
            || theirs != Reach.Steady
            || membership.CurrentSnapshot.GetSiloStatus(other) is SiloStatus.Active
        )
        {
            _strangers.Remove(other);
        }
        else if (!_strangers.TryAdd(other, time.GetTimestamp()) && time.GetElapsedTime(_strangers[other]) >= Patience)
        {
            end.OnFatalException(this, $"{other} has joined while this one cannot reach the database.", null);
        }
    }
}
