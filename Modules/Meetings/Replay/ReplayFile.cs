using System.Buffers.Binary;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>A recording as one Ogg Opus file. It is written as it is read, a few seconds at a time.</summary>
public sealed class ReplayFile(Recordings recordings) : IWebFeature
{
    public const string ContentType = "audio/ogg";

    /// <param name="max">Packets after which the file ends.</param>
    public async Task WriteAsync(ReplayTimeline timeline, Stream file, int max, CancellationToken cancellation)
    {
        var ogg = new OggWriter(file);
        using var mixer = new VoiceMixer();
        var waiting = new Queue<PlacedTake>(timeline.Takes);
        var voicesAt = new Dictionary<int, List<(string, ReadOnlyMemory<byte>)>>();
        await ogg.BeginAsync(cancellation);
        for (var position = 0; position < Math.Min(timeline.Length, max); position++)
        {
            while (waiting.TryPeek(out var next) && next.Position == position)
            {
                Spread(waiting.Dequeue(), await recordings.Packets(next.Take, cancellation), voicesAt);
            }

            await ogg.AddAsync(mixer.Mix(voicesAt.Remove(position, out var voices) ? voices : []), cancellation);
        }

        await ogg.EndAsync(cancellation);
    }

    private static void Spread(
        PlacedTake take,
        ReadOnlyMemory<byte> packets,
        Dictionary<int, List<(string, ReadOnlyMemory<byte>)>> voicesAt
    )
    {
        while (!packets.IsEmpty)
        {
            var position = take.Position + BinaryPrimitives.ReadUInt16BigEndian(packets.Span[2..]);
            var end = SoundPackets.HeaderBytes + packets.Span[SoundPackets.HeaderBytes - 1];
            voicesAt.TryAdd(position, []);
            voicesAt[position].Add((take.Take.Track, packets[SoundPackets.HeaderBytes..end]));
            packets = packets[end..];
        }
    }
}
