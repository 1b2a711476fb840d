namespace Grains.Gatherings;

/// <summary>
/// The web nodes that have subscribed to a room's grain, each with a lease. Publishing sends one one-way message to
/// each node and waits for none. The lease of a node that has died simply expires, and a node that misses a frame reads
/// its entries later.
/// </summary>
internal sealed class RelaySet
{
    private readonly Dictionary<string, (IRelayObserver Relay, DateTimeOffset Until)> _relays = [];
    public bool IsEmpty => _relays.Count == 0;

    public void Renew(string node, IRelayObserver relay, DateTimeOffset now) =>
        _relays[node] = (relay, now + RoomLimits.RelayLease);

    public bool Remove(string node) => _relays.Remove(node);

    /// <summary>Removes the web nodes whose lease has expired, and returns their names.</summary>
    public IReadOnlyList<string> Expire(DateTimeOffset now)
    {
        var gone = _relays.Where(r => r.Value.Until < now).Select(r => r.Key).ToList();
        gone.ForEach(node => _relays.Remove(node));
        return gone;
    }

    public void Publish(RoomFrame frame)
    {
        foreach (var (relay, _) in _relays.Values)
        {
            relay.Deliver(frame).Ignore();
        }
    }

    public void Play(SoundRun run)
    {
        foreach (var (relay, _) in _relays.Values)
        {
            relay.Play(run).Ignore();
        }
    }
}
