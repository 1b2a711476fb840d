using System.Runtime;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Platform.Http;
using Platform.Organisation;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// The background service of a web node (gateway). It keeps the node registered with the cluster's gateway directory
/// and runs all periodic upkeep from one timer. Each duty is tried separately and again at its next tick, so one
/// failure holds up no other. On shutdown, clients are told to reconnect at a random moment and get a short time to
/// disconnect.
/// </summary>
public sealed class GatewayNode(
    LiveOptions options,
    ILiveGrains grains,
    GatewayListener listener,
    HubConnections connections,
    LiveSockets sockets,
    LivePolls longPolls,
    RelayDirectory relays,
    Visits visits,
    OnlineReports online,
    BranchWatches branches,
    ParticipationWatches participation,
    SessionWatch sessions,
    RightsWatch rights,
    WebNodeFigures figures,
    ActorReader actors,
    StudyWatch study,
    ReflectionWatches reflections,
    ReadingReports readers,
    IHostApplicationLifetime lifetime,
    Pace pace,
    AdmissionQueue admission,
    LiveMeter meter,
    TimeProvider time,
    ILogger<GatewayNode> logger
) : BackgroundService
{
    public static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(250);
    public const int TicksPerSecond = 4;

    /// <summary>How often the reports of who is online and the watches on branches are renewed.</summary>
    private static readonly int TicksPerRenewal = (int)(BranchReports.RenewEvery / TickInterval);
    private static readonly TimeSpan MaxDrain = TimeSpan.FromSeconds(10);

    /// <summary>
    /// From this many sockets on, the heap is so large that a blocking garbage collection is heard as a gap in the
    /// sound.
    /// </summary>
    private const int MinSocketsForLowLatency = 1_000;

    /// <summary>
    /// From this many connections in rooms on, heavy background work yields to the rooms. Fewer need only the half core
    /// that it leaves them anyway.
    /// </summary>
    private const int MinSeatsForPriority = 50;

    private IGatewayObserver? _listener;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        _listener = grains.Observe<IGatewayObserver>(listener);
        connections.DeviceConnected += visits.RecordConnection;
        connections.MemberChanged += online.Changed;
        connections.Left += branches.Unwatch;
        connections.Left += participation.Unwatch;
        connections.Left += reflections.Unwatch;
        sessions.Start();
        meter.ShowPace(() => relays.All.Max(static relay => (long?)relay.Fan.Interval) ?? 0);
        lifetime.ApplicationStopping.Register(Drain);
        return base.StartAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TickInterval, time);
        // These hold the latest run of each asynchronous duty.
        var grainDuties = Task.CompletedTask;
        var checkingSessions = Task.CompletedTask;
        var checkingStudy = Task.CompletedTask;
        var checkingReflections = Task.CompletedTask;
        var checkingRights = Task.CompletedTask;
        var registeringPolls = Task.CompletedTask;
        var nextRenewal = 0L;
        for (var tick = 0L; ; tick++)
        {
            // Pace sets how often rooms send, from the node's load. Heavy background work gets only the time that the
            // live rooms leave, so it does not count as load.
            pace.Adjust(Environment.CpuUsage.TotalTime - HeavyWork.Processor, admission.Waiting);
            Try("sweep", connections.Sweep);
            // New study items and reflections (comments) reach their readers within a second. Reflections are checked
            // less often, and wait longer on a busy node, because a change may cost a send to thousands.
            if (tick % 3 == 0)
            {
                StartUnlessRunning(ref checkingReflections, "reflections", reflections.PushChanges);
            }

            if (tick % 2 == 0)
            {
                StartUnlessRunning(ref checkingStudy, "study", study.PushChanges);
            }

            if (tick % (TicksPerSecond * sockets.HeartbeatSeconds) == 0)
            {
                Try("beat", sockets.SendHeartbeats);
                // This is the share of sockets that the node encrypts itself, which makes a send cost more.
                pace.Encrypted = sockets.Encrypted;
                AvoidLongCollections(sockets.Count >= MinSocketsForLowLatency);
            }

            if (tick % TicksPerSecond == 0)
            {
                Try("polls", longPolls.CheckHeartbeats);
                if (relays.All.Sum(static relay => relay.Fan.SeatCount) >= MinSeatsForPriority)
                {
                    HeavyWork.NoteLiveRooms();
                }

                StartUnlessRunning(ref registeringPolls, "poll router", longPolls.Register);
                // This runs apart from the duties that call grains, because ending a session must not wait for a silo.
                StartUnlessRunning(ref checkingSessions, "sessions", sessions.Check);
                StartUnlessRunning(ref checkingRights, "rights", rights.Check);
                // A duty that hangs must not be started over and over, nor hold up the sweep.
                if (grainDuties.IsCompleted)
                {
                    var isRenewal = tick >= nextRenewal;
                    nextRenewal = isRenewal ? tick + TicksPerRenewal : nextRenewal;
                    grainDuties = RunGrainDuties(isRenewal);
                }

                _ = Try("readers", () => readers.Report());
            }

            try
            {
                await timer.WaitForNextTickAsync(stoppingToken);
            }
            catch (OperationCanceledException)
            {
                return;
            }
        }
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        try
        {
            await readers.Report(all: true).WaitAsync(MaxDrain, time, cancellationToken);
            await relays.DisposeAsync().AsTask().WaitAsync(MaxDrain, time, cancellationToken);
            await grains.Directory.Leave(options.Node).WaitAsync(MaxDrain, time, cancellationToken);
        }
        catch (Exception fault)
        {
            logger.Fault(fault, "Leaving the cluster", LogLevel.Warning);
        }
    }

    internal Task Register() => grains.Directory.Register(options.Node, _listener!);

    private static void AvoidLongCollections(bool on)
    {
        // The other modes are an operator's choice.
        if (GCSettings.LatencyMode is GCLatencyMode.Interactive or GCLatencyMode.SustainedLowLatency)
        {
            GCSettings.LatencyMode = on ? GCLatencyMode.SustainedLowLatency : GCLatencyMode.Interactive;
        }
    }

    private async Task RunGrainDuties(bool renewal)
    {
        await Try("online", () => online.Report(renewal));
        await Try("relays", relays.Sweep);
        await Try("figures", figures.Report);
        await Try("register", Register);
        if (renewal)
        {
            await Try("branches", branches.Renew);
            await Try("participation", participation.Renew);
            Try("actors", () => actors.Sweep(connections.IsConnected));
        }
    }

    private void StartUnlessRunning(ref Task latestRun, string duty, Func<Task> work)
    {
        if (latestRun.IsCompleted)
        {
            latestRun = Try(duty, work);
        }
    }

    private void Try(string duty, Action work)
    {
        try
        {
            work();
        }
        catch (Exception fault)
        {
            logger.Fault(fault, $"The node's duty '{duty}'", LogLevel.Warning);
        }
    }

    private async Task Try(string duty, Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (Exception fault)
        {
            logger.Fault(fault, $"The node's duty '{duty}'", LogLevel.Warning);
        }
    }

    private void Drain()
    {
        var within = (long)Math.Max(1, (options.DrainWait < MaxDrain ? options.DrainWait : MaxDrain).TotalMilliseconds);
        var until = time.Milliseconds() + within;
        connections.Drain(within);
        while (!connections.IsEmpty && time.Milliseconds() < until)
        {
            Thread.Sleep(20);
        }

        // Close the connections that have not left by now.
        sockets.CloseAll();
        longPolls.CloseAll();
    }
}
