namespace Platform.Storage;

/// <summary>Counts each fault, so that an outage doesn't flood the log.</summary>
internal sealed class FaultRepeats(TimeProvider clock)
{
    public static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);
    private const int MaxFaults = 1_000;

    private readonly Dictionary<string, (long Count, long LoggedAt)> _faults = [];
    private readonly Lock _gate = new();

    /// <param name="count">How often it has occurred, including the times that were not logged.</param>
    public bool ShouldLog(string id, out long count)
    {
        lock (_gate)
        {
            var isNew = !_faults.TryGetValue(id, out var seen);
            if (isNew && _faults.Count == MaxFaults)
            {
                _faults.Clear();
            }

            var isDue = isNew || clock.GetElapsedTime(seen.LoggedAt) >= Interval;
            count = seen.Count + 1;
            _faults[id] = (count, isDue ? clock.GetTimestamp() : seen.LoggedAt);
            return isDue;
        }
    }
}
