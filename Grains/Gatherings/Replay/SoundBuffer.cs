using System.Buffers.Binary;

namespace Grains.Gatherings;

/// <summary>A stretch of one person's recorded sound without a break, which is stored as one file.</summary>
/// <param name="Start">In packets of 20 ms since 1970. The length is in such packets too.</param>
/// <param name="Packets">
/// Each has a microphone's id (2 bytes), its number from 0 at the start (2), its length (1), and then Opus.
/// </param>
public sealed record Take(string Member, long Start, int Length, byte[] Packets, TakeSource Source = TakeSource.Voice)
{
    /// <summary>
    /// A take of silence between two moments, in Unix milliseconds. A replay skips the time without takes, so this
    /// keeps the time in which something was only shown.
    /// </summary>
    public static Take Silent(string member, TakeSource source, long from, long to)
    {
        var length = (int)((to - from) / SoundPackets.PacketMilliseconds) + 1;
        // Each packet has microphone 0, its number, and three bytes of Opus silence.
        var packets = Enumerable
            .Range(0, length)
            .SelectMany(static IEnumerable<byte> (nth) => [0, 0, (byte)(nth >> 8), (byte)nth, 3, 0xF8, 0xFF, 0xFE]);
        return new Take(member, from / SoundPackets.PacketMilliseconds, length, [.. packets], source);
    }
}

/// <summary>Where a take's sound came from. The numbers are stored, and the names sent in camelCase.</summary>
public enum TakeSource
{
    Voice = 0,
    Screen = 1,
    Film = 2,
}

/// <summary>
/// Buffers the sound of a recorded gathering until it is saved. A packet's time follows from its sequence number, so
/// the network's jitter is not recorded. Only the gathering's grain uses it, so it needs no lock.
/// </summary>
public sealed class SoundBuffer
{
    /// <summary>
    /// If a speaker's sequence numbers drift from the clock by more packets than this, a new take begins at the clock's
    /// time.
    /// </summary>
    private const int MaxDrift = 75;

    /// <summary>A bound on how far a packet's recorded time can differ from the clock.</summary>
    public static readonly TimeSpan Drift = TimeSpan.FromMilliseconds((MaxDrift + 1) * SoundPackets.PacketMilliseconds);

    private readonly Dictionary<(string, TakeSource), Track> _tracks = [];
    private readonly List<Take> _takes = [];

    /// <param name="packets">Complete packets, all from one microphone.</param>
    public void Add(string member, ReadOnlySpan<byte> packets, DateTimeOffset now, TakeSource source = TakeSource.Voice)
    {
        if (!_tracks.TryGetValue((member, source), out var track))
        {
            _tracks[(member, source)] = track = new Track(member, source, _takes);
        }

        // Arrival times count packets since 1970. The last packet arrives now, and the others are dated back from it.
        var arrival =
            (now.ToUnixTimeMilliseconds() / SoundPackets.PacketMilliseconds) - SoundPackets.Count(packets, out _);
        while (!packets.IsEmpty)
        {
            var length = SoundPackets.HeaderBytes + packets[SoundPackets.HeaderBytes - 1];
            track.Add(packets[..length], ++arrival);
            packets = packets[length..];
        }
    }

    /// <summary>Removes and returns all that has been buffered since the last call.</summary>
    public Take[] Drain()
    {
        foreach (var track in _tracks.Values)
        {
            track.Cut();
        }

        Take[] takes = [.. _takes];
        _takes.Clear();
        return takes;
    }

    private sealed class Track(string member, TakeSource source, List<Take> takes)
    {
        private readonly List<byte> _packets = [];
        private (ushort Microphone, ushort Number) _last;
        private long _start;

        /// <summary>The time of the last packet, in packets since 1970.</summary>
        private long _at;

        public void Add(ReadOnlySpan<byte> packet, long arrival)
        {
            var next = (
                Microphone: BinaryPrimitives.ReadUInt16BigEndian(packet),
                Number: BinaryPrimitives.ReadUInt16BigEndian(packet[2..])
            );
            // A packet follows the last one if its number matches its time of arrival. Repeated and late ones are
            // dropped.
            var step = (short)(next.Number - _last.Number);
            var follows = next.Microphone == _last.Microphone && Math.Abs(_at + step - arrival) <= MaxDrift;
            if (follows && step <= 0)
            {
                return;
            }

            if (!follows)
            {
                Cut();
            }

            _last = next;
            // A new take starts at the clock's time, but never before the previous take has ended.
            _at = follows ? _at + step : Math.Max(arrival, _at + 1);
            _start = _packets.Count == 0 ? _at : _start;
            // The stored packet is renumbered from the start of the take.
            var number = (int)(_at - _start);
            _packets.AddRange([packet[0], packet[1], (byte)(number >> 8), (byte)number]);
            _packets.AddRange(packet[4..]);
        }

        public void Cut()
        {
            if (_packets.Count > 0)
            {
                takes.Add(new Take(member, _start, (int)(_at - _start) + 1, [.. _packets], source));
                _packets.Clear();
            }
        }
    }
}
