using Platform.Organisation;

namespace Grains.Branches;

/// <summary>Who is connected, according to the web nodes' reports. A member with devices on two web nodes counts once.</summary>
internal sealed class OnlineMembers(TimeProvider clock)
{
    private readonly Leases<HashSet<string>> _byWebNode = new(clock, BranchReports.Lease);
    private int? _count;

    public int Count => _count ??= _byWebNode.Count == 1 ? _byWebNode.Values.First().Count : All.Count();

    public IEnumerable<string> All => _byWebNode.Values.SelectMany(static members => members).Distinct();

    /// <summary>Renews a web node's report with these changes, and returns how many members it then lists.</summary>
    public int Update(string webNode, string[] connected, string[] disconnected)
    {
        var members = _byWebNode.Find(webNode) ?? [];
        members.UnionWith(connected);
        members.ExceptWith(disconnected);
        _ = members.Count > 0 ? _byWebNode.Renew(webNode, members) : _byWebNode.Remove(webNode);
        if (connected.Length + disconnected.Length > 0)
        {
            _count = null;
        }

        return members.Count;
    }

    public void Remove(string webNode)
    {
        _byWebNode.Remove(webNode);
        _count = null;
    }

    /// <summary>Returns whether a report had expired.</summary>
    public bool RemoveExpired()
    {
        var hadExpired = _byWebNode.RemoveExpired();
        _count = hadExpired ? null : _count;
        return hadExpired;
    }
}
