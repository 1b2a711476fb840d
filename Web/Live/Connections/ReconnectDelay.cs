using System.Security.Cryptography;

namespace Web.Live;

/// <summary>
/// Chooses the milliseconds after which a client that the server disconnects may reconnect. The delay is random, so
/// that thousands do not return at once.
/// </summary>
public static class ReconnectDelay
{
    private const int MinMilliseconds = 1_000;
    private const int MaxMilliseconds = 10_000;
    private const int MaxDrainMilliseconds = 5_000;

    /// <summary>A short delay, for clients that have been waiting for seconds already.</summary>
    public static int Soon() => RandomNumberGenerator.GetInt32(1, 2 * MinMilliseconds);

    /// <summary>The delay for this reason. Zero means that the client must not reconnect automatically.</summary>
    public static int ReturnAfter(ByeCode code) =>
        code.Code switch
        {
            "signed-out" or "too-many-connections" => 0,
            "draining" => RandomNumberGenerator.GetInt32(MinMilliseconds, MaxDrainMilliseconds),
            _ => RandomNumberGenerator.GetInt32(MinMilliseconds, MaxMilliseconds),
        };
}
