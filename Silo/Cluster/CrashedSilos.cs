using System.Net;
using System.Net.Sockets;

namespace Silo.Cluster;

/// <summary>
/// Before a silo joins, it declares those dead that neither take a connection nor write a heartbeat. After a crash of all
/// silos nobody else would, and Orleans lets nobody join until every silo in the table has answered or is dead.
/// </summary>
internal sealed partial class CrashedSilos(
    IMembershipTable table,
    ILocalSiloDetails own,
    TimeProvider time,
    ILogger<CrashedSilos> log
) : ILifecycleParticipant<ISiloLifecycle>
{
    /// <summary>A live silo writes a heartbeat within this, and takes a connection within this.</summary>
    private static readonly TimeSpan Watched = FailureDetection.Period * 1.5;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    public void Participate(ISiloLifecycle observer) =>
        observer.Subscribe<CrashedSilos>(ServiceLifecycleStage.RuntimeInitialize, ClearAsync);

    private static async Task<bool> ListensAsync(IPEndPoint address, CancellationToken cancellation)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(address, cancellation).AsTask().WaitAsync(Watched, cancellation);
            return true;
        }
        catch (Exception fault) when (fault is SocketException or TimeoutException)
        {
            return false;
        }
    }

    private async Task ClearAsync(CancellationToken cancellation)
    {
        await table.InitializeMembershipTableAsync(tryInitTableVersion: true, cancellation);
        var others = (await table.ReadAllAsync(cancellation))
            .Members.Select(static row => row.Item1)
            .Where(entry =>
                entry.Status != SiloStatus.Dead && !entry.SiloAddress.Endpoint.Equals(own.SiloAddress.Endpoint)
            );
        await Task.WhenAll(others.Select(entry => ClearAsync(entry, cancellation)));
    }

    private async Task ClearAsync(MembershipEntry found, CancellationToken cancellation)
    {
        var began = time.GetTimestamp();
        var age = time.GetUtcNow().UtcDateTime - found.IAmAliveTime;
        var wait = TimeSpan.FromTicks(
            Math.Clamp((FailureDetection.Stale - age).Ticks, 0, FailureDetection.Stale.Ticks)
        );
        Task<bool>? listens = null;
        while (
            await table.ReadAllAsync(cancellation) is var rows
            && rows.TryGet(found.SiloAddress) is (var entry, var tag)
            && entry.Status != SiloStatus.Dead
            && entry.IAmAliveTime == found.IAmAliveTime
        )
        {
            // No sooner, because a live silo logs the knock as a failed handshake.
            var waited = time.GetElapsedTime(began);
            listens ??=
                waited >= Watched || age + waited >= Watched
                    ? ListensAsync(found.SiloAddress.Endpoint, cancellation)
                    : null;
            if (listens is not null && await listens)
            {
                return;
            }

            entry.Status = SiloStatus.Dead;
            entry.AddSuspector(own.SiloAddress, time.GetUtcNow().UtcDateTime);
            if (waited >= wait && await table.UpdateRowAsync(entry, tag, rows.Version.Next(), cancellation))
            {
                LogCleared(log, found.SiloAddress.Endpoint);
                return;
            }

            await Task.Delay(Pause, time, cancellation);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The silo at {Address} crashed, and is declared dead")]
    private static partial void LogCleared(ILogger log, IPEndPoint address);
}
