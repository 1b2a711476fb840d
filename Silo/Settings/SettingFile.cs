using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Microsoft.Extensions.Configuration;
using Platform.Core;

namespace Silo.Settings;

/// <summary>The keys and values of a JSON file, in the encodings in which Windows' editors save it.</summary>
internal static class SettingFile
{
    private const string SaveAsUtf8 = "its encoding cannot be read; save it as UTF-8 (请另存为 UTF-8 编码)";

    /// <exception cref="JsonException">It is not JSON.</exception>
    /// <exception cref="FormatException">Its encoding is unknown, or it has a key twice.</exception>
    public static List<KeyValuePair<string, string?>> Read(byte[] bytes)
    {
        // UTF-16 without a byte order mark.
        if (bytes is [0, not 0, ..] or [not 0, 0, ..])
        {
            throw new FormatException(SaveAsUtf8);
        }

        if (Utf8.IsValid(bytes))
        {
            return Parse(bytes);
        }

        try
        {
            return ParseIfWhole(bytes) ?? Parse(Encoding.UTF8.GetBytes(TableText.Decode(bytes).Text));
        }
        catch (TableException fault)
        {
            throw new FormatException(SaveAsUtf8, fault);
        }
    }

    /// <summary>
    /// Null unless a byte order mark names the encoding, or only comments are not UTF-8. The parser replaces what it
    /// cannot decode, and takes the second byte of some GBK characters for a backslash.
    /// </summary>
    private static List<KeyValuePair<string, string?>>? ParseIfWhole(byte[] bytes)
    {
        try
        {
            var pairs = Parse(bytes);
            return pairs.Exists(static it => $"{it}".Contains('\uFFFD', StringComparison.Ordinal)) ? null : pairs;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static List<KeyValuePair<string, string?>> Parse(byte[] bytes)
    {
        using var stream = new MemoryStream(bytes);
        return [.. new ConfigurationBuilder().AddJsonStream(stream).Build().AsEnumerable()];
    }
}
