using System.Security.Cryptography;

namespace Platform.Sockets;

/// <summary>
/// Limits the handshakes that a server accepts per second, and the connections that one IP address holds. A client over
/// a limit is rejected before anything is read for it, and retries after a random delay. Thousands that reconnect after
/// a restart thus come in one after another instead of all failing together. Only authenticated clients use up the
/// server's shared rate; the others count only against their own address.
/// </summary>
public sealed class SocketAdmission(ISocketOptions options, TimeProvider time)
{
    /// <summary>The handshakes per second from one address that are not authenticated, or not yet.</summary>
    public const int MaxUnauthenticated = 200;
    private const long SecondMilliseconds = 1_000;
    private const int MinRetrySeconds = 1,
        MaxRetrySeconds = 10;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, int> _addresses = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _unauthenticated = new(StringComparer.Ordinal);
    private long _second = Now(time);
    private double _spent;
    private long _filledAt = Now(time);

    /// <summary>
    /// Counts a handshake before it is authenticated. Returns false if the server's rate is used up, or if the address
    /// has sent too many unauthenticated handshakes.
    /// </summary>
    public bool TryBeginHandshake(string address)
    {
        lock (_gate)
        {
            var now = Now(time);
            if (now - _second >= SecondMilliseconds)
            {
                _unauthenticated.Clear();
                _second = now;
            }

            var unauthenticated = _unauthenticated.GetValueOrDefault(address);
            if ((options.HandshakesPerCore > 0 && unauthenticated >= MaxUnauthenticated) || IsSpent(now))
            {
                return false;
            }

            _unauthenticated[address] = unauthenticated + 1;
            return true;
        }
    }

    /// <summary>
    /// Moves a handshake that has been authenticated from its address's count to the server's shared rate. Returns
    /// false if that rate is used up.
    /// </summary>
    public bool TryAdmitAuthenticated(string address)
    {
        lock (_gate)
        {
            _unauthenticated[address] = Math.Max(0, _unauthenticated.GetValueOrDefault(address) - 1);
            if (IsSpent(Now(time)))
            {
                return false;
            }

            _spent++;
            return true;
        }
    }

    /// <summary>
    /// Counts a connection for an address, until <see cref="Leave"/> is called. Returns false if the address is at its
    /// limit.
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

    /// <summary>Returns a random delay in whole seconds, so that rejected clients do not all retry together.</summary>
    public static TimeSpan RetryAfter() =>
        TimeSpan.FromSeconds(RandomNumberGenerator.GetInt32(MinRetrySeconds, MaxRetrySeconds + 1));

    private static long Now(TimeProvider time) => (long)time.GetElapsedTime(0).TotalMilliseconds;

    // This is a token bucket: it first refills for the time that has passed.
    private bool IsSpent(long now)
    {
        var rate = options.HandshakesPerCore * Environment.ProcessorCount;
        _spent = Math.Max(0, _spent - (rate * (now - _filledAt) / (double)SecondMilliseconds));
        _filledAt = now;
        return rate > 0 && _spent + 1 > rate;
    }
}
