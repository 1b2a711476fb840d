using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Platform.Http;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// Serves requests to watch a room's live video on this node, by WebSocket or long poll. It starts a
/// <see cref="FeedRelay"/> for a room's first viewer, and ends it a while after the last has left.
/// </summary>
public sealed class FeedRelays(
    LiveOptions options,
    IGrainFactory grains,
    TrafficBudget budget,
    IHostApplicationLifetime lifetime,
    TimeProvider time,
    ILogger<FeedRelays> log
) : IWebFeature
{
    public const string ContentType = "application/octet-stream";

    /// <summary>How long a relay without viewers is kept: longer than the pause between two polls.</summary>
    private const long EmptyMilliseconds = 10_000;
    private static readonly TimeSpan MaxPoll = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, (FeedRelay Relay, long UsedAt)> _relays = new(StringComparer.Ordinal);

    /// <summary>Answers a WebSocket handshake or one long poll.</summary>
    /// <param name="pass">The viewer's permission to watch, or null if they have none.</param>
    /// <param name="after">For a poll, the last frame of each feed that the page has.</param>
    /// <param name="list">For a poll, the tag of the last feed list that the page has.</param>
    public async Task<IResult> Serve(HttpContext context, FeedPass? pass, string? after, string? list)
    {
        var refusal = pass is null ? CommonRefusals.NotFound : await pass.Renew(time.Milliseconds());
        if (refusal is not null)
        {
            return Answers.Refused(refusal);
        }

        if (context.WebSockets.IsWebSocketRequest && context.Features.Get<SocketHandover>() is { } handover)
        {
            await Accept(context, handover, pass!);
            return Results.Empty;
        }

        var viewer = new PollViewer(pass!) { SentListTag = list };
        if (!viewer.TryStartAfter(after))
        {
            return Answers.Refused(CommonRefusals.Invalid);
        }

        using var timeout = new CancellationTokenSource(MaxPoll, time);
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, context.RequestAborted);
        await using var ending = waiting.Token.Register(viewer.End);
        await Watch(viewer, () => viewer.Answer);
        var messages = await viewer.Answer;
        return Results.Stream(
            async body =>
            {
                foreach (var message in messages)
                {
                    await body.WriteAsync(message.Payload, context.RequestAborted);
                }
            },
            ContentType
        );
    }

    /// <summary>As with the live socket, the request ends with the handshake (<see cref="SocketHandover"/>).</summary>
    private async Task Accept(HttpContext context, SocketHandover handover, FeedPass pass)
    {
        context.Response.Headers.Clear();
        _ = await context.WebSockets.AcceptWebSocketAsync(
            new WebSocketAcceptContext { KeepAliveInterval = TimeSpan.Zero }
        );
        handover.To(transport =>
        {
            var viewer = new SocketViewer(pass, transport);
            return Watch(viewer, viewer.ReadAsync);
        });
    }

    private async Task Watch(FeedViewer viewer, Func<Task> until)
    {
        var relay = Enter(viewer);
        await using var stopping = lifetime.ApplicationStopping.Register(viewer.End);
        try
        {
            await until();
        }
        finally
        {
            relay.Fan.Remove(viewer);
        }
    }

    private FeedRelay Enter(FeedViewer viewer)
    {
        var id = viewer.Pass.Gathering;
        lock (_relays)
        {
            var isNew = !_relays.TryGetValue(id, out var held);
            var relay = isNew ? new FeedRelay(id, options.Node, grains, budget, time, log) : held.Relay;
            _relays[id] = (relay, time.Milliseconds());
            relay.Fan.Add(viewer);
            relay.SignalLoop();
            if (isNew)
            {
                // The relay outlives the request, and must not keep its context in memory.
                using var flow = ExecutionContext.SuppressFlow();
                _ = Task.Run(() => relay.RunAsync(() => TryRetire(id)));
            }

            return relay;
        }
    }

    private bool TryRetire(string id)
    {
        lock (_relays)
        {
            var (relay, usedAt) = _relays[id];
            var now = time.Milliseconds();
            if (relay.Fan.Viewers.Length > 0)
            {
                _relays[id] = (relay, now);
                return false;
            }

            return (now - usedAt >= EmptyMilliseconds || lifetime.ApplicationStopping.IsCancellationRequested)
                && _relays.Remove(id);
        }
    }
}
