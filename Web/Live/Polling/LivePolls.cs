using System.Collections.Concurrent;
using System.Security.Cryptography;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Platform.Http;
using Platform.Organisation;
using Platform.Sockets;

namespace Web.Live;

/// <summary>The identity and IP address of a client that has negotiated a connection.</summary>
public sealed record PollCaller(string Member, string Session, TokenScope[]? Scopes, string Address);

/// <summary>
/// Holds this web node's long-polling connections, SignalR's fallback for clients without a WebSocket. A connection's
/// id begins with the name of the node that negotiated it, and other nodes forward its requests there through a router
/// grain. Only the session that negotiated a connection can use it.
/// </summary>
public sealed class LivePolls(
    IServiceProvider services,
    IGrainFactory grains,
    SocketAdmission admission,
    IHostApplicationLifetime lifetime,
    LiveOptions options,
    LiveMeter meter
) : IPollHost
{
    private const int NameLength = 16;
    private const int IdLength = NameLength + 32;

    /// <summary>A negotiated id is valid this long, as a client may first try a WebSocket in vain.</summary>
    private const long OfferMilliseconds = 120_000;
    private static readonly TimeSpan RouterTimeout = TimeSpan.FromSeconds(3);

    /// <summary>The wait for the answer to a forwarded request. It is longer than another node holds a poll open.</summary>
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(25);

    private readonly string _nodeName = RandomNumberGenerator.GetHexString(NameLength, lowercase: true);
    private readonly ConcurrentDictionary<string, (PollCaller Caller, long At)> _offers = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, PollConnection> _connections = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<long, (string Node, TaskCompletionSource<LongPollAnswer> Answer)> _forwarded =
        new();

    /// <summary>A ticket numbers a forwarded request, so that its answer can be matched to it.</summary>
    private long _lastTicket;

    private IPollHost Reference => field ??= grains.CreateObjectReference<IPollHost>(this);
    private IPollRouterGrain Router => grains.GetCachedGrain<IPollRouterGrain>(IPollRouterGrain.Key);

    /// <summary>Returns the id under which the first poll opens a connection.</summary>
    public async Task<string> OfferAsync(PollCaller caller)
    {
        var id = _nodeName + RandomNumberGenerator.GetHexString(IdLength - NameLength, lowercase: true);
        _offers[id] = (caller, Environment.TickCount64);
        // Ignore a failure, because a client that goes on to use a WebSocket needs no router.
        await Register().WaitAsync(RouterTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return id;
    }

    /// <summary>Answers the request here, or forwards it to the node that holds the connection.</summary>
    public async Task<LongPollAnswer> RouteAsync(LongPollCall request, CancellationToken requestAborted)
    {
        if (request.Connection.Length != IdLength || request.Connection.StartsWith(_nodeName, StringComparison.Ordinal))
        {
            return await AnswerAsync(request, requestAborted);
        }

        var (node, ticket) = (request.Connection[..NameLength], Interlocked.Increment(ref _lastTicket));
        var answer = new TaskCompletionSource<LongPollAnswer>(TaskCreationOptions.RunContinuationsAsynchronously);
        _forwarded[ticket] = (node, answer);
        try
        {
            return await Router.Forward(node, request, Reference, ticket)
                ? await answer.Task.WaitAsync(AnswerTimeout, lifetime.ApplicationStopping)
                : LongPollAnswer.Unknown;
        }
        catch (Exception fault) when (fault is OrleansException or TimeoutException or OperationCanceledException)
        {
            // The other node or the router's silo is stopping or has stopped.
            return LongPollAnswer.Unknown;
        }
        finally
        {
            _forwarded.TryRemove(ticket, out _);
        }
    }

    /// <summary>Handles a request that another node, <paramref name="asker"/>, has forwarded here, and replies through the router.</summary>
    Task IPollHost.Asked(LongPollCall request, IPollHost asker, long ticket)
    {
        // Observer calls run one at a time, and the next must not wait for a poll that is being held open.
        Task.Run(async () => await Router.Reply(asker, ticket, await AnswerAsync(request, CancellationToken.None)))
            .Ignore();
        return Task.CompletedTask;
    }

    Task IPollHost.Answered(long ticket, LongPollAnswer answer)
    {
        if (_forwarded.TryGetValue(ticket, out var waiting))
        {
            waiting.Answer.TrySetResult(answer);
        }

        return Task.CompletedTask;
    }

    /// <summary>Renews this node's registration with the router, and gives up requests forwarded to nodes that are no longer registered.</summary>
    public async Task Register()
    {
        if (_connections.IsEmpty && _offers.IsEmpty && _forwarded.IsEmpty)
        {
            return;
        }

        var waiting = _forwarded.Values;
        var registeredNodes = await Router.Register(_nodeName, Reference);
        foreach (var (_, answer) in waiting.Where(request => !registeredNodes.Contains(request.Node)))
        {
            answer.TrySetResult(LongPollAnswer.Unknown);
        }
    }

    /// <summary>Drops expired ids and dead connections, and sends the heartbeats that are due. Call it once a second.</summary>
    public void CheckHeartbeats() => CheckHeartbeats(Environment.TickCount64);

    internal void CheckHeartbeats(long now)
    {
        foreach (var offer in _offers.Where(offer => now - offer.Value.At > OfferMilliseconds))
        {
            _offers.TryRemove(offer);
        }

        foreach (var (id, connection) in _connections)
        {
            if (!connection.SendHeartbeatOrAbort(now))
            {
                _connections.TryRemove(id, out _);
            }
        }
    }

    public void CloseAll()
    {
        _offers.Clear();
        foreach (var (_, connection) in _connections)
        {
            connection.Abort();
        }
    }

    private async Task<LongPollAnswer> AnswerAsync(LongPollCall request, CancellationToken requestAborted)
    {
        if (
            !_connections.TryGetValue(request.Connection, out var connection)
            || ((LiveCaller)connection.Caller).Session != request.Session
        )
        {
            return request.Action == PollAction.Receive && TryOpen(request)
                ? LongPollAnswer.Empty
                : LongPollAnswer.Unknown;
        }

        switch (request.Action)
        {
            case PollAction.Receive:
                return await connection.ReceiveAsync(request.Number, requestAborted);
            case PollAction.Send:
                return await connection.SendAsync(request.Body);
            default:
                connection.Abort();
                return LongPollAnswer.Empty;
        }
    }

    /// <summary>Opens the connection at its first poll, if this session negotiated the id and its address may have another.</summary>
    private bool TryOpen(LongPollCall request)
    {
        var id = request.Connection;
        if (
            !_offers.TryGetValue(id, out var offer)
            || offer.Caller.Session != request.Session
            || !_offers.TryRemove(id, out _)
            || !admission.TryEnter(offer.Caller.Address)
        )
        {
            return false;
        }

        var connection = _connections[id] = new PollConnection(id, new PollMailbox())
        {
            Caller = new LiveCaller(offer.Caller.Member, offer.Caller.Session, offer.Caller.Scopes),
            PingsOften = options.IsInCluster,
        };
        // The connection must not keep this request's context alive.
        using (ExecutionContext.SuppressFlow())
        {
            Task.Run(() => ServeAsync(connection, offer.Caller.Address)).Ignore();
        }

        return true;
    }

    private async Task ServeAsync(PollConnection connection, string address)
    {
        meter.Polling(1);
        try
        {
            await services.GetRequiredService<HubConnectionHandler<ActivityHub>>().OnConnectedAsync(connection);
        }
        finally
        {
            meter.Polling(-1);
            admission.Leave(address);
            await connection.CloseAsync();
        }
    }
}
