namespace Grains.Gatherings;

/// <summary>
/// Estimates whether an Opus packet holds sound, from its first bytes and its length, without decoding it (RFC 6716).
/// </summary>
internal static class OpusPacket
{
    private const int FirstHybridConfiguration = 12;
    private const int FirstCeltConfiguration = 16;

    /// <summary>At 20 kbit/s, libopus takes up to 20 bytes for silence, and 29 or more for a plain tone.</summary>
    private const int MaxSilentBytes = 26;

    /// <summary>Whether a page can play it, and it holds more than silence.</summary>
    public static bool HasSound(ReadOnlySpan<byte> opus)
    {
        if (opus.Length < 3 || Milliseconds(opus) != SoundPackets.PacketMilliseconds)
        {
            return false;
        }

        // A frame of the speech layer begins with its flag for voice activity (§4.2.3).
        var isOneSpeechFrame = opus[0] >> 3 < FirstCeltConfiguration && (opus[0] & 3) == 0;
        return opus.Length > MaxSilentBytes || (isOneSpeechFrame && (opus[1] & 0x80) != 0);
    }

    /// <summary>The packet's duration, from its table-of-contents byte (§3.1).</summary>
    private static double Milliseconds(ReadOnlySpan<byte> opus)
    {
        var configuration = opus[0] >> 3;
        ReadOnlySpan<double> lengths =
            configuration < FirstHybridConfiguration ? [10, 20, 40, 60]
            : configuration < FirstCeltConfiguration ? [10, 20, 10, 20]
            : [2.5, 5, 10, 20];
        var frames = (opus[0] & 3) switch
        {
            0 => 1,
            3 => opus[1] & 0x3F,
            _ => 2,
        };
        return frames * lengths[configuration & 3];
    }
}
