using Platform.Organisation;

namespace Grains.Branches;

/// <summary>
/// Counts the members of a Party branch who are online, and pushes that count and change notices to the web nodes that
/// show the branch's page, at most once a second. It stores nothing: web nodes renew their reports and watches as
/// leases, which refills a new activation. No method awaits, so interleaved calls never see a partial change.
/// </summary>
internal sealed class BranchGrain(TimeProvider clock) : Grain, IBranchGrain
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PushInterval = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, (HashSet<string> Online, long RenewedAt)> _reports = [];
    private readonly Dictionary<string, (IBranchObserver Observer, long RenewedAt)> _watchers = [];
    private readonly HashSet<Notice> _notices = [];
    private IGrainTimer? _timer;
    private int? _lastPushedCount;
    private int? _cachedCount;

    public Task Report(string webNode, string[] online)
    {
        _reports.Remove(webNode);
        _cachedCount = null;
        return ReportChanges(webNode, online, [], online.Length);
    }

    /// <summary>
    /// Updates a web node's report. Returns false if it then differs in size from the node's own
    /// <paramref name="total"/>, so that the node sends the whole list again.
    /// </summary>
    public Task<bool> ReportChanges(string webNode, string[] connected, string[] disconnected, int total)
    {
        var members = _reports.Remove(webNode, out var report) ? report.Online : [];
        members.UnionWith(connected);
        members.ExceptWith(disconnected);
        if (members.Count > 0)
        {
            _reports[webNode] = (members, clock.GetTimestamp());
        }

        if (connected.Length + disconnected.Length > 0)
        {
            _cachedCount = null;
        }

        return Task.FromResult(members.Count == total);
    }

    public Task<BranchLive> Watch(string webNode, IBranchObserver observer)
    {
        var isFirstWatcher = _watchers.Count == 0;
        _watchers[webNode] = (observer, clock.GetTimestamp());
        _timer ??= this.RegisterGrainTimer(
            static (grain, _) => grain.PushToWatchers(),
            this,
            new GrainTimerCreationOptions(PushInterval, PushInterval) { KeepAlive = true }
        );
        // The page also shows membership figures, so have the counts grain report changes to them.
        GrainFactory.GetGrain<ICountsGrain>(ICountsGrain.Key).Watch(this.GetPrimaryKeyString()).Ignore();
        var live = GetLiveState();
        // Only a sole, new watcher is sure to get the count from this call. Otherwise the next tick must still push a
        // change: the other watchers have not seen it, and a node that renews its lease ignores the result.
        if (isFirstWatcher)
        {
            _lastPushedCount = live.Online;
        }

        return Task.FromResult(live);
    }

    public Task Unwatch(string webNode)
    {
        _watchers.Remove(webNode);
        return Task.CompletedTask;
    }

    public Task QueueNotice(Notice notice)
    {
        // Without watchers the notice is not needed, because a page that opens later loads the current data.
        if (_watchers.Count > 0)
        {
            _notices.Add(notice);
        }

        return Task.CompletedTask;
    }

    public Task<string[]> GetOnlineMembers()
    {
        RemoveExpired(_reports, r => r.RenewedAt);
        return Task.FromResult(DistinctMembers().Order(StringComparer.Ordinal).ToArray());
    }

    public Task<int> GetOnlineCount() => Task.FromResult(CountOnline());

    /// <summary>Drops expired watchers and pushes what has changed. It runs only while there are watchers.</summary>
    private Task PushToWatchers()
    {
        RemoveExpired(_watchers, w => w.RenewedAt);
        if (_watchers.Count == 0)
        {
            _notices.Clear();
            _timer?.Dispose();
            _timer = null;
            return Task.CompletedTask;
        }

        var live = GetLiveState();
        if (live.Online != _lastPushedCount)
        {
            _lastPushedCount = live.Online;
            foreach (var (observer, _) in _watchers.Values)
            {
                observer.Changed(live).Ignore();
            }
        }

        if (_notices.Count > 0)
        {
            Notice[] notices = [.. _notices];
            _notices.Clear();
            foreach (var (observer, _) in _watchers.Values)
            {
                observer.Noticed(live.Node, notices).Ignore();
            }
        }

        return Task.CompletedTask;
    }

    private BranchLive GetLiveState() => new(this.GetPrimaryKeyString(), CountOnline(), clock.Now());

    private int CountOnline()
    {
        RemoveExpired(_reports, r => r.RenewedAt);
        return _cachedCount ??= _reports.Count == 1 ? _reports.Values.First().Online.Count : DistinctMembers().Count();
    }

    // A member with devices on two web nodes counts once.
    private IEnumerable<string> DistinctMembers() => _reports.Values.SelectMany(r => r.Online).Distinct();

    private void RemoveExpired<T>(Dictionary<string, T> leases, Func<T, long> renewedAt)
    {
        foreach (
            var webNode in leases
                .Where(l => clock.GetElapsedTime(renewedAt(l.Value)) > Lease)
                .Select(l => l.Key)
                .ToList()
        )
        {
            leases.Remove(webNode);
            _cachedCount = null;
        }
    }
}
