namespace Platform.Core;

/// <summary>Sound or video that plays on both Android and iPhone: MP4 (H.264/AAC), M4A, MP3 or, in the client, Ogg Opus.</summary>
public sealed record Recording(string ContentType, double Duration, bool IsHdr = false)
{
    public bool IsVideo => ContentType.StartsWith("video/", StringComparison.Ordinal);

    /// <summary>Rounded, because encoders pad a recording by a frame or two.</summary>
    public int Seconds => (int)Math.Clamp(Math.Round(Duration), 1, int.MaxValue);

    /// <summary>Erases where a camera says the video was taken, which is often the member's home.</summary>
    public static void RemoveLocation(Stream file)
    {
        try
        {
            new Mp4Probe(file).RemoveLocation();
        }
        catch (InvalidDataException)
        {
            // Not MP4, or damaged. Whether it is accepted is decided elsewhere.
        }
    }

    /// <summary>An HEVC video in MP4 or QuickTime, which has to be converted first. Null for any other file.</summary>
    public static Recording? ProbeHevc(Stream file)
    {
        try
        {
            return new Mp4Probe(file, hevc: true).Read() is { IsVideo: true } video ? video : null;
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>
    /// Reads the format, codecs and length from the file's structure, without decoding it. Null for any other or a
    /// damaged file.
    /// </summary>
    public static Recording? Probe(Stream file)
    {
        try
        {
            Span<byte> start = stackalloc byte[8];
            file.Position = 0;
            file.ReadExactly(start);
            return start.EndsWith("ftyp"u8) ? new Mp4Probe(file).Read()
                : start.StartsWith("OggS"u8) ? OggProbe.Read(file)
                : Mp3Probe.Read(file);
        }
        catch (Exception error) when (error is EndOfStreamException or InvalidDataException)
        {
            return null;
        }
    }
}
