using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// Pushes a Party branch's live figures and notices to the branch pages that are open on this web node. The node holds
/// one subscription (lease) per branch, however many pages watch. A lost update is corrected by the next one or by the
/// renewal. If the grain cannot be reached, a page keeps its last figures.
/// </summary>
public sealed class BranchWatches(
    LiveOptions options,
    ILiveGrains grains,
    IOrganisationStore organisation,
    ILogger<BranchWatches> logger
) : IBranchObserver
{
    private readonly ConcurrentDictionary<string, ConcurrentDictionary<string, LiveConnection>> _watchers = new(
        StringComparer.Ordinal
    );
    private readonly ConcurrentDictionary<string, string> _paths = new(StringComparer.Ordinal);
    private IBranchObserver? _listener;

    private IBranchObserver Listener => _listener ??= grains.Observe<IBranchObserver>(this);

    /// <summary>
    /// Starts watching and returns the current figures, or null if the branch does not exist or the actor may not see
    /// it. <paramref name="node"/> is the branch's id in the organisation tree.
    /// </summary>
    public async Task<BranchLive?> Watch(LiveConnection connection, Actor actor, string node)
    {
        if (await organisation.Node(node, CancellationToken.None) is not { } row || !MayWatch(actor, row.Path))
        {
            return null;
        }

        _paths[node] = row.Path;
        _watchers.GetOrAdd(node, static _ => new(StringComparer.Ordinal))[connection.Id] = connection;
        return await grains.Branch(node).Watch(options.Node, Listener);
    }

    public void Unwatch(LiveConnection connection, string node)
    {
        if (_watchers.TryGetValue(node, out var watchers))
        {
            watchers.TryRemove(connection.Id, out _);
        }
    }

    public void Unwatch(LiveConnection connection)
    {
        foreach (var watchers in _watchers.Values)
        {
            watchers.TryRemove(connection.Id, out _);
        }
    }

    /// <summary>Reloads the watched branches' paths in the organisation tree, which decide who may watch.</summary>
    public async Task ReloadPaths()
    {
        foreach (var node in _watchers.Keys)
        {
            if (await organisation.Node(node, CancellationToken.None) is { } row)
            {
                _paths[node] = row.Path;
            }
        }
    }

    /// <inheritdoc />
    public Task Changed(BranchLive live)
    {
        if (_watchers.TryGetValue(live.Node, out var watchers) && !watchers.IsEmpty)
        {
            var message = Events.Branch(live);
            foreach (var connection in Entitled(live.Node, watchers.Values))
            {
                connection.Push(message);
            }
        }

        return Task.CompletedTask;
    }

    /// <inheritdoc />
    public Task Noticed(string branch, Notice[] notices)
    {
        if (_watchers.TryGetValue(branch, out var watchers) && !watchers.IsEmpty)
        {
            foreach (var message in notices.Select(Events.Notice))
            {
                foreach (var connection in Entitled(branch, watchers.Values))
                {
                    connection.Push(message);
                }
            }
        }

        return Task.CompletedTask;
    }

    /// <summary>
    /// Renews the leases of branches that are watched and ends those of branches that are not any more.
    /// </summary>
    public async Task Renew()
    {
        foreach (var (node, watchers) in _watchers)
        {
            try
            {
                if (!watchers.IsEmpty)
                {
                    await grains.Branch(node).Watch(options.Node, Listener);
                }
                else if (_watchers.TryRemove(KeyValuePair.Create(node, watchers)))
                {
                    await grains.Branch(node).Unwatch(options.Node);
                }
            }
            catch (Exception fault)
            {
                logger.Fault(fault, $"Renewing the watch on {node}", LogLevel.Warning);
            }
        }
    }

    private static bool MayWatch(Actor actor, string path) =>
        Rights.Belongs(actor, path) || Rights.IsOfficerOf(actor, path);

    private IEnumerable<LiveConnection> Entitled(string node, IEnumerable<LiveConnection> watchers) =>
        watchers.Where(watcher => MayWatch(watcher.Actor, _paths[node]));
}
