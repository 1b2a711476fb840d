using Microsoft.Extensions.Logging;
using Platform.Organisation;

namespace Grains.Branches;

/// <summary>
/// Keeps the membership figures of every organisation (node) of the tree in memory, and updates them by applying the
/// database's log of changes. There is one such grain. It stores nothing, and a new activation counts everything again.
/// While the database is unavailable it returns the figures that it has, with the time at which they were current.
/// </summary>
[KeepAlive]
internal sealed partial class CountsGrain(CountsStore store, TimeProvider clock, ILogger<CountsGrain> log)
    : Grain,
        ICountsGrain
{
    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan PushInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(30);

    /// <summary>How many nodes with wrong figures a recount lists. Any further differences are only counted.</summary>
    private const int MaxNamed = 20;

    /// <summary>How many nodes can be watched at once. Pages of further nodes load, but get no pushes.</summary>
    private const int MaxWatched = 10_000;

    /// <summary>The estimated memory of one node: its figures, its row and its dictionary entry.</summary>
    private static readonly int NodeBytes = (Cells.All * sizeof(int)) + 320;

    /// <summary>The running update of the tree. Calls and ticks interleave, so they wait for this task.</summary>
    private Task _update = Task.CompletedTask;
    private readonly Dictionary<string, DateTimeOffset> _watched = new(StringComparer.Ordinal);
    private CountsTree _tree = null!;

    /// <summary>The sequence number of the last change that the tree includes.</summary>
    private long _position;
    private DateTimeOffset _asOf;
    private DateTimeOffset _pushedAt;
    private RecountState? _recount;

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        await LoadTree(cancellationToken);
        this.RegisterGrainTimer(
            static (grain, stop) => grain.OnTick(stop),
            this,
            new GrainTimerCreationOptions(TickInterval, TickInterval) { KeepAlive = true, Interleave = true }
        );
    }

    /// <summary>
    /// Returns a node's figures. <paramref name="line"/> chooses the hierarchy over which they are summed: by territory
    /// or by sector.
    /// </summary>
    public Task<NodeCounts?> Read(string node, Line line) =>
        Task.FromResult(
            _tree.Find(node) is { Row.Dissolved: false } found
                ? CountsReading.Get(_tree, found, line, CurrentPosition())
                : null
        );

    public Task<bool> IsBelow(string node, string[] above, Line line)
    {
        var at = _tree.Find(node) is { Row.Dissolved: false } found ? found : null;
        for (var step = 0; at is not null && step < CountsTree.MaxDepth; step++)
        {
            if (above.Contains(at.Row.Id, StringComparer.Ordinal))
            {
                return Task.FromResult(true);
            }

            at = at.Above(line);
        }

        return Task.FromResult(false);
    }

    public Task<CountsPosition> GetPosition() => Task.FromResult(CurrentPosition());

    public Task Watch(string node)
    {
        if (_tree.Find(node) is { } found && (_watched.Count < MaxWatched || _watched.ContainsKey(node)))
        {
            found.Watched = true;
            _watched[node] = clock.Now() + Lease;
        }

        return Task.CompletedTask;
    }

    public Task CatchUp() => RunExclusively(() => UpdateAndPush(CancellationToken.None));

    public Task<RecountState> Recount()
    {
        if (_recount is not { EndedAt: null })
        {
            _recount = new RecountState(
                StartedAt: clock.Now(),
                EndedAt: null,
                Progress: 0,
                Seq: _position,
                Nodes: 0,
                People: 0,
                Differences: 0,
                Where: [],
                Failed: false
            );
            RunRecount(_recount).Ignore();
        }

        return Task.FromResult(_recount);
    }

    public Task<RecountState?> GetRecountState() => Task.FromResult(_recount);

    private async Task LoadTree(CancellationToken cancellation)
    {
        var now = clock.Now();
        var snapshot = await store.Basis(cancellation);
        ReplaceTree(new CountsTree(snapshot));
        (_position, _asOf) = (snapshot.Position, now);
    }

    // Any figure may differ in the new tree, so every watched node is marked as changed.
    private void ReplaceTree(CountsTree tree)
    {
        _tree = tree;
        foreach (var node in _watched.Keys)
        {
            if (tree.Find(node) is { } found)
            {
                found.Watched = true;
                tree.Dirty.Add(found);
            }
        }
    }

    // Skip the tick while an update is running. The next tick applies whatever that update misses.
    private Task OnTick(CancellationToken cancellation) =>
        _update.IsCompleted ? RunExclusively(() => UpdateAndPush(cancellation)) : Task.CompletedTask;

    private async Task UpdateAndPush(CancellationToken cancellation)
    {
        try
        {
            await ApplyLog([], cancellation);
            PushToWatchers();
        }
        catch (Exception fault) when (IsDatabaseFailure(fault))
        {
            log.Fault(fault, $"Counting from position {_position}", LogLevel.Warning);
        }
    }

    // An asynchronous lock. A grain is single-threaded, so no other call runs between the last check and the
    // assignment.
    private async Task RunExclusively(Func<Task> work)
    {
        while (!_update.IsCompleted)
        {
            await _update;
        }

        _update = work();
        await _update;
    }

    private static bool IsDatabaseFailure(Exception fault) =>
        fault
            is System.Data.Common.DbException
                or TimeoutException
                or InvalidOperationException
                or OperationCanceledException;

    /// <summary>Applies the rest of the log to the tree, and to other trees at the same position.</summary>
    private async Task ApplyLog(CountsTree[] otherTrees, CancellationToken cancellation)
    {
        while (true)
        {
            var now = clock.Now();
            var step = await CountsFolder.Step(store, [_tree, .. otherTrees], _position, cancellation);
            if (step.Recount)
            {
                // A bulk change forces a reload. The metrics count it as a recount that found no difference.
                await LoadTree(cancellation);
                CountsMetrics.Recounted(0);
                return;
            }

            _position = step.Position;
            CountsMetrics.Folded(step.Changes, clock.Now());
            if (step.AtEnd)
            {
                _asOf = now;
                return;
            }
        }
    }

    /// <summary>Counts everything from the database, and replaces the tree if its figures differ.</summary>
    private async Task RunRecount(RecountState state)
    {
        try
        {
            // The ticks go on during this long read. Only the comparison blocks them.
            var snapshot = await store.Basis(CancellationToken.None);
            var fresh = new CountsTree(snapshot);
            // The read is most of the work, so the progress bar jumps to 70 %.
            _recount = state with { Progress = 0.7, Nodes = fresh.Count };
            await RunExclusively(() => Compare(fresh, snapshot.Position, state));
        }
        catch (Exception fault) when (IsDatabaseFailure(fault))
        {
            log.Fault(fault, $"Counting from position {_position}", LogLevel.Warning);
            _recount = state with { EndedAt = clock.Now(), Progress = 1, Failed = true };
        }
    }

    private async Task Compare(CountsTree fresh, long position, RecountState state)
    {
        var tree = _tree;
        var found = await AlignTrees(fresh, position) ? CountsReading.Differences(tree, fresh) : [];
        CountsMetrics.Recounted(found.Count);
        if (found.Count > 0)
        {
            LogDiffers(found.Count, _position);
            ReplaceTree(fresh);
        }

        _recount = state with
        {
            EndedAt = clock.Now(),
            Progress = 1,
            Seq = _position,
            Nodes = _tree.Count,
            People = CountsReading.People(_tree),
            Differences = found.Count,
            Where = [.. found.Distinct().Take(MaxNamed)],
        };
    }

    /// <summary>
    /// Brings the fresh tree and the current one to the end of the log. Returns false if a bulk change in the log
    /// forced a full reload, which leaves nothing to compare.
    /// </summary>
    private async Task<bool> AlignTrees(CountsTree fresh, long freshPosition)
    {
        var tree = _tree;
        // Only the tree that is behind moves. For the other, the call does nothing.
        if (await AdvanceTree(fresh, freshPosition, _position) && await AdvanceTree(tree, _position, freshPosition))
        {
            _position = Math.Max(_position, freshPosition);
            await ApplyLog([fresh], CancellationToken.None);
        }
        else
        {
            await LoadTree(CancellationToken.None);
        }

        // A reload, here or inside ApplyLog, has replaced _tree.
        return ReferenceEquals(tree, _tree);
    }

    /// <summary>Applies the changes between two positions. Returns false if one needs a full reload.</summary>
    private async Task<bool> AdvanceTree(CountsTree tree, long from, long to)
    {
        while (from < to)
        {
            var step = await CountsFolder.Step(store, [tree], from, CancellationToken.None, to);
            if (step.Recount)
            {
                return false;
            }

            from = step.Changes.Count == 0 ? to : step.Position;
        }

        return true;
    }

    // The notices are not awaited. A page that misses one catches up at the next change, or when it next loads.
    private void PushToWatchers()
    {
        var now = clock.Now();
        if (now - _pushedAt < PushInterval)
        {
            return;
        }

        _pushedAt = now;
        foreach (var (node, _) in _watched.Where(watch => watch.Value < now).ToList())
        {
            _watched.Remove(node);
            if (_tree.Find(node) is { } found)
            {
                found.Watched = false;
            }
        }

        foreach (var node in _tree.Dirty)
        {
            GrainFactory.GetGrain<IBranchGrain>(node.Row.Id).QueueNotice(new Notice("counts", node.Row.Id)).Ignore();
        }

        _tree.Dirty.Clear();
    }

    private CountsPosition CurrentPosition() =>
        new(_position, _asOf, _tree.Count, (int)((long)_tree.Count * NodeBytes / 1024));

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "A recount at {Position} found {Figures} figures wrong; they are right again"
    )]
    private partial void LogDiffers(int figures, long position);
}
