using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Platform.Http;

namespace Web.Live;

/// <summary>
/// Holds this web node's relay (its copy of a live room) and command batcher for each room. A relay starts when it is
/// first needed and ends after it has been empty for a while. If it fails to start, the next caller tries again.
/// </summary>
public sealed class RelayDirectory(RelayServices services, ILogger<CommandBatcher> batcherLogger) : IAsyncDisposable
{
    /// <summary>How long a room without connections is kept.</summary>
    public const long EmptyMilliseconds = 30_000;

    private readonly ConcurrentDictionary<string, Lazy<Task<GatheringRelay?>>> _relays = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, CommandBatcher> _batchers = new(StringComparer.Ordinal);

    public CommandBatcher GetBatcher(string gathering) =>
        _batchers.GetOrAdd(
            gathering,
            static (id, s) =>
                new CommandBatcher(
                    id,
                    s.services.Node,
                    RoomId.IsThread(id) ? s.services.Grains.Reflections(id).Submit : s.services.Grains.Room(id).Submit,
                    s.batcherLogger
                ),
            (services, batcherLogger)
        );

    /// <summary>
    /// Returns the room's relay, starting it if needed, or null if no such room is live. Throws if the grain cannot be
    /// reached.
    /// </summary>
    public async Task<GatheringRelay?> Open(string gathering)
    {
        var starting = _relays.GetOrAdd(gathering, id => new Lazy<Task<GatheringRelay?>>(() => Start(id)));
        try
        {
            if (await starting.Value is { } relay)
            {
                return relay;
            }
        }
        catch (Exception)
        {
            _relays.TryRemove(KeyValuePair.Create(gathering, starting));
            throw;
        }

        _relays.TryRemove(KeyValuePair.Create(gathering, starting));
        return null;
    }

    /// <summary>The relays that are running.</summary>
    public IEnumerable<GatheringRelay> All => _relays.Keys.Select(Find).OfType<GatheringRelay>();

    /// <summary>The relay if it runs here already.</summary>
    public GatheringRelay? Find(string gathering) =>
        _relays.TryGetValue(gathering, out var lazy)
        && lazy is { IsValueCreated: true, Value: { IsCompletedSuccessfully: true } started }
            ? started.Result
            : null;

    /// <summary>Returns the connection's seat in a room with the room's relay, or null if the connection has not joined it.</summary>
    public (RelaySeat Seat, GatheringRelay Relay)? FindSeat(LiveConnection connection, string? gathering) =>
        Shape.Id(gathering) && connection.Seats.Find(gathering) is { } seat && Find(gathering) is { } relay
            ? (seat, relay)
            : null;

    /// <summary>Ends the relays that have been empty for long enough, and drops their idle batchers.</summary>
    public async Task Sweep()
    {
        var now = services.Time.Milliseconds();
        foreach (var (gathering, lazy) in _relays)
        {
            if (
                Find(gathering) is { IsEmpty: true } relay
                && now - relay.LastUsedAt >= EmptyMilliseconds
                && _relays.TryRemove(KeyValuePair.Create(gathering, lazy))
            )
            {
                await relay.DisposeAsync();
                if (_batchers.TryGetValue(gathering, out var batcher) && batcher.IsIdle)
                {
                    _batchers.TryRemove(KeyValuePair.Create(gathering, batcher));
                }
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var gathering in _relays.Keys)
        {
            if (Find(gathering) is { } relay && _relays.TryRemove(gathering, out _))
            {
                await relay.DisposeAsync();
            }
        }
    }

    private async Task<GatheringRelay?> Start(string gathering)
    {
        var relay = new GatheringRelay(gathering, GetBatcher(gathering), services);
        return await relay.Start() ? relay : null;
    }
}
