using System.Security.Cryptography;
using System.Text;

namespace Modules.Cases;

/// <summary>
/// Counts the tries of an address within a minute. It keeps only a hash under a key of this process, and drops that within two minutes.
/// It shares nothing with the other limits, where a colleague at the same address could see that somebody had used some up.
/// </summary>
internal sealed class BoxThrottle : IWebFeature, IDisposable
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private readonly byte[] _key = RandomNumberGenerator.GetBytes(32);
    private readonly Dictionary<string, Queue<long>> _tries = [];
    private readonly Lock _gate = new();
    private readonly TimeProvider _clock;
    private readonly ITimer _sweeping;

    public BoxThrottle(TimeProvider clock)
    {
        _clock = clock;
        using (ExecutionContext.SuppressFlow())
        {
            _sweeping = clock.CreateTimer(_ => Sweep(), null, Minute, Minute);
        }
    }

    internal int Held => _tries.Count;

    /// <param name="max">0 lifts the limit.</param>
    public bool Allows(string caller, int max)
    {
        var name = Convert.ToHexString(HMACSHA256.HashData(_key, Encoding.UTF8.GetBytes(caller)));
        lock (_gate)
        {
            var tries = _tries[name] = _tries.GetValueOrDefault(name) ?? new();
            if (Recent(tries) >= max)
            {
                return max == 0;
            }

            tries.Enqueue(_clock.GetTimestamp());
            return true;
        }
    }

    public void Dispose() => _sweeping.Dispose();

    private int Recent(Queue<long> tries)
    {
        while (tries.TryPeek(out var oldest) && _clock.GetElapsedTime(oldest) >= Minute)
        {
            tries.Dequeue();
        }

        return tries.Count;
    }

    private void Sweep()
    {
        lock (_gate)
        {
            foreach (var (name, _) in _tries.Where(it => Recent(it.Value) == 0))
            {
                _tries.Remove(name);
            }
        }
    }
}
