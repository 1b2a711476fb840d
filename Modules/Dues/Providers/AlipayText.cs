using System.Net;
using System.Text;
using System.Text.Unicode;

namespace Modules.Dues;

/// <summary>
/// 支付宝 writes some answers and notifications in GBK, whichever charset was asked for, and signs those bytes.
/// </summary>
internal static class AlipayText
{
    /// <summary>It contains GBK, and gives back the very bytes that it has read.</summary>
    private static readonly Encoding Chinese = CodePagesEncodingProvider.Instance.GetEncoding("GB18030")!;

    /// <summary>The bytes decide, because a header is not signed and may be wrong.</summary>
    public static Encoding EncodingOf(byte[] bytes) => Utf8.IsValid(bytes) ? Encoding.UTF8 : Chinese;

    /// <summary>The fields of a form with one character for each byte, so that nothing is decoded yet.</summary>
    public static Dictionary<string, string> RawFields(byte[] form) =>
        Encoding
            .Latin1.GetString(form)
            .Split('&', StringSplitOptions.RemoveEmptyEntries)
            .Select(static field => field.Split('=', 2))
            .ToDictionary(
                static field => Unescape(field[0]),
                static field => Unescape(field.ElementAtOrDefault(1) ?? "")
            );

    public static byte[] BytesOf(string raw) => Encoding.Latin1.GetBytes(raw);

    private static string Unescape(string raw) =>
        Encoding.Latin1.GetString(WebUtility.UrlDecodeToBytes(BytesOf(raw), 0, raw.Length));
}
