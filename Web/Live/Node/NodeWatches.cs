using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Platform.Organisation;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// Keeps track of which connections on this web node watch which organisation. The web node holds one subscription (lease)
/// with each organisation's grain, however many pages watch. A lost update is corrected by the next one. If the grain
/// cannot be reached, a page keeps its last figures.
/// </summary>
/// <typeparam name="TState">What the grain answers to a subscription.</typeparam>
public abstract class NodeWatches<TState>(IOrganisationStore organisation, ILogger logger)
    where TState : class
{
    private readonly ConcurrentDictionary<string, ConcurrentDictionary<string, LiveConnection>> _watchers = new(
        StringComparer.Ordinal
    );
    private readonly ConcurrentDictionary<string, string> _paths = new(StringComparer.Ordinal);

    /// <summary>
    /// Starts watching and returns the current state, or null if the organisation does not exist or the actor may not
    /// watch it.
    /// </summary>
    public async Task<TState?> Watch(LiveConnection connection, Actor actor, string node)
    {
        if (await organisation.Node(node, CancellationToken.None) is not { } row || !MayWatch(actor, row.Path))
        {
            return null;
        }

        _paths[node] = row.Path;
        _watchers.GetOrAdd(node, static _ => new(StringComparer.Ordinal))[connection.Id] = connection;
        return await Subscribe(node);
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
        foreach (var (_, watchers) in _watchers)
        {
            watchers.TryRemove(connection.Id, out _);
        }
    }

    /// <summary>Reloads the watched organisations' paths in the tree, which decide who may watch.</summary>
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

    /// <summary>Renews the leases of organisations that are watched, and ends those of the others.</summary>
    public Task Renew() => Task.WhenAll(_watchers.Select(it => Renew(it.Key, it.Value)));

    protected abstract bool MayWatch(Actor actor, string path);

    protected abstract Task<TState> Subscribe(string node);

    protected abstract Task Unsubscribe(string node);

    /// <summary>Sends the message to those of the organisation's watchers who still have the right to watch.</summary>
    protected void Push(string node, ReadyMessage message)
    {
        foreach (var connection in _watchers.GetValueOrDefault(node)?.Values ?? [])
        {
            if (MayWatch(connection.Actor, _paths[node]))
            {
                connection.Push(message);
            }
        }
    }

    private async Task Renew(string node, ConcurrentDictionary<string, LiveConnection> watchers)
    {
        try
        {
            if (!watchers.IsEmpty)
            {
                await Subscribe(node);
            }
            else if (_watchers.TryRemove(KeyValuePair.Create(node, watchers)))
            {
                await Unsubscribe(node);
            }
        }
        catch (Exception fault)
        {
            logger.Fault(fault, $"Renewing the watch on {node}", LogLevel.Warning);
        }
    }
}
