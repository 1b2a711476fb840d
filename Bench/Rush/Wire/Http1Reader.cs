using System.Globalization;
using System.Text;

namespace Bench.Rush;

/// <summary>Requests or answers of HTTP/1.1 (RFC 9112).</summary>
/// <param name="whole">Gets the words of the first line, the headers and the body.</param>
/// <param name="upgraded">Reads what follows an upgrade.</param>
internal sealed class Http1Reader(
    Action<string[], Header[], byte[]> whole,
    Reader? upgraded = null,
    bool keepsBodies = false
) : Reader
{
    private readonly List<byte> _body = [];
    private string[]? _first;
    private Header[] _headers = [];
    private int _left;
    private bool _isChunked,
        _isLastChunk,
        _isUpgraded;

    public static int Status(string[] first) => int.Parse(first[1], CultureInfo.InvariantCulture);

    protected override int Take(ReadOnlySpan<byte> bytes)
    {
        if (_isUpgraded)
        {
            upgraded!.Feed(bytes);
            return bytes.Length;
        }

        var taken =
            _first is null ? Head(bytes)
            : _left > 0 ? Body(bytes)
            : ChunkLine(bytes);
        if (_first is { } first && _left == 0 && !_isChunked)
        {
            (_first, _isUpgraded) = (null, upgraded is not null && Header.Find(_headers, "upgrade") is not null);
            whole(first, _headers, [.. _body]);
            _body.Clear();
        }

        return taken;
    }

    private int Head(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IndexOf("\r\n\r\n"u8) is not (>= 0 and var end))
        {
            return 0;
        }

        var lines = Encoding.Latin1.GetString(bytes[..end]).Split("\r\n");
        _first = lines[0].Split(' ');
        _headers =
        [
            .. lines
                .Skip(1)
                .Select(static line => line.Split(':', 2, StringSplitOptions.TrimEntries))
                .Select(static it => new Header(it[0], it[1])),
        ];
        (_isChunked, _isLastChunk) = (Header.Find(_headers, "transfer-encoding") is not null, false);
        _left =
            _first[1] != "304" && int.TryParse(Header.Find(_headers, "content-length"), out var length) ? length : 0;
        return end + 4;
    }

    private int Body(ReadOnlySpan<byte> bytes)
    {
        var taken = Math.Min(_left, bytes.Length);
        Reply.Keep(_body, bytes[..taken], keepsBodies);
        _left -= taken;
        return taken;
    }

    private int ChunkLine(ReadOnlySpan<byte> bytes)
    {
        var end = bytes.IndexOf("\r\n"u8);
        if (end == 0)
        {
            _isChunked = !_isLastChunk;
        }
        else if (end > 0 && !_isLastChunk)
        {
            _left = int.Parse(bytes[..end], NumberStyles.HexNumber, CultureInfo.InvariantCulture);
            _isLastChunk = _left == 0;
        }

        return end < 0 ? 0 : end + 2;
    }
}
