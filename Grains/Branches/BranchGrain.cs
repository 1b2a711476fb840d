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
    private int _told = -1;
    private int? _count;

    public Task Report(string node, string[] online)
    {
        _reports.Remove(node);
        _count = null;
        return Amend(node, online, [], online.Length);
    }

    public Task<bool> Amend(string node, string[] came, string[] gone, int online)
    {
        var members = _reports.Remove(node, out var report) ? report.Online : [];
        members.UnionWith(came);
        members.ExceptWith(gone);
        if (members.Count > 0)
        {
            _reports[node] = (members, clock.GetTimestamp());
        }

        _count = came.Length + gone.Length == 0 ? _count : null;
        return Task.FromResult(members.Count == online);
    }

    public Task<BranchLive> Watch(string node, IBranchObserver observer)
    {
        var first = _watchers.Count == 0;
        _watchers[node] = (observer, clock.GetTimestamp());
        _timer ??= this.RegisterGrainTimer(
            static (grain, _) => grain.PushToWatchers(),
            this,
            new GrainTimerCreationOptions(PushInterval, PushInterval) { KeepAlive = true }
        );
        // The page also shows membership figures, so have the counts grain report changes to them.
        GrainFactory.GetGrain<ICountsGrain>(ICountsGrain.Key).Watch(this.GetPrimaryKeyString()).Ignore();
        var live = Live();
        // Only a sole, new watcher is sure to get the count from this call. Otherwise the next tick must still push a
        // change: the other watchers have not seen it, and a node that renews its lease ignores the result.
        _told = first ? live.Online : _told;
        return Task.FromResult(live);
    }

    public Task Unwatch(string node)
    {
        _watchers.Remove(node);
        return Task.CompletedTask;
    }

    public Task Notice(Notice notice)
    {
        // Without watchers the notice is not needed, because a page that opens later loads the current data.
        if (_watchers.Count > 0)
        {
            _notices.Add(notice);
        }

        return Task.CompletedTask;
    }

    public Task<string[]> Online() => Task.FromResult(Members().Order(StringComparer.Ordinal).ToArray());

    public Task<int> Count() => Task.FromResult(Counted());

    /// <summary>Drops expired leases and pushes what has changed. It runs only while there are watchers.</summary>
    private Task PushToWatchers()
    {
        Expire(_reports, r => r.RenewedAt);
        Expire(_watchers, w => w.RenewedAt);
        if (_watchers.Count == 0)
        {
            _notices.Clear();
            _timer?.Dispose();
            _timer = null;
            return Task.CompletedTask;
        }

        var live = Live();
        if (live.Online != _told)
        {
            _told = live.Online;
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

    private BranchLive Live() => new(this.GetPrimaryKeyString(), Counted(), clock.Now());

    private int Counted() => _count ??= _reports.Count == 1 ? _reports.Values.First().Online.Count : Members().Count();

    // A member with devices on two web nodes counts once.
    private IEnumerable<string> Members() => _reports.Values.SelectMany(r => r.Online).Distinct();

    private void Expire<T>(Dictionary<string, T> leases, Func<T, long> renewedAt)
    {
        foreach (
            var node in leases.Where(l => clock.GetElapsedTime(renewedAt(l.Value)) > Lease).Select(l => l.Key).ToList()
        )
        {
            leases.Remove(node);
            _count = null;
        }
    }
}
