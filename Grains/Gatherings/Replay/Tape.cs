using System.Buffers.Binary;

namespace Grains.Gatherings;

/// <summary>What one person said without a break.</summary>
/// <param name="Start">In packets of 20 ms since 1970.</param>
/// <param name="Packets"><see cref="SoundPackets"/>, numbered from 0 at the start.</param>
public sealed record Take(string Member, long Start, int Length, byte[] Packets, TakeSource Source = TakeSource.Voice)
{
    /// <summary>
    /// Silence between two moments, in Unix milliseconds. A replay leaves out the time without takes, and this keeps what was
    /// only shown.
    /// </summary>
    public static Take Silent(string member, TakeSource source, long from, long to)
    {
        var length = (int)((to - from) / SoundPackets.PacketMilliseconds) + 1;
        var packets = Enumerable
            .Range(0, length)
            .SelectMany(static IEnumerable<byte> (nth) => [0, 0, (byte)(nth >> 8), (byte)nth, 3, 0xF8, 0xFF, 0xFE]);
        return new Take(member, from / SoundPackets.PacketMilliseconds, length, [.. packets], source);
    }
}

/// <summary>What a take belongs to. The numbers are stored, and the names sent in camelCase.</summary>
public enum TakeSource
{
    Voice = 0,
    Screen = 1,
    Film = 2,
}

/// <summary>
/// Sound on its way to storage. A packet's place follows from its number, so the network's jitter is not recorded.
/// Guarded by the grain's turn.
/// </summary>
public sealed class Tape
{
    /// <summary>A speaker whose numbers are off by more packets than this is placed by the clock again.</summary>
    private const int MaxDrift = 75;

    /// <inheritdoc cref="MaxDrift"/>
    public static readonly TimeSpan Drift = TimeSpan.FromMilliseconds((MaxDrift + 1) * SoundPackets.PacketMilliseconds);

    private readonly Dictionary<(string, TakeSource), Track> _tracks = [];
    private readonly List<Take> _takes = [];

    /// <param name="packets">Whole, and of one microphone.</param>
    public void Add(string member, ReadOnlySpan<byte> packets, DateTimeOffset now, TakeSource source = TakeSource.Voice)
    {
        if (!_tracks.TryGetValue((member, source), out var track))
        {
            _tracks[(member, source)] = track = new Track(member, source, _takes);
        }

        var arrival =
            (now.ToUnixTimeMilliseconds() / SoundPackets.PacketMilliseconds) - SoundPackets.Count(packets, out _);
        while (!packets.IsEmpty)
        {
            var length = SoundPackets.HeaderBytes + packets[SoundPackets.HeaderBytes - 1];
            track.Add(packets[..length], ++arrival);
            packets = packets[length..];
        }
    }

    /// <summary>All that has come since the last call.</summary>
    public Take[] Cut()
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

        /// <summary>The place of the last packet.</summary>
        private long _at;

        public void Add(ReadOnlySpan<byte> packet, long arrival)
        {
            var next = (
                Microphone: BinaryPrimitives.ReadUInt16BigEndian(packet),
                Number: BinaryPrimitives.ReadUInt16BigEndian(packet[2..])
            );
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

            (_last, _at) = (next, follows ? _at + step : Math.Max(arrival, _at + 1));
            _start = _packets.Count == 0 ? _at : _start;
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
