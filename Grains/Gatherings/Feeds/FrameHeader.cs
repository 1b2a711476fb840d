using System.Buffers.Binary;

namespace Grains.Gatherings;

/// <summary>
/// The binary header that precedes each H.264 frame of a shared screen or camera (docs/api/pictures.md). The hub does
/// not decode the frame itself.
/// </summary>
/// <param name="Number">The frame's sequence number in its feed.</param>
/// <param name="At">When it reached the hub, in Unix milliseconds.</param>
/// <param name="Length">The length of the payload in bytes.</param>
public readonly record struct FrameHeader(
    FrameTraits Traits,
    int Feed,
    uint Number,
    int Width,
    int Height,
    long At,
    int Length
)
{
    public const int Bytes = 23;

    private const FrameTraits TraitsThatSendersMaySet =
        FrameTraits.Key | FrameTraits.FullRange | FrameTraits.Bt601 | FrameTraits.Unchanged;

    public bool IsKey => Traits.HasFlag(FrameTraits.Key);

    /// <summary>Reads the header of a frame that has already been validated.</summary>
    public static FrameHeader From(ReadOnlySpan<byte> frame) =>
        new(
            (FrameTraits)frame[0],
            BinaryPrimitives.ReadUInt16BigEndian(frame[1..]),
            BinaryPrimitives.ReadUInt32BigEndian(frame[3..]),
            BinaryPrimitives.ReadUInt16BigEndian(frame[7..]),
            BinaryPrimitives.ReadUInt16BigEndian(frame[9..]),
            BinaryPrimitives.ReadInt64BigEndian(frame[11..]),
            BinaryPrimitives.ReadInt32BigEndian(frame[19..])
        );

    /// <summary>
    /// Returns the header, or null unless the bytes are exactly one frame of a size that every viewer can decode.
    /// </summary>
    public static FrameHeader? Check(ReadOnlySpan<byte> frame) =>
        frame.Length > Bytes
        && From(frame) is { Width: > 0, Height: > 0 } header
        && header.Length == frame.Length - Bytes
        && (header.Traits & ~TraitsThatSendersMaySet) == 0
        && (long)header.Width * header.Height <= FeedLimits.MaxPixels
        && HasH264StartCode(frame[Bytes..])
            ? header
            : null;

    private static bool HasH264StartCode(ReadOnlySpan<byte> payload) => payload is [0, 0, 1, ..] or [0, 0, 0, 1, ..];

    /// <summary>Builds a whole frame from this header and the payload.</summary>
    public byte[] WithPayload(ReadOnlySpan<byte> payload)
    {
        var frame = new byte[Bytes + payload.Length];
        (this with { Length = payload.Length }).WriteTo(frame);
        payload.CopyTo(frame.AsSpan(Bytes));
        return frame;
    }

    public void WriteTo(Span<byte> frame)
    {
        frame[0] = (byte)Traits;
        BinaryPrimitives.WriteUInt16BigEndian(frame[1..], (ushort)Feed);
        BinaryPrimitives.WriteUInt32BigEndian(frame[3..], Number);
        BinaryPrimitives.WriteUInt16BigEndian(frame[7..], (ushort)Width);
        BinaryPrimitives.WriteUInt16BigEndian(frame[9..], (ushort)Height);
        BinaryPrimitives.WriteInt64BigEndian(frame[11..], At);
        BinaryPrimitives.WriteInt32BigEndian(frame[19..], Length);
    }
}

[Flags]
public enum FrameTraits
{
    None = 0,

    /// <summary>It can be decoded without any earlier frame.</summary>
    Key = 1,

    /// <summary>Its colour values use the full range of 0 to 255, and otherwise the limited range of video.</summary>
    FullRange = 2,

    /// <summary>Its colours follow BT.601, and otherwise BT.709.</summary>
    Bt601 = 4,

    /// <summary>It shows what the frame before it did, perhaps sharper. A viewer who lacks it is not behind.</summary>
    Unchanged = 8,

    /// <summary>The payload is no picture, but the JSON list of open feeds that the hub sends to a viewer.</summary>
    List = 128,
}
