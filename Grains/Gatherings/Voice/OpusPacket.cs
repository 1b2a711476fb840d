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

    /// <summary>Whether it has the one duration that the browser client plays, and holds more than silence.</summary>
    public static bool HasSound(ReadOnlySpan<byte> opus)
    {
        if (opus.Length < 3 || Milliseconds(opus) != SoundPackets.PacketMilliseconds)
        {
            return false;
        }

        // A frame of the speech layer begins with its flag for voice activity (§4.2.3).
        var isOneSpeechFrame = ConfigurationOf(opus) < FirstCeltConfiguration && FrameCountCodeOf(opus) == 0;
        return opus.Length > MaxSilentBytes || (isOneSpeechFrame && (opus[1] & 0x80) != 0);
    }

    /// <summary>The mode of coding. Its low two bits choose the length of a frame.</summary>
    private static int ConfigurationOf(ReadOnlySpan<byte> opus) => opus[0] >> 3;

    private static int FrameCountCodeOf(ReadOnlySpan<byte> opus) => opus[0] & 3;

    /// <summary>The packet's duration, from its table-of-contents byte (§3.1).</summary>
    private static double Milliseconds(ReadOnlySpan<byte> opus)
    {
        var configuration = ConfigurationOf(opus);
        ReadOnlySpan<double> lengths =
            configuration < FirstHybridConfiguration ? [10, 20, 40, 60]
            : configuration < FirstCeltConfiguration ? [10, 20, 10, 20]
            : [2.5, 5, 10, 20];
        var frames = FrameCountCodeOf(opus) switch
        {
            0 => 1,
            3 => opus[1] & 0x3F, // The count is in the low six bits of the next byte.
            _ => 2,
        };
        return frames * lengths[configuration & 3];
    }
}
