namespace Grains.Gatherings;

/// <summary>
/// A grain timer that calls a room's grain every <see cref="RoomLimits.TickInterval"/> and keeps it activated. Ticks do
/// not interleave with the grain's ordinary calls. Starting or stopping it twice is harmless.
/// </summary>
internal sealed class RoomTimer(IGrainBase grain, Func<Task> onTick)
{
    private IGrainTimer? _timer;

    public void Start() =>
        _timer ??= grain.RegisterGrainTimer(
            onTick,
            new GrainTimerCreationOptions(RoomLimits.TickInterval, RoomLimits.TickInterval) { KeepAlive = true }
        );

    public void Stop()
    {
        _timer?.Dispose();
        _timer = null;
    }
}
