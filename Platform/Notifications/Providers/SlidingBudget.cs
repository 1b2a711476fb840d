namespace Platform.Notifications;

/// <summary>Keeps to a provider's limit of so many within any span of time.</summary>
internal sealed class SlidingBudget(int limit, TimeSpan span)
{
    private readonly Lock _gate = new();
    private readonly Queue<(DateTimeOffset At, int Count)> _taken = [];

    /// <summary>Null if they fit, and are now counted. Otherwise the time from which the whole limit is free again.</summary>
    public DateTimeOffset? Take(int count, DateTimeOffset now)
    {
        lock (_gate)
        {
            while (_taken.TryPeek(out var oldest) && (now - oldest.At).Duration() >= span)
            {
                _taken.Dequeue();
            }

            if (_taken.Count > 0 && _taken.Sum(static taken => taken.Count) + count > limit)
            {
                return _taken.Last().At + span;
            }

            _taken.Enqueue((now, count));
            return null;
        }
    }
}
