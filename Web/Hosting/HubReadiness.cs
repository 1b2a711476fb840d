using Microsoft.Extensions.Hosting;

namespace Web.Hosting;

/// <summary>Whether this node takes visitors: from the end of its start to the beginning of its stop, unless it is cut off.</summary>
public sealed class HubReadiness(IHostApplicationLifetime lifetime)
{
    /// <summary>It cannot reach the database or the silos, while other nodes can.</summary>
    public bool IsCutOff { get; set; }

    public bool Ready =>
        !IsCutOff
        && lifetime.ApplicationStarted.IsCancellationRequested
        && !lifetime.ApplicationStopping.IsCancellationRequested;
}
