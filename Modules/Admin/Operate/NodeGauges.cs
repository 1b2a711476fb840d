using System.Diagnostics.Metrics;
using Microsoft.Extensions.Hosting;

namespace Modules.Admin;

/// <summary>What a node stands on: its database, disk, memory, certificate and jobs. Looked at only when a collector asks.</summary>
public sealed class NodeGauges(
    IMeterFactory meters,
    HubDatabase database,
    StoreCheck store,
    OwnHttps https,
    JobMonitor jobs,
    TimeProvider clock
) : IHostedService
{
    private volatile bool _isWritable = true;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        var meter = meters.Create("hub.node");
        meter.CreateObservableGauge(
            "hub.database.writable",
            Writable,
            description: "1 while the database takes writes"
        );
        meter.CreateObservableGauge("hub.disk.used.percent", DiskUsed, description: "Of the data folder's disk");
        meter.CreateObservableGauge(
            "hub.memory.limit",
            static () => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes,
            "By",
            "The machine's memory, or the runtime's share of a container's"
        );
        meter.CreateObservableGauge(
            "hub.certificate.remaining",
            () => OfCertificate(served => served.ExpiresAt - clock.GetUtcNow()),
            "s",
            "Until the certificate that this node serves expires"
        );
        meter.CreateObservableGauge(
            "hub.certificate.warning",
            () => OfCertificate(WarningFor),
            "s",
            "With less than this remaining, somebody has to renew the certificate"
        );
        meter.CreateObservableGauge(
            "hub.job.success.age",
            () => OfJobs(job => (long?)(clock.GetUtcNow() - job.SucceededAt)?.TotalSeconds),
            "s",
            "Since a background job's last turn without a fault"
        );
        meter.CreateObservableGauge(
            "hub.job.alarm",
            () => OfJobs(static job => job.Alarm ? 1 : 0),
            description: "1 while a background job keeps failing, hangs or is silent"
        );
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>A gauge cannot wait for the database. A collector that does not call this first gets the previous answer.</summary>
    public async Task ProbeAsync() => _isWritable = await store.CanStoreAsync();

    /// <summary>A self-made certificate renews itself.</summary>
    private static TimeSpan WarningFor(ServedCertificate served) =>
        served.Source == CertificateSource.SelfMade
            ? TimeSpan.Zero
            : CertificateWatch.WarningFor(served.Own.NotAfter - served.Own.NotBefore);

    private int Writable()
    {
        var isWritable = _isWritable;
        ProbeAsync().Ignore();
        return isWritable ? 1 : 0;
    }

    /// <summary>Whole percent, as <c>df</c> counts them. Bytes would show when a confidential report was stored (ADR 19).</summary>
    private double DiskUsed()
    {
        try
        {
            return DiskSpace.From(database.Folder) is { } disk
                ? Math.Ceiling(100.0 * disk.Used / (disk.Used + disk.Free))
                : double.NaN;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // The other figures are still wanted.
            return double.NaN;
        }
    }

    private IEnumerable<Measurement<long>> OfCertificate(Func<ServedCertificate, TimeSpan> read) =>
        https.Served is { } served ? [new Measurement<long>((long)read(served).TotalSeconds)] : [];

    private IEnumerable<Measurement<long>> OfJobs(Func<JobLine, long?> read) =>
        from job in jobs.Latest
        let value = read(job)
        where value is not null
        select new Measurement<long>(value.Value, new KeyValuePair<string, object?>("name", job.Id));
}
