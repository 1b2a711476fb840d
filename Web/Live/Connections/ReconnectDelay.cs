using System.Security.Cryptography;

namespace Web.Live;

/// <summary>
/// When a client that is sent away may return: spread at random, so that thousands do not come back at once.
/// </summary>
public static class ReconnectDelay
{
    private const int MinMilliseconds = 1_000;
    private const int MaxMilliseconds = 10_000;
    private const int MaxDrainMilliseconds = 5_000;

    /// <summary>For those who have waited for seconds already.</summary>
    public static int Soon() => RandomNumberGenerator.GetInt32(1, 2 * MinMilliseconds);

    /// <summary>0: do not return by itself.</summary>
    public static int ReturnAfter(ByeCode code) =>
        code.Code switch
        {
            "signed-out" or "too-many-connections" => 0,
            "draining" => RandomNumberGenerator.GetInt32(MinMilliseconds, MaxDrainMilliseconds),
            _ => RandomNumberGenerator.GetInt32(MinMilliseconds, MaxMilliseconds),
        };
}
