using Microsoft.Extensions.Hosting;

namespace Web.Hosting;

/// <summary>
/// Says whether this web node accepts visitors, for the health checks: it has started, is not stopping and is not cut
/// off.
/// </summary>
public sealed class HubReadiness(IHostApplicationLifetime lifetime)
{
    /// <summary>Whether this node cannot reach the database or the Orleans silos, while other nodes can.</summary>
    public bool IsCutOff { get; set; }

    public bool Ready =>
        !IsCutOff
        && lifetime.ApplicationStarted.IsCancellationRequested
        && !lifetime.ApplicationStopping.IsCancellationRequested;
}
