using System.Threading.Channels;

namespace Platform.Notifications;

/// <summary>
/// Lets calls wait their turn, so that a provider sees at most so many within any span of time. A turn is free again
/// one span after its answer, because the provider may have counted the call at any moment before that.
/// </summary>
internal sealed class CallPace
{
    private readonly Channel<long?> _answeredAt = Channel.CreateUnbounded<long?>();
    private readonly TimeSpan _span;
    private readonly TimeProvider _clock;

    public CallPace(int limit, TimeSpan span, TimeProvider clock)
    {
        (_span, _clock) = (span, clock);
        for (var turn = 0; turn < limit; turn++)
        {
            _answeredAt.Writer.TryWrite(null);
        }
    }

    public async Task<T> Run<T>(Func<Task<T>> call)
    {
        var last = await _answeredAt.Reader.ReadAsync();
        try
        {
            if (last is { } at && _span - _clock.GetElapsedTime(at) is { Ticks: > 0 } wait)
            {
                await Task.Delay(wait, _clock);
            }

            return await call();
        }
        finally
        {
            _answeredAt.Writer.TryWrite(_clock.GetTimestamp());
        }
    }
}
