namespace Platform.Core;

/// <summary>
/// Counts the frames of an MP3 file. The length in its tags is ignored, because anybody can write those.
/// </summary>
internal static class Mp3Probe
{
    private const int Id3Header = 10;

    /// <summary>Room for the tags that may follow the last frame.</summary>
    private const int MaxTrailer = 4096;

    /// <summary>At least 40 minutes, which is over every limit: there is no need to read on.</summary>
    private const int MaxFrames = 100_000;
    private static readonly int[] Mpeg1Kilobits = [0, 32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320];
    private static readonly int[] Mpeg2Kilobits = [0, 8, 16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 144, 160];
    private static readonly int[] Mpeg1Rates = [44_100, 48_000, 32_000];

    public static Recording? Read(Stream file)
    {
        Span<byte> header = stackalloc byte[Id3Header];
        file.Position = 0;
        file.ReadExactly(header);
        long at = header.StartsWith("ID3"u8)
            ? Id3Header + (header[6] << 21 | header[7] << 14 | header[8] << 7 | header[9])
            : 0;
        var (length, frames, duration) = (file.Length, 0, 0.0);
        for (; frames < MaxFrames && at + header.Length <= length; frames++)
        {
            file.Position = at;
            file.ReadExactly(header);
            if (Frame(header) is not var (bytes, seconds))
            {
                break;
            }

            at += bytes;
            duration += seconds;
        }

        return frames == MaxFrames || (frames > 2 && length - at <= MaxTrailer)
            ? new Recording("audio/mpeg", duration)
            : null;
    }

    private static (int Bytes, double Seconds)? Frame(ReadOnlySpan<byte> header)
    {
        var (version, bitrate, frequency, padding) = (
            header[1] >> 3 & 3,
            header[2] >> 4,
            header[2] >> 2 & 3,
            header[2] >> 1 & 1
        );
        var isLayer3 = header[0] == 0xFF && (header[1] & 0xE6) == 0xE2;
        if (!isLayer3 || version == 1 || bitrate is 0 or 15 || frequency == 3)
        {
            return null;
        }

        var (samples, kilobits, rate) =
            version == 3
                ? (1152, Mpeg1Kilobits[bitrate], Mpeg1Rates[frequency])
                : (576, Mpeg2Kilobits[bitrate], Mpeg1Rates[frequency] / (version == 2 ? 2 : 4));
        return ((samples / 8 * kilobits * 1000 / rate) + padding, (double)samples / rate);
    }
}
