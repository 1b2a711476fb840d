using System.Text;
using System.Text.RegularExpressions;

namespace Platform.Core;

/// <summary>Erases positions from MKV and WebM, into whose tags a converter copies them from the camera's file.</summary>
internal static partial class MatroskaGeotags
{
    private const int ShortSize = 0x80;
    private const int WindowBytes = 64 * 1024;

    /// <summary>More than the longest tag that is blanked, so that each lies wholly in one window.</summary>
    private const int OverlapBytes = 256;

    public static ReadOnlySpan<byte> Signature => [0x1A, 0x45, 0xDF, 0xA3];

    private static ReadOnlySpan<byte> TagString => [0x44, 0x87];

    public static void Remove(Stream file)
    {
        var (window, found) = (new byte[WindowBytes], false);
        for (var at = 0L; at < file.Length; at += WindowBytes - OverlapBytes)
        {
            file.Position = at;
            var part = window.AsSpan(0, file.ReadAtLeast(window, window.Length, throwOnEndOfStream: false));
            if (BlankPositions(part))
            {
                file.Position = at;
                file.Write(part);
                found = true;
            }
        }

        if (found)
        {
            MatroskaChecksums.RenewAroundTags(file);
        }
    }

    /// <summary>Blanks each tag whose value is a position, whatever the tag is called. False: there was none.</summary>
    private static bool BlankPositions(Span<byte> rest)
    {
        var found = false;
        while (rest.IndexOf(TagString) is >= 0 and var at)
        {
            rest = rest[(at + TagString.Length)..];
            if (rest is [> ShortSize and var size, (byte)'+' or (byte)'-', ..] && size - ShortSize < rest.Length)
            {
                var value = rest.Slice(1, size - ShortSize);
                if (Iso6709().IsMatch(Encoding.Latin1.GetString(value)))
                {
                    value.Fill((byte)' ');
                    found = true;
                }
            }
        }

        return found;
    }

    [GeneratedRegex("^[+-][0-9.]{4,}[+-][0-9.]{4,}")]
    private static partial Regex Iso6709();
}
