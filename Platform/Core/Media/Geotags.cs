namespace Platform.Core;

/// <summary>Where a camera says that a picture or video was taken, which is often the member's home.</summary>
public static class Geotags
{
    /// <summary>
    /// Erases them in place: the file keeps its length, its pixels and the note on how to turn them. Files of other
    /// kinds stay as they are.
    /// </summary>
    public static void Remove(Stream file)
    {
        if (Head(file).StartsWith(MatroskaGeotags.Signature))
        {
            MatroskaGeotags.Remove(file);
            return;
        }

        if (!IsPicture(file))
        {
            Recording.RemoveLocation(file);
            return;
        }

        var bytes = new byte[file.Length];
        file.Position = 0;
        file.ReadExactly(bytes);
        new PictureGeotags(bytes).Remove();
        file.Position = 0;
        file.Write(bytes);
    }

    /// <summary>HEIC, or another picture in its container, by the brands that the file begins with.</summary>
    public static bool IsHeif(Stream file)
    {
        var head = Head(file);
        return head[4..].StartsWith("ftyp"u8)
            && (head.IndexOf("mif1"u8) >= 0 || head[8..].StartsWith("hei"u8) || head[8..].StartsWith("avif"u8));
    }

    /// <summary>JPEG, PNG, TIFF with the raw formats built on it, GIF, WebP or HEIF.</summary>
    private static bool IsPicture(Stream file)
    {
        var head = Head(file);
        return head is [0xFF, 0xD8, 0xFF, ..] or [0x89, (byte)'P', (byte)'N', (byte)'G', ..]
            || head.StartsWith("II*\0"u8)
            || head.StartsWith("MM\0*"u8)
            || head.StartsWith("GIF8"u8)
            || (head.StartsWith("RIFF"u8) && head[8..].StartsWith("WEBP"u8))
            || (file.Length <= UploadLimits.MaxFile && IsHeif(file));
    }

    private static ReadOnlySpan<byte> Head(Stream file)
    {
        var head = new byte[48];
        file.Position = 0;
        _ = file.ReadAtLeast(head, head.Length, throwOnEndOfStream: false);
        return head;
    }
}
