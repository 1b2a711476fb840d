using System.Buffers.Binary;

namespace Grains.Gatherings;

/// <summary>Packets of one microphone on their way to the web nodes.</summary>
/// <param name="Seq">Increases with each run of packets in a room, also across activations of its grain.</param>
[GenerateSerializer, Immutable, Alias("sound-run")]
public sealed record SoundRun([property: Id(0)] long Seq, [property: Id(1)] byte[] Packets);

/// <summary>
/// The wire format of live sound, from the speaker to the listeners. Packets follow each other, each with its
/// microphone's number (two bytes), its sequence number (two), its length (one), and 20 ms of Opus. The hub forwards
/// them unchanged.
/// </summary>
public static class SoundPackets
{
    public const int HeaderBytes = 5;
    public const int PacketMilliseconds = 20;

    /// <summary>What one call may carry: more than a second of speech.</summary>
    public const int MaxBytes = 4 * 1024;

    /// <summary>How many packets these are; 0 unless they are whole, few enough, and all of one microphone.</summary>
    public static int Count(ReadOnlySpan<byte> packets, out int microphone)
    {
        microphone = packets.Length > HeaderBytes ? BinaryPrimitives.ReadUInt16BigEndian(packets) : 0;
        var count = 0;
        for (var rest = packets; !rest.IsEmpty && packets.Length <= MaxBytes; count++)
        {
            var length = rest.Length > HeaderBytes ? rest[HeaderBytes - 1] : 0;
            if (
                length == 0
                || rest.Length < HeaderBytes + length
                || BinaryPrimitives.ReadUInt16BigEndian(rest) != microphone
            )
            {
                return 0;
            }

            rest = rest[(HeaderBytes + length)..];
        }

        return count;
    }

    /// <summary>Whether any of them can be played and holds more than silence.</summary>
    public static bool HaveSound(ReadOnlySpan<byte> packets, out int microphone)
    {
        for (var left = Count(packets, out microphone); left > 0; left--)
        {
            var end = HeaderBytes + packets[HeaderBytes - 1];
            if (OpusPacket.HasSound(packets[HeaderBytes..end]))
            {
                return true;
            }

            packets = packets[end..];
        }

        return false;
    }
}

/// <summary>
/// The rate limit for one sender's sound: about twice what speech needs, with a burst of a few seconds after a stall.
/// </summary>
public sealed class SoundAllowance
{
    private const int BytesPerMillisecond = 6;
    private const int MaxBurstBytes = 24 * 1024;

    /// <summary>Each packet counts as at least this many bytes, so that at most 75 pass in a second.</summary>
    private const int MinPacketBytes = 80;

    private long _spent;
    private long _at;

    /// <param name="now">Milliseconds of any clock.</param>
    public bool TrySpend(int packets, int bytes, long now)
    {
        _spent = Math.Max(0, _spent - (Math.Max(0, now - _at) * BytesPerMillisecond));
        _at = now;
        var cost = Math.Max(bytes, packets * MinPacketBytes);
        if (_spent + cost > MaxBurstBytes)
        {
            return false;
        }

        _spent += cost;
        return true;
    }
}
