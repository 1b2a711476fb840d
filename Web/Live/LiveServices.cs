using System.Diagnostics.Metrics;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Platform.Http;
using Platform.Organisation;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// Registers and maps the real-time part of a web node: the SignalR hub and everything that carries a room's events
/// from its grain to the clients' sockets.
/// </summary>
public static class LiveServices
{
    public static readonly TimeSpan MaxHandshake = TimeSpan.FromSeconds(15);

    /// <summary>A connection that sends no request for this long is closed, also between two requests.</summary>
    public static readonly TimeSpan MaxSilent = TimeSpan.FromSeconds(12);

    /// <summary>A request's headers must be complete within this time.</summary>
    public static readonly TimeSpan HeadersWithin = TimeSpan.FromSeconds(10);

    /// <summary>Concurrent calls per client, so that one waiting for a commit does not hold up a Replay.</summary>
    public const int CallsAtOnce = 4;

    /// <summary>Bytes that may wait for a slow socket before a write counts as busy.</summary>
    public const int OutboundWaiting = 64 * 1024;

    /// <summary>Connections that the kernel holds until they are accepted. One more is dropped, and tries again seconds later.</summary>
    private const int Backlog = 4_096;

    /// <summary>Needs the grain factory, AddHubStorage and TimeProvider.</summary>
    public static IServiceCollection AddHubLive(this IServiceCollection services, Action<LiveOptions>? configure = null)
    {
        services.AddOptions<LiveOptions>().Configure(o => configure?.Invoke(o));
        services.AddSingleton(p => p.GetRequiredService<IOptions<LiveOptions>>().Value);
        services.TryAddSingleton(ProcessClock.Current);
        services.TryAddSingleton<HubCalendar>();
        services.TryAddSingleton<ILiveGrains, LiveGrains>();
        services.AddMetrics();
        services.AddSingleton<LiveMeter>(static p => new LiveMeter(p.GetRequiredService<IMeterFactory>()));
        services.AddSingleton(static p => new Pace(p.GetRequiredService<TimeProvider>(), Environment.ProcessorCount));
        services.AddSingleton(static p =>
            ActivatorUtilities.CreateInstance<RelayServices>(p, p.GetRequiredService<LiveOptions>().Node)
        );
        services.AddSingleton<RelayDirectory>();
        services.AddSingleton<ActorReader>();
        services.AddSingleton<IRecentActors>(static provider => provider.GetRequiredService<ActorReader>());
        services.AddSingleton<Departures>();
        services.AddSingleton<ISignOutListener>(static p => p.GetRequiredService<Departures>());
        services.AddSingleton<RunningGatheringsCache>();
        services.AddSingleton<HubConnections>();
        services.AddSingleton<HubLifetimeManager<ActivityHub>>(static p => p.GetRequiredService<HubConnections>());
        services.AddSingleton<Visits>();
        services.AddSingleton<OnlineReports>();
        services.AddSingleton<BranchWatches>();
        services.AddSingleton<ParticipationWatches>();
        services.AddSingleton<SessionWatch>();
        services.AddSingleton<RightsWatch>();
        services.AddSingleton<MetricCollector>();
        services.AddSingleton<WebNodeFigures>();
        services.AddSingleton<GatewayListener>();
        services.AddSingleton<HubGuard>();
        services.AddSingleton<ArrivalService>();
        services.AddSingleton<RoomService>();
        services.AddSingleton<RoundService>();
        services.AddSingleton<VoiceService>();
        services.AddSingleton<PageService>();
        services.AddSingleton<ISocketOptions>(static p => p.GetRequiredService<LiveOptions>());
        // The handler is resolved at the first connection and not at startup, because SignalR then compiles every hub method.
        services.AddSingleton(static p => new LiveSockets(p.GetRequiredService<ISocketOptions>(), connection =>
            p.GetRequiredService<HubConnectionHandler<ActivityHub>>().OnConnectedAsync(connection)
        ));
        services.AddSingleton<LivePolls>();
        services.AddSingleton<SocketAdmission>();
        services.AddSingleton(static p =>
            AdmissionQueue.CreateForThisNode(p.GetRequiredService<LiveOptions>(), p.GetRequiredService<Pace>())
        );
        services.AddSingleton<WaitingLine>();
        services.AddSingleton<IVouchedLine, VouchedLine>();
        services.AddHostedService<GatewayNode>();
        services.Configure<KestrelServerOptions>(static server =>
        {
            server.Limits.MaxResponseBufferSize = OutboundWaiting;
            server.Limits.KeepAliveTimeout = MaxSilent;
            server.Limits.RequestHeadersTimeout = HeadersWithin;
        });
        // A frame is sent by the thread that wrote it, because handing it to another costs more than sending it. Code
        // that runs on a connection must therefore never block, and that includes everything that the hub calls.
        services.Configure<SocketTransportOptions>(static sockets => sockets.UnsafePreferInlineScheduling = true);
        services.Configure<SocketTransportOptions>(static sockets => sockets.Backlog = Backlog);
        services
            .AddSignalR(static hub =>
            {
                hub.EnableDetailedErrors = false;
                hub.HandshakeTimeout = MaxHandshake;
                hub.KeepAliveInterval = LiveTransport.KeepAlive;
                hub.ClientTimeoutInterval = LiveTransport.MaxSilence;
                hub.MaximumReceiveMessageSize = LiveTransport.MaxInboundFrame;
                hub.MaximumParallelInvocationsPerClient = CallsAtOnce;
                hub.StreamBufferCapacity = 1;
                hub.DisableImplicitFromServicesParameters = true;
            })
            .AddHubOptions<ActivityHub>(static hub => hub.AddFilter<HubGuard>())
            .AddJsonProtocol(static json =>
            {
                json.PayloadSerializerOptions.Converters.Add(new HubAnswerConverter());
                json.PayloadSerializerOptions.DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull;
            });
        return services;
    }

    /// <summary>
    /// Maps the hub. A caller who is not signed in, or must first set a password, gets no connection. Requires
    /// <see cref="SocketHandover.Offer"/>.
    /// </summary>
    public static IEndpointConventionBuilder MapHubLive(this IEndpointRouteBuilder endpoints, string path = "/hub")
    {
        endpoints.MapLazyPost($"{path}/negotiate", PollEndpoints.NegotiateAsync).ExcludeFromDescription();
        var sockets = endpoints.CreateApplicationBuilder();
        sockets.UseWebSockets();
        sockets.Run(Admit);
        return endpoints.Map(path, sockets.Build());
    }

    private static Task Admit(HttpContext context)
    {
        var user = context.User;
        if (user.FindFirst(Caller.MemberClaim) is null || user.FindFirst(Caller.SessionClaim) is null)
        {
            context.Response.StatusCode = StatusCodes.Status401Unauthorized;
            return Task.CompletedTask;
        }

        if (user.MustChange())
        {
            context.Response.StatusCode = StatusCodes.Status403Forbidden;
            return Task.CompletedTask;
        }

        if (OwnOrigin.IsPoll(context.Request))
        {
            return PollEndpoints.PollAsync(context);
        }

        var caller = new LiveCaller(user.Member(), user.Session(), context.Features.Get<ApiToken>()?.Scopes);
        return context.RequestServices.GetRequiredService<LiveSockets>().AcceptAsync(context, caller);
    }
}
