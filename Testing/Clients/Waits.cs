using System.Diagnostics;

namespace Testing;

/// <summary>How long a member has gone without a message of their own being acknowledged and coming back to them.</summary>
public sealed class Waits
{
    private readonly Lock _gate = new();
    private TaskCompletionSource _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _since = Stopwatch.GetTimestamp();
    private long _awaited;

    /// <summary>Since <see cref="Begin"/>, among the waits that are over.</summary>
    public TimeSpan Longest { get; private set; }

    /// <summary>Completes when the wait that is running ends.</summary>
    public Task Next => Volatile.Read(ref _next).Task;

    public void Begin()
    {
        lock (_gate)
        {
            (_since, Longest) = (Stopwatch.GetTimestamp(), TimeSpan.Zero);
        }
    }

    internal void Acknowledged(long seq)
    {
        lock (_gate)
        {
            _awaited = _awaited == 0 ? seq : _awaited;
        }
    }

    internal void Received(long last)
    {
        lock (_gate)
        {
            if (_awaited == 0 || last < _awaited)
            {
                return;
            }

            var wait = Stopwatch.GetElapsedTime(_since);
            (_since, _awaited, Longest) = (Stopwatch.GetTimestamp(), 0, wait > Longest ? wait : Longest);
            Interlocked.Exchange(ref _next, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
        }
    }
}
