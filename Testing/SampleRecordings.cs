namespace Testing;

/// <summary>Real sound and video files. Those in <c>Recordings/</c> were made with ffmpeg and last two seconds unless their name says otherwise.</summary>
public static class SampleRecordings
{
    public static byte[] Read(string name) => File.ReadAllBytes(Path.Combine(Repository.Root(), "Testing", "Recordings", name));

    /// <summary>Silence as MP3, in frames of 36 bytes and 36 ms.</summary>
    public static byte[] Mp3(int seconds)
    {
        byte[] frame = [0xFF, 0xF3, 0x18, 0xC0, .. new byte[32]];
        return [.. Enumerable.Repeat(frame, seconds * 1000 / 36).SelectMany(static bytes => bytes)];
    }

    /// <summary>A video that an empty box at its end brings to exactly this size.</summary>
    public static byte[] Video(int bytes)
    {
        byte[] video = [.. Read("h264.mp4"), 0, 0, 0, 0, .. "free"u8];
        Array.Resize(ref video, bytes);
        return video;
    }
}
