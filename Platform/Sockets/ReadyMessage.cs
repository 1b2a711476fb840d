using System.Buffers.Binary;

namespace Platform.Sockets;

/// <summary>
/// A SignalR message, already encoded as the WebSocket frame that carries it. Its bytes never change, so every
/// connection that gets the message shares one instance.
/// </summary>
public sealed class ReadyMessage
{
    private const byte Text = 0x81,
        Binary = 0x82,
        Close = 0x88;
    private const int MaxShort = 125;

    /// <summary>
    /// How many compressed forms of one message are cached. Each depends on the message that the client got before.
    /// </summary>
    private const int MaxForms = 8;

    /// <summary>A short message is worth compressing only if more clients than this get it.</summary>
    internal const int FewReaders = 8;

    /// <summary>The size in bytes of the longest header that a server's frame can have.</summary>
    public const int MaxHeader = 10;

    private readonly byte[] _bytes;
    private readonly int _header;
    private readonly bool _isOneFrame;
    private (ReadOnlyMemory<byte> Before, byte[] Frame)[] _deflated = [];
    private int _readers;

    /// <param name="payload">A whole message of SignalR's protocol, including its record separator.</param>
    public ReadyMessage(ReadOnlySpan<byte> payload)
    {
        (_header, _isOneFrame) = (HeaderSize(payload.Length), true);
        _bytes = new byte[_header + payload.Length];
        WriteHeader(_bytes, payload.Length);
        payload.CopyTo(_bytes.AsSpan(_header));
    }

    private ReadyMessage(byte[] frames, int header) => (_bytes, _header) = (frames, header);

    /// <summary>
    /// Creates a binary frame outside SignalR's protocol, for a WebSocket client that has requested such frames.
    /// </summary>
    public static ReadyMessage FromBytes(ReadOnlySpan<byte> payload)
    {
        var message = new ReadyMessage(payload);
        message._bytes[0] = Binary;
        return message;
    }

    /// <summary>
    /// Joins two messages for one write. Two text messages become one frame, so that long polling can carry them too.
    /// </summary>
    public ReadyMessage Then(ReadyMessage next) =>
        _bytes[0] == Text && next._bytes[0] == Text
            ? new ReadyMessage([.. Payload.Span, .. next.Payload.Span])
            : new ReadyMessage([.. _bytes, .. next._bytes], _header);

    /// <summary>The frame as it goes over the wire.</summary>
    public ReadOnlyMemory<byte> Frame => _bytes;

    /// <summary>What the frame carries.</summary>
    public ReadOnlyMemory<byte> Payload => _bytes.AsMemory(_header);

    /// <summary>
    /// Returns the compressed frame for a client that last decompressed <paramref name="before"/>, or null if the
    /// message is to be sent uncompressed. It takes no lock, because threads that race here only compress twice.
    /// </summary>
    public byte[]? Deflated(ReadOnlyMemory<byte> before)
    {
        if (
            !_isOneFrame
            || _bytes[0] != Text
            || _bytes.Length < (++_readers > FewReaders ? PerMessageDeflate.MinShared : PerMessageDeflate.MinOwn)
        )
        {
            return null;
        }

        var forms = _deflated;
        foreach (var form in forms)
        {
            if (form.Before.Equals(before))
            {
                return form.Frame;
            }
        }

        if (forms.Length >= MaxForms && !before.IsEmpty)
        {
            return Deflated(before: default);
        }

        var frame = PerMessageDeflate.Frame(Payload.Span, before.Span);
        _deflated = [.. forms, (before, frame)];
        return frame;
    }

    public static int HeaderSize(int length) =>
        length switch
        {
            <= MaxShort => 2,
            <= ushort.MaxValue => 4,
            _ => MaxHeader,
        };

    /// <summary>Returns the payload of a whole unmasked frame.</summary>
    public static ReadOnlySpan<byte> PayloadOf(ReadOnlySpan<byte> frame) =>
        frame[1] switch
        {
            <= MaxShort => frame[2..],
            126 => frame[4..],
            _ => frame[MaxHeader..],
        };

    /// <summary>Returns whether this is a close frame, which is the last of its connection.</summary>
    public static bool IsClose(ReadOnlySpan<byte> frame) => frame[0] == Close;

    /// <summary>
    /// Writes the header of an unmasked frame of text (RFC 6455 §5.2) to the beginning of <paramref name="to"/>.
    /// </summary>
    public static void WriteHeader(Span<byte> to, int length)
    {
        to[0] = Text;
        switch (HeaderSize(length))
        {
            case 2:
                to[1] = (byte)length;
                break;
            case 4:
                to[1] = 126;
                BinaryPrimitives.WriteUInt16BigEndian(to[2..], (ushort)length);
                break;
            default:
                to[1] = 127;
                BinaryPrimitives.WriteUInt64BigEndian(to[2..], (ulong)length);
                break;
        }
    }
}
