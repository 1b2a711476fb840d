using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using Platform.Sockets;
using Web.Tests.Support;

namespace Web.Tests.Faults;

/// <summary>
/// Counts this server's sockets whenever Kestrel's meter tells of a connection's end. Its count of upgraded connections is
/// of no use: that falls with the handshake, where the request ends (<see cref="SocketHandover"/>).
/// </summary>
internal sealed class OpenConnections : IDisposable
{
    private readonly MeterListener _listener = new();
    private readonly List<(long Count, TaskCompletionSource Reached)> _awaited = [];
    private readonly LiveSockets _sockets;

    public OpenConnections(HubServer server)
    {
        _sockets = server.Services.GetRequiredService<LiveSockets>();
        var scope = server.Services.GetRequiredService<IMeterFactory>();
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Name == "kestrel.connection.duration" && ReferenceEquals(instrument.Meter.Scope, scope))
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _listener.SetMeasurementEventCallback<double>((_, _, _, _) => Count());
        _listener.Start();
    }

    public Task FallTo(long count)
    {
        lock (_awaited)
        {
            var reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _awaited.Add((count, reached));
            Count();
            return reached.Task;
        }
    }

    public void Dispose() => _listener.Dispose();

    private void Count()
    {
        lock (_awaited)
        {
            _awaited
                .FindAll(awaited => _sockets.Count <= awaited.Count)
                .ForEach(static awaited => awaited.Reached.TrySetResult());
        }
    }
}
