using System.Security.Cryptography;

namespace Platform.Sockets;

/// <summary>
/// How many handshakes a node takes on: so many a second, so many at once of one address. Whoever is too many is told
/// when to try again, at a random moment, before anything is read for them: thousands who come back after a restart come in one
/// after the other instead of all failing together. What all share is spent by members alone: who has no session spends
/// what the own address has.
/// </summary>
public sealed class SocketAdmission(ISocketOptions options, TimeProvider time)
{
    /// <summary>Handshakes of one address in a second whose session is not known, or not yet.</summary>
    public const int MaxStrangers = 200;
    private const long SecondMilliseconds = 1_000;
    private const int MinRetrySeconds = 1,
        MaxRetrySeconds = 10;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, int> _addresses = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _strangers = new(StringComparer.Ordinal);
    private long _second = Now(time);
    private double _spent;
    private long _filledAt = Now(time);

    /// <summary>
    /// Whether it is worth finding out who knocks; false: the node has no handshake left, or the address is a flood of
    /// strangers.
    /// </summary>
    public bool TryKnock(string address)
    {
        lock (_gate)
        {
            var now = Now(time);
            if (now - _second >= SecondMilliseconds)
            {
                _strangers.Clear();
                _second = now;
            }

            var strangers = _strangers.GetValueOrDefault(address);
            if ((options.HandshakesPerCore > 0 && strangers >= MaxStrangers) || IsSpent(now))
            {
                return false;
            }

            _strangers[address] = strangers + 1;
            return true;
        }
    }

    /// <summary>
    /// Takes a handshake of this second for a member, who is no stranger any more; false: there is none left.
    /// </summary>
    public bool TryTake(string address)
    {
        lock (_gate)
        {
            _strangers[address] = Math.Max(0, _strangers.GetValueOrDefault(address) - 1);
            if (IsSpent(Now(time)))
            {
                return false;
            }

            _spent++;
            return true;
        }
    }

    /// <summary>
    /// Takes one of an address's connections; false: it has as many as it may. Give it back with <see cref="Leave"/>.
    /// </summary>
    public bool TryEnter(string address)
    {
        lock (_gate)
        {
            var held = _addresses.GetValueOrDefault(address);
            if (options.ConnectionsPerAddress > 0 && held >= options.ConnectionsPerAddress)
            {
                return false;
            }

            _addresses[address] = held + 1;
            return true;
        }
    }

    public void Leave(string address)
    {
        lock (_gate)
        {
            if (--_addresses[address] == 0)
            {
                _addresses.Remove(address);
            }
        }
    }

    /// <summary>
    /// When to try again: a whole second at random, so that those turned away do not return together.
    /// </summary>
    public static TimeSpan RetryAfter() =>
        TimeSpan.FromSeconds(RandomNumberGenerator.GetInt32(MinRetrySeconds, MaxRetrySeconds + 1));

    private static long Now(TimeProvider time) => (long)time.GetElapsedTime(0).TotalMilliseconds;

    // What was spent comes back with time.
    private bool IsSpent(long now)
    {
        var rate = options.HandshakesPerCore * Environment.ProcessorCount;
        _spent = Math.Max(0, _spent - (rate * (now - _filledAt) / (double)SecondMilliseconds));
        _filledAt = now;
        return rate > 0 && _spent + 1 > rate;
    }
}
