using System.Text;

namespace Platform.Core;

/// <summary>The text of a file, decoded piece by piece each time it is read, so that none of it has to be held.</summary>
internal sealed class DecodedText(Stream stream, int start, Encoding encoding, string name)
{
    private const int PieceBytes = 1 << 15;

    /// <summary>Of its encoding.</summary>
    public string Name => name;

    /// <summary>Decides as <see cref="TableText.Decode"/> does.</summary>
    /// <param name="head">The first bytes of the stream.</param>
    /// <exception cref="TableException">It is no text.</exception>
    public static DecodedText From(Stream stream, ReadOnlySpan<byte> head)
    {
        var utf8 = new UTF8Encoding(false, true);
        DecodedText[] possible = head switch
        {
            [0xEF, 0xBB, 0xBF, ..] => [new(stream, 3, utf8, "UTF-8 with BOM")],
            [0xFF, 0xFE, ..] => [new(stream, 2, new UnicodeEncoding(false, false, true), "UTF-16")],
            [0xFE, 0xFF, ..] => [new(stream, 2, new UnicodeEncoding(true, false, true), "UTF-16")],
            _ => [new(stream, 0, utf8, "UTF-8"), new(stream, 0, TableText.Chinese, "GB18030")],
        };
        return Array.Find(possible, static it => it.IsValid()) ?? throw TableException.Encoding();
    }

    public IEnumerable<string> Pieces()
    {
        var (bytes, chars) = (new byte[PieceBytes], new char[encoding.GetMaxCharCount(PieceBytes)]);
        var (decoder, position, isLast) = (encoding.GetDecoder(), (long)start, false);
        while (!isLast)
        {
            // Somebody else may have read the stream meanwhile.
            stream.Position = position;
            var read = stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
            (position, isLast) = (position + read, read < bytes.Length);
            yield return new string(chars, 0, decoder.GetChars(bytes, 0, read, chars, 0, flush: isLast));
        }
    }

    private bool IsValid()
    {
        try
        {
            _ = Pieces().Last();
            return true;
        }
        catch (DecoderFallbackException)
        {
            return false;
        }
    }
}
