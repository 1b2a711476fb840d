using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Platform.Organisation;
using Platform.Storage;

namespace Web.Live;

/// <summary>
/// Branch pages that are open on this node: one lease per branch, however many watch. A lost word is made good by the
/// next one or by the renewal; when the grain cannot be reached, the page keeps its last figure.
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

    /// <summary>Watches a branch; null where it is not there or not for this member.</summary>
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

    /// <summary>Reads again where the watched branches stand in the tree.</summary>
    public async Task Locate()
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
