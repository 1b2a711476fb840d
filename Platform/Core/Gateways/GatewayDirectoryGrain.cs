namespace Platform.Core;

/// <summary>
/// The cluster's single registry of gateways, the web nodes that hold users' live connections. It forwards each push to
/// all of them without waiting, and drops a gateway whose lease has expired. It stores nothing: after a restart, each
/// node registers again within a second.
/// </summary>
[KeepAlive]
internal sealed class GatewayDirectoryGrain(TimeProvider clock) : Grain, IGatewayDirectoryGrain
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(30);
    private readonly Dictionary<string, (IGatewayObserver Gateway, long RenewedAt)> _gateways = [];

    public Task Register(string node, IGatewayObserver gateway)
    {
        _gateways[node] = (gateway, clock.GetTimestamp());
        return Task.CompletedTask;
    }

    public Task Leave(string node)
    {
        _gateways.Remove(node);
        return Task.CompletedTask;
    }

    public Task Announce(INews news)
    {
        foreach (var gateway in GetLiveGateways())
        {
            gateway.News(news).Ignore();
        }

        return Task.CompletedTask;
    }

    public Task Push(string member, MemberPush push)
    {
        foreach (var gateway in GetLiveGateways())
        {
            gateway.OnPush(member, push).Ignore();
        }

        return Task.CompletedTask;
    }

    public Task PushEach(MemberNotice[] notices)
    {
        foreach (var gateway in GetLiveGateways())
        {
            gateway.OnPushEach(notices).Ignore();
        }

        return Task.CompletedTask;
    }

    public Task Revoke(string member, string[] sessions)
    {
        foreach (var gateway in GetLiveGateways())
        {
            gateway.Revoked(member, sessions).Ignore();
        }

        return Task.CompletedTask;
    }

    private IEnumerable<IGatewayObserver> GetLiveGateways()
    {
        foreach (
            var node in _gateways
                .Where(g => clock.GetElapsedTime(g.Value.RenewedAt) > Lease)
                .Select(g => g.Key)
                .ToList()
        )
        {
            _gateways.Remove(node);
        }

        return _gateways.Values.Select(g => g.Gateway);
    }
}
