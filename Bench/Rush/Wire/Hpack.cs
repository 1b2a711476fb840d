using System.Runtime.InteropServices;
using System.Text;

namespace Bench.Rush;

/// <summary>
/// One connection's header compression (RFC 7541), by the system's libnghttp2. With its table and Huffman codes, a server has
/// as much to decode as from a browser.
/// </summary>
internal sealed unsafe partial class Hpack : IDisposable
{
    private const string Library = "libnghttp2.so.14";
    private const int Final = 1,
        Emitted = 2;
    private const int ServerTableBytes = 4_096,
        BrowserTableBytes = 65_536;
    private nint _encoder,
        _decoder;

    public byte[] Encode(Header[] headers)
    {
        if (_encoder == 0)
        {
            Check(NewEncoder(out _encoder, ServerTableBytes));
        }

        var text = Encoding.Latin1.GetBytes(string.Concat(headers.Select(static it => it.Name + it.Value)));
        var (fields, block) = (new Field[headers.Length], new byte[text.Length + (12 * (headers.Length + 1))]);
        fixed (byte* start = text)
        {
            var at = (nint)start;
            foreach (var (nth, (name, value)) in headers.Index())
            {
                fields[nth] = new Field(at, at + name.Length, name.Length, value.Length, 0);
                at += name.Length + value.Length;
            }

            return block[..Check(Encode(_encoder, block, block.Length, fields, fields.Length))];
        }
    }

    public Header[] Decode(ReadOnlySpan<byte> block)
    {
        if (_decoder == 0)
        {
            Check(NewDecoder(out _decoder));
            Check(AllowTable(_decoder, BrowserTableBytes));
        }

        var (headers, flags) = (new List<Header>(), 0);
        while ((flags & Final) == 0)
        {
            block = block[Check(Decode(_decoder, out var it, out flags, block, block.Length, isLast: 1))..];
            if ((flags & Emitted) != 0)
            {
                headers.Add(new Header(Text(it.Name, it.NameLength), Text(it.Value, it.ValueLength)));
            }
        }

        EndBlock(_decoder);
        return [.. headers];
    }

    public void Dispose()
    {
        if (_encoder != 0)
        {
            FreeEncoder(_encoder);
        }

        if (_decoder != 0)
        {
            FreeDecoder(_decoder);
        }

        (_encoder, _decoder) = (0, 0);
    }

    private static string Text(nint at, nint length) =>
        Encoding.Latin1.GetString(new ReadOnlySpan<byte>((void*)at, (int)length));

    private static int Check(nint result) =>
        result >= 0 ? (int)result : throw new InvalidDataException($"libnghttp2 answered {result}.");

    [LibraryImport(Library, EntryPoint = "nghttp2_hd_deflate_new")]
    private static partial int NewEncoder(out nint encoder, nint tableBytes);

    [LibraryImport(Library, EntryPoint = "nghttp2_hd_deflate_hd")]
    private static partial nint Encode(
        nint encoder,
        Span<byte> block,
        nint room,
        ReadOnlySpan<Field> fields,
        nint count
    );

    [LibraryImport(Library, EntryPoint = "nghttp2_hd_deflate_del")]
    private static partial void FreeEncoder(nint encoder);

    [LibraryImport(Library, EntryPoint = "nghttp2_hd_inflate_new")]
    private static partial int NewDecoder(out nint decoder);

    [LibraryImport(Library, EntryPoint = "nghttp2_hd_inflate_change_table_size")]
    private static partial int AllowTable(nint decoder, nint bytes);

    [LibraryImport(Library, EntryPoint = "nghttp2_hd_inflate_hd2")]
    private static partial nint Decode(
        nint decoder,
        out Field header,
        out int flags,
        ReadOnlySpan<byte> block,
        nint length,
        int isLast
    );

    [LibraryImport(Library, EntryPoint = "nghttp2_hd_inflate_end_headers")]
    private static partial void EndBlock(nint decoder);

    [LibraryImport(Library, EntryPoint = "nghttp2_hd_inflate_del")]
    private static partial void FreeDecoder(nint decoder);

    /// <summary><c>nghttp2_nv</c>.</summary>
    private readonly record struct Field(nint Name, nint Value, nint NameLength, nint ValueLength, byte Flags);
}
