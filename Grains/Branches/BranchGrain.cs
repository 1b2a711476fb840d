using Microsoft.Extensions.Logging;
using Platform.Organisation;

namespace Grains.Branches;

/// <summary>
/// The owner of what is live in one organisation. Web nodes report who is online, gatherings report its seats, and the
/// grains below report their summaries. At most once a second it adds these up, reports the sum to the grain above, and
/// pushes it to the web nodes that watch.
/// </summary>
/// <remarks>
/// Reports go up and out without being awaited, so a slow or dead grain holds up no other. All calls interleave, which
/// is safe because none awaits in the middle of a change. An idle grain stops its timer, and Orleans collects it.
/// </remarks>
internal sealed class BranchGrain(BranchPositions positions, TimeProvider clock, ILogger<BranchGrain> log)
    : Grain,
        IBranchGrain
{
    private static readonly TimeSpan WatchLease = TimeSpan.FromSeconds(30);

    /// <summary>After a move in the tree, the grain reports to its new parent within about this time.</summary>
    private static readonly TimeSpan PositionLifetime = TimeSpan.FromSeconds(10);

    private readonly Leases<IBranchObserver> _branchWatchers = new(clock, WatchLease);
    private readonly Leases<IParticipationObserver> _participationWatchers = new(clock, WatchLease);
    private readonly HashSet<Notice> _notices = [];
    private BranchPosition _position = BranchPosition.None;
    private long? _positionReadAt;
    private DateTimeOffset? _figuresChangedAt;
    private Task _passingOnFigures = Task.CompletedTask;
    private int? _lastPushedOnline;

    private string Id => this.GetPrimaryKeyString();
    private BranchState State => field ??= new(Id, clock);
    private ReportTimer Timer =>
        field ??= new(this, clock, ReportAndPush) { Slot = ReportTimer.SlotAtDepth(_position.Depth) };

    public Task Report(string webNode, string[] online, bool areVisitors)
    {
        (areVisitors ? State.Visitors : State.Members).Remove(webNode);
        NoteChange();
        return ReportChanges(webNode, online, [], online.Length, areVisitors);
    }

    public Task<bool> ReportChanges(
        string webNode,
        string[] connected,
        string[] disconnected,
        int total,
        bool areVisitors
    )
    {
        var listed = (areVisitors ? State.Visitors : State.Members).Update(webNode, connected, disconnected);
        NoteChangeIf(connected.Length + disconnected.Length > 0);
        return Task.FromResult(listed == total);
    }

    public Task ReportMeeting(RunningMeeting meeting) => NoteChangeIf(State.Meetings.Renew(meeting.Id, meeting));

    public Task ReportMeetingEnded(string gathering) => NoteChangeIf(State.Meetings.Remove(gathering));

    public Task ReportChild(BranchSummary child) =>
        NoteChangeIf(
            child.IsIdle ? State.Children.Remove(child.Figures.Node) : State.Children.Renew(child.Figures.Node, child)
        );

    // An idle grain reports no summary, so this goes up by itself. Calls that come during the read are passed on as one.
    public async Task NoteFiguresChanged()
    {
        _figuresChangedAt = clock.Now();
        await NoteChangeIf(_participationWatchers.Count > 0);
        if (_passingOnFigures.IsCompleted)
        {
            await (_passingOnFigures = PassOn());
        }

        async Task PassOn()
        {
            if (await positions.Get(Id) is { Parent: { } parent })
            {
                GetBranch(parent).NoteFiguresChanged().Ignore();
            }
        }
    }

    // Without watchers the notice is not needed, because a page that opens later loads the current data.
    public Task QueueNotice(Notice notice) => NoteChangeIf(_branchWatchers.Count > 0 && _notices.Add(notice));

    public async Task<BranchLive> Watch(string webNode, IBranchObserver observer)
    {
        // The page also shows membership figures, so have the counts grain report changes to them.
        GrainFactory.GetGrain<ICountsGrain>(ICountsGrain.Key).Watch(Id).Ignore();
        var live = new BranchLive(Id, await GetOnlineCount(), clock.Now());
        // Only a sole, new watcher is sure to get the count from this call. Otherwise the next tick must still push a
        // change: the other watchers have not seen it, and a node that renews its lease ignores the result.
        if (_branchWatchers.Count == 0)
        {
            _lastPushedOnline = live.Online;
        }

        await NoteChangeIf(_branchWatchers.Renew(webNode, observer));
        return live;
    }

    public Task Unwatch(string webNode) => NoteChangeIf(_branchWatchers.Remove(webNode));

    public Task<ParticipationLive> WatchParticipation(string webNode, IParticipationObserver observer)
    {
        NoteChangeIf(_participationWatchers.Renew(webNode, observer));
        return Task.FromResult(State.ToParticipation(_position.IsBranch, _figuresChangedAt));
    }

    public Task UnwatchParticipation(string webNode) => NoteChangeIf(_participationWatchers.Remove(webNode));

    public Task<int> GetOnlineCount()
    {
        NoteChangeIf(State.RemoveExpired());
        return Task.FromResult(State.Online);
    }

    // Names are not passed up the tree, so they are collected from the children when somebody asks.
    public async Task<string[]> GetOnlineMembers(int levels)
    {
        await NoteChangeIf(State.RemoveExpired());
        var below = await Task.WhenAll(
            State
                .Children.Values.Where(child => levels > 0 && child.OnlineAtHome > 0)
                .Select(child => GetBranch(child.Figures.Node).GetOnlineMembers(levels - 1))
        );
        return
        [
            .. State
                .Members.All.Union(State.Visitors.All)
                .Union(below.SelectMany(static members => members))
                .Order(StringComparer.Ordinal),
        ];
    }

    /// <summary>Runs in the wave after a change, and every few seconds to renew the report.</summary>
    private void ReportAndPush()
    {
        State.RemoveExpired();
        _branchWatchers.RemoveExpired();
        _participationWatchers.RemoveExpired();

        var summary = State.Summarize(_position.IsBranch);
        ReportToParent(summary);
        PushToBranchPages(summary.Figures.Online);
        PushToParticipationPages();

        if (summary.IsIdle && State.Children.Count + _branchWatchers.Count + _participationWatchers.Count == 0)
        {
            Timer.Stop();
        }
        else
        {
            RefreshPositionIfOld();
        }
    }

    private void ReportToParent(BranchSummary summary)
    {
        if (_position.Parent is { } parent)
        {
            GetBranch(parent).ReportChild(summary).Ignore();
        }
    }

    private void PushToBranchPages(int online)
    {
        foreach (var watcher in _branchWatchers.Values)
        {
            if (online != _lastPushedOnline)
            {
                watcher.Changed(new BranchLive(Id, online, clock.Now())).Ignore();
            }

            if (_notices.Count > 0)
            {
                watcher.Noticed(Id, [.. _notices]).Ignore();
            }
        }

        _lastPushedOnline = online;
        _notices.Clear();
    }

    // A renewal pushes too, which repairs a push that was lost.
    private void PushToParticipationPages()
    {
        ParticipationLive? live = null;
        foreach (var watcher in _participationWatchers.Values)
        {
            watcher.Changed(live ??= State.ToParticipation(_position.IsBranch, _figuresChangedAt)).Ignore();
        }
    }

    private Task NoteChangeIf(bool hasChanged)
    {
        if (hasChanged)
        {
            NoteChange();
        }

        return Task.CompletedTask;
    }

    private void NoteChange()
    {
        RefreshPositionIfOld();
        Timer.NoteChange();
    }

    // No report waits for the database. While it is away, the last known position holds.
    private void RefreshPositionIfOld()
    {
        if (_positionReadAt is not { } readAt || clock.GetElapsedTime(readAt) >= PositionLifetime)
        {
            _positionReadAt = clock.GetTimestamp();
            ReadPosition().Ignore();
        }
    }

    private async Task ReadPosition()
    {
        try
        {
            var position = await positions.Get(Id);
            if (position != _position)
            {
                ReportToParent(BranchSummary.Idle(Id));
                _position = position;
                Timer.Slot = ReportTimer.SlotAtDepth(position.Depth);
                Timer.NoteChange();
            }
        }
        catch (Exception fault)
        {
            log.Fault(fault, $"Reading the position of {Id}", LogLevel.Warning);
        }
    }

    private IBranchGrain GetBranch(string node) => GrainFactory.GetCachedGrain<IBranchGrain>(node);
}
