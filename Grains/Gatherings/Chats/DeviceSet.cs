namespace Grains.Gatherings;

/// <summary>
/// The devices that are connected to a chat or discussion group, by member and web node. It is only in memory and does
/// not count as attendance.
/// </summary>
internal sealed class DeviceSet
{
    private readonly Dictionary<string, HashSet<(string Node, string Device)>> _devices = [];

    /// <summary>Those who have a device here.</summary>
    public IReadOnlyCollection<string> Members => _devices.Keys;

    public bool Has(string member) => _devices.ContainsKey(member);

    public bool Has(string member, string node, string device) =>
        _devices.TryGetValue(member, out var own) && own.Contains((node, device));

    public void Add(string member, string node, string device)
    {
        _devices.TryAdd(member, []);
        _devices[member].Add((node, device));
    }

    public void Remove(string member) => _devices.Remove(member);

    public void Remove(string member, string node, string device)
    {
        if (_devices.TryGetValue(member, out var own) && own.Remove((node, device)) && own.Count == 0)
        {
            Remove(member);
        }
    }

    public void LoseNode(string node)
    {
        foreach (var (member, own) in _devices)
        {
            if (own.RemoveWhere(device => device.Node == node) > 0 && own.Count == 0)
            {
                Remove(member);
            }
        }
    }
}
