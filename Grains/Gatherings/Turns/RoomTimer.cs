namespace Grains.Gatherings;

/// <summary>Calls a room's grain every <see cref="RoomLimits.TickInterval"/>, and keeps it active meanwhile.</summary>
internal sealed class RoomTimer(IGrainBase grain, Func<Task> beat)
{
    private IGrainTimer? _timer;

    public void Start() =>
        _timer ??= grain.RegisterGrainTimer(
            beat,
            new GrainTimerCreationOptions(RoomLimits.TickInterval, RoomLimits.TickInterval) { KeepAlive = true }
        );

    public void Stop()
    {
        _timer?.Dispose();
        _timer = null;
    }
}
