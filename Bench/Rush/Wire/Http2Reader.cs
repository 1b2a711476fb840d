using System.Buffers.Binary;
using System.Globalization;

namespace Bench.Rush;

internal enum Http2Frame : byte
{
    Data = 0,
    Headers = 1,
    Reset = 3,
    Settings = 4,
    Ping = 6,
    GoAway = 7,
    Continuation = 9,
}

/// <summary>Requests or answers of HTTP/2 (RFC 9113).</summary>
/// <param name="whole">Gets a stream's number, headers and body.</param>
/// <param name="other">Gets the kind, flags, stream and payload of each frame that is no part of a message.</param>
internal sealed class Http2Reader(
    Hpack hpack,
    Action<int, Header[], byte[]> whole,
    Action<Http2Frame, int, int, byte[]>? other = null,
    bool keepsBodies = false
) : Reader
{
    public const int EndStream = 1,
        Ack = 1,
        EndHeaders = 4;
    private const int Padded = 8,
        Priority = 0x20,
        HeadBytes = 9;
    private readonly Dictionary<int, (Header[] Headers, List<byte> Body)> _streams = [];
    private byte[] _block = [];
    private bool _ends;

    public static ReadOnlySpan<byte> Preface => "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8;

    public static int Status(Header[] headers) =>
        int.Parse(Header.Find(headers, ":status")!, CultureInfo.InvariantCulture);

    public static byte[] Frame(Http2Frame kind, int flags, int stream, ReadOnlySpan<byte> payload)
    {
        byte[] frame = [0, 0, 0, 0, (byte)flags, 0, 0, 0, 0, .. payload];
        BinaryPrimitives.WriteInt32BigEndian(frame, (payload.Length << 8) | (int)kind);
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(5), stream);
        return frame;
    }

    protected override int Take(ReadOnlySpan<byte> bytes)
    {
        if (bytes.StartsWith(Preface))
        {
            return Preface.Length;
        }

        var end = HeadBytes + (bytes.Length < HeadBytes ? 0 : BinaryPrimitives.ReadInt32BigEndian(bytes) >>> 8);
        if (bytes.Length < end)
        {
            return 0;
        }

        var (kind, flags, stream) = ((Http2Frame)bytes[3], bytes[4], BinaryPrimitives.ReadInt32BigEndian(bytes[5..]));
        var payload = bytes[HeadBytes..end];
        if (kind is Http2Frame.Data or Http2Frame.Headers or Http2Frame.Continuation)
        {
            Part(kind, flags, stream, (flags & Padded) == 0 ? payload : payload[1..^payload[0]]);
        }
        else
        {
            other?.Invoke(kind, flags, stream, payload.ToArray());
        }

        return end;
    }

    private void Part(Http2Frame kind, int flags, int stream, ReadOnlySpan<byte> payload)
    {
        _ends = kind == Http2Frame.Continuation ? _ends : (flags & EndStream) != 0;
        if (kind != Http2Frame.Data)
        {
            _block = [.. _block, .. (flags & Priority) == 0 ? payload : payload[5..]];
            if ((flags & EndHeaders) == 0)
            {
                return;
            }

            (_streams[stream], _block) = ((hpack.Decode(_block), []), []);
        }
        else
        {
            Reply.Keep(_streams[stream].Body, payload, keepsBodies);
        }

        if (_ends && _streams.Remove(stream, out var message))
        {
            whole(stream, message.Headers, [.. message.Body]);
        }
    }
}
