namespace Platform.Storage.Queries;

/// <summary>
/// Tells whether work should wait a moment to be done together with others'. One caller who asks again and again never gets
/// company, so after a few waits in vain it is only tried now and then. For one thread at a time.
/// </summary>
internal sealed class Batching(TimeSpan wait, TimeProvider time)
{
    internal const int MaxVain = 6;

    /// <summary>So a lone caller loses a twentieth of the time.</summary>
    internal const int WaitsSkipped = 20;

    private int _vain;
    private long _triedAt;

    public bool IsLikely => _vain < MaxVain || time.GetElapsedTime(_triedAt) >= wait * WaitsSkipped;

    /// <summary>A wait ended with so many callers.</summary>
    public void Found(int callers)
    {
        if (callers > 0)
        {
            (_vain, _triedAt) = (callers == 1 ? Math.Min(_vain + 1, MaxVain) : 0, time.GetTimestamp());
        }
    }
}
