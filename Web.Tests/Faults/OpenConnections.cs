using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Faults;

/// <summary>How many connections this server's Kestrel holds, by its own meter.</summary>
internal sealed class OpenConnections : IDisposable
{
    private readonly MeterListener _listener = new();
    private readonly List<(long Count, TaskCompletionSource Reached)> _awaited = [];
    private long _open;

    public OpenConnections(HubServer server)
    {
        // Those open already are not told again.
        _open = server.Services.GetRequiredService<HubConnections>().All.Count;
        var scope = server.Services.GetRequiredService<IMeterFactory>();
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Name == "kestrel.upgraded_connections" && ReferenceEquals(instrument.Meter.Scope, scope))
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _listener.SetMeasurementEventCallback<long>((_, change, _, _) => Change(change));
        _listener.Start();
    }

    public Task FallTo(long count)
    {
        lock (_awaited)
        {
            var reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _awaited.Add((count, reached));
            Change(0);
            return reached.Task;
        }
    }

    public void Dispose() => _listener.Dispose();

    private void Change(long by)
    {
        lock (_awaited)
        {
            _open += by;
            _awaited
                .FindAll(awaited => _open <= awaited.Count)
                .ForEach(static awaited => awaited.Reached.TrySetResult());
        }
    }
}
