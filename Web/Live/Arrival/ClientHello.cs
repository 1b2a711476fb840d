using System.Buffers;

namespace Web.Live;

/// <summary>
/// Parses a TLS ClientHello (RFC 8446, 4.1.2) to choose the lane of the <see cref="AdmissionQueue"/> in which the
/// handshake waits. Nothing is verified, because a client that lies gains only an earlier turn.
/// </summary>
public static class ClientHello
{
    private const int TypeAndVersion = 3;
    private const int MaxRecord = 16 * 1024;

    /// <summary>The message's type and length, a version and the random bytes.</summary>
    private const int BeforeSessionId = 1 + 3 + 2 + 32;
    private const short Protocols = 16,
        SessionTicket = 35,
        PreSharedKey = 41;

    /// <summary>Returns null until the record is complete. An unreadable one counts as new.</summary>
    public static Lane? LaneOf(ReadOnlySequence<byte> received)
    {
        var reader = new SequenceReader<byte>(received);
        if (!reader.TryReadExact(TypeAndVersion, out _) || !TryReadVector(ref reader, out var record))
        {
            return received.Length > TypeAndVersion + sizeof(short) + MaxRecord ? Lane.New : null;
        }

        // Skip the session id, the cipher suites and the compression methods. A vector is a run of bytes after its length.
        reader = new SequenceReader<byte>(record);
        return
            reader.TryReadExact(BeforeSessionId, out _)
            && TrySkipShortVector(ref reader)
            && TryReadVector(ref reader, out _)
            && TrySkipShortVector(ref reader)
            && TryReadVector(ref reader, out var extensions)
            ? LaneBy(new SequenceReader<byte>(extensions))
            : Lane.New;
    }

    // Browsers offer HTTP/2 for every page, so a connection without it is a socket's or a program's.
    private static Lane LaneBy(SequenceReader<byte> extensions)
    {
        var (resumes, offersHttp2) = (false, false);
        while (extensions.TryReadBigEndian(out short type) && TryReadVector(ref extensions, out var data))
        {
            resumes |= type is PreSharedKey or SessionTicket && !data.IsEmpty;
            offersHttp2 |=
                type == Protocols
                && new SequenceReader<byte>(data).TryReadTo(out ReadOnlySequence<byte> _, "\u0002h2"u8);
        }

        var browserLane = resumes ? Lane.Returning : Lane.New;
        return offersHttp2 ? browserLane : Lane.Socket;
    }

    private static bool TryReadVector(ref SequenceReader<byte> reader, out ReadOnlySequence<byte> vector)
    {
        vector = default;
        return reader.TryReadBigEndian(out short length) && reader.TryReadExact((ushort)length, out vector);
    }

    private static bool TrySkipShortVector(ref SequenceReader<byte> reader) =>
        reader.TryRead(out var length) && reader.TryReadExact(length, out _);
}
