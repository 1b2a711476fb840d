namespace Web.Live;

/// <summary>
/// Divides among a room's cameras the bandwidth per viewer that the shared screen leaves. If too little is left, it
/// pauses the cameras for a while.
/// </summary>
internal sealed class CameraShare
{
    /// <summary>The minimum bytes a second for one camera, about three frames.</summary>
    private const int MinRate = 4_000;
    private const long PauseMilliseconds = 10_000;

    /// <summary>The screen's rate is averaged over about this time.</summary>
    private const double MeanMilliseconds = 5_000;

    private (long At, long Bytes) _measured;
    private double _screenRate;
    private long _pausedUntil = long.MinValue;

    /// <summary>Returns the bytes a second for each camera and viewer, or 0 while the cameras are paused.</summary>
    /// <param name="rate">The total bytes a second that each viewer can be sent.</param>
    /// <param name="screenBytes">The bytes received from the current screen so far.</param>
    public int Measure(int rate, long screenBytes, int cameras, long now)
    {
        _screenRate *= Math.Exp((_measured.At - now) / MeanMilliseconds);
        _screenRate += Math.Max(0, screenBytes - _measured.Bytes) * 1_000 / MeanMilliseconds;
        if (screenBytes == 0)
        {
            _screenRate = 0;
        }

        _measured = (now, screenBytes);
        var share = (int)((rate - _screenRate) / Math.Max(1, cameras));
        if (share < MinRate && cameras > 0)
        {
            _pausedUntil = now + PauseMilliseconds;
        }

        return now < _pausedUntil ? 0 : Math.Max(MinRate, share);
    }
}
