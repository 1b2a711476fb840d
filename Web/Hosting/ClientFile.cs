using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace Web.Hosting;

/// <summary>
/// One static file of the built web client, held in memory with the Brotli and gzip versions that the build made.
/// <see cref="ClientFiles"/> serves it.
/// </summary>
internal sealed partial class ClientFile(
    string contentType,
    string path,
    bool hashed,
    IReadOnlyDictionary<string, byte[]> all
)
{
    private readonly byte[] _plain = all[path];
    private readonly byte[]? _brotli = all.GetValueOrDefault(path + ".br");
    private readonly byte[]? _gzip = all.GetValueOrDefault(path + ".gz");

    public string ContentType { get; } = contentType;

    public string ETag => field ??= $"\"{Convert.ToHexStringLower(SHA256.HashData(_plain))[..32]}\"";

    /// <summary>A file with a hash in its name never changes. Browsers revalidate all others.</summary>
    public string CacheControl { get; } = hashed ? "public, max-age=31536000, immutable" : "no-cache";

    /// <summary>The hashes of a page's inline scripts and styles, for its Content-Security-Policy.</summary>
    public (string Element, string Sha256)[] Inline { get; } =
        path.EndsWith(".html", StringComparison.Ordinal) ? InlineOf(Encoding.UTF8.GetString(all[path])) : [];

    /// <summary>Returns the bytes in the best accepted encoding, which is null if uncompressed.</summary>
    public (byte[] Bytes, string? Encoding) GetEncoded(string accepted) =>
        _brotli is not null && accepted.Contains("br", StringComparison.OrdinalIgnoreCase) ? (_brotli, "br")
        : _gzip is not null && accepted.Contains("gzip", StringComparison.OrdinalIgnoreCase) ? (_gzip, "gzip")
        : (_plain, null);

    private static (string, string)[] InlineOf(string page) =>
        [
            .. InlineElement()
                .Matches(page)
                .Select(static it =>
                    (
                        it.Groups[1].Value,
                        Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(it.Groups[2].Value)))
                    )
                ),
        ];

    [GeneratedRegex(@"<(script|style)>(.*?)</\1>", RegexOptions.Singleline)]
    private static partial Regex InlineElement();
}
