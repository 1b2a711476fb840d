using System.Text;
using System.Text.RegularExpressions;
using MimeKit;

namespace Modules.Study;

/// <summary>
/// Reads MHTML (RFC 2557): a page and its pictures in one file, as browsers and Word save it and web systems export it as .doc.
/// </summary>
internal static class SavedPage
{
    private const int HeadBytes = 16 * 1024;
    private const int MaxParts = 5_000;
    private const int MaxNesting = 8;

    /// <summary>It begins with headers, among which one names a multipart or a page.</summary>
    public static bool Is(byte[] file)
    {
        var start = StartOf(file);
        return Headers.IsMatch(Encoding.Latin1.GetString(file, start, Math.Min(file.Length - start, HeadBytes)));
    }

    /// <exception cref="ImportRefusedException">There is no page in it, or it has too many parts.</exception>
    public static void Read(byte[] file, ProseWriter prose, CancellationToken cancellation)
    {
        // Each part begins with such a line, and costs memory however small it is.
        if (file.AsSpan().Count("\n--"u8) > MaxParts)
        {
            throw new ImportRefusedException(StudyRefusals.ImportLength);
        }

        var start = StartOf(file);
        using var stream = new MemoryStream(file, start, file.Length - start);
        using var message = MimeMessage.Load(new ParserOptions { MaxMimeDepth = MaxNesting }, stream, cancellation);
        var parts = message.BodyParts.OfType<MimePart>().ToList();
        // The other pages are what its frames show.
        var page = parts
            .Prepend((message.Body as MultipartRelated)?.Root as MimePart)
            .FirstOrDefault(static it => it is not null && it.ContentType.IsMimeType("text", "html"))
            ?? throw new ImportRefusedException(StudyRefusals.ImportType);
        var home = Uri.TryCreate(page.Headers[HeaderId.ContentLocation], UriKind.Absolute, out var address)
            ? address
            : new Uri("thismessage:/");
        var named = parts
            .SelectMany(part => NamesOf(part).Select(name => (Name: Resolved(home, name), Part: part)))
            .DistinctBy(static it => it.Name)
            .ToDictionary(static it => it.Name, static it => it.Part);

        new HtmlReader(prose, cancellation) { Attached = Attached }.ReadHtml(
            PageText.Decode(BytesOf(page), page.ContentType.Charset)
        );

        byte[]? Attached(string name) => named.TryGetValue(Resolved(home, name), out var part) ? BytesOf(part) : null;

        byte[] BytesOf(MimePart part)
        {
            using var bytes = new MemoryStream();
            part.Content?.DecodeTo(bytes, cancellation);
            return bytes.ToArray();
        }
    }

    private static IEnumerable<string> NamesOf(MimePart part) =>
        new[]
        {
            part.Headers[HeaderId.ContentLocation],
            part.ContentId is { } id ? $"cid:{id}" : null,
        }.OfType<string>();

    // A browser saves a picture without the fragment of its address.
    private static string Resolved(Uri home, string name) =>
        Uri.UnescapeDataString(
            (Uri.TryCreate(home, name.Trim(), out var address) ? address.AbsoluteUri : name).Split('#')[0]
        );

    /// <summary>After a byte order mark and empty lines.</summary>
    private static int StartOf(byte[] file)
    {
        var text = file.AsSpan(file is [0xEF, 0xBB, 0xBF, ..] ? 3 : 0);
        return file.Length - text.TrimStart(" \t\r\n"u8).Length;
    }

    private static Regex Headers =>
        field ??= Regexes.Compile(
            @"\A(?:(?:[\w-]+:|[ \t])[^\n]*\n)*?Content-Type:\s*(?:multipart/|text/html)",
            RegexOptions.IgnoreCase
        );
}
