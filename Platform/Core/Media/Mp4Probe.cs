using System.Buffers.Binary;
using System.Text;

namespace Platform.Core;

/// <summary>
/// Reads the codecs and the length of an MP4 file (ISO/IEC 14496-12). The length is the sum of the samples, not what the
/// header says: browsers record fragmented files, whose header says zero.
/// </summary>
/// <param name="hevc">Takes HEVC with any sound, which is to be converted, instead of H.264 with AAC.</param>
internal sealed partial class Mp4Probe(Stream file, bool hevc = false)
{
    private readonly Dictionary<long, Track> _tracks = [];
    private bool _hdr;

    /// <summary>
    /// Bounds the work that a hostile file can cause. Five minutes with one fragment per frame need less.
    /// </summary>
    private int _readsLeft = 1_000_000;

    /// <exception cref="InvalidDataException">The file is damaged or has another codec.</exception>
    public Recording Read()
    {
        var root = new Box("", 0, file.Length);
        var movie = Find(root, "moov");
        foreach (var track in Children(movie, "trak"))
        {
            ReadTrack(track);
        }

        foreach (var defaults in Children(movie, "mvex").SelectMany(box => Children(box, "trex")))
        {
            _tracks.GetValueOrDefault(Number(defaults, 4))?.SampleTicks = Number(defaults, 12);
        }

        foreach (var fragment in Children(root, "moof").SelectMany(box => Children(box, "traf")))
        {
            ReadFragment(fragment);
        }

        Require(
            _tracks.Values.Any(static track => track.Ticks > 0)
                && Children(root, "mdat").Any(static data => data.End > data.Start)
        );
        return new Recording(
            _tracks.Values.Any(static track => track.IsVideo) ? "video/mp4" : "audio/mp4",
            _tracks.Values.Max(static track => track.Ticks / track.Scale),
            _hdr
        );
    }

    private void ReadTrack(Box box)
    {
        var kind = Name(Find(box, "mdia", "hdlr"), 8);
        if (kind is not ("vide" or "soun"))
        {
            // Cameras add tracks of metadata, which players skip.
            return;
        }

        var track = new Track(kind == "vide", AfterDates(Find(box, "mdia", "mdhd")));
        var samples = Find(box, "mdia", "minf", "stbl");
        var formats = Children(Find(samples, "stsd").Skip(8)).ToList();
        Require(
            track.Scale > 0
                && formats.Count > 0
                && (track.IsVideo ? formats.TrueForAll(hevc ? IsHevc : IsH264) : hevc || formats.TrueForAll(IsAac))
                && _tracks.TryAdd(AfterDates(Find(box, "tkhd")), track)
        );
        _hdr |= hevc && track.IsVideo && formats.Exists(IsHdr);
        var times = Find(samples, "stts");
        for (long run = 0, runs = Number(times, 4); run < runs; run++)
        {
            track.Ticks += (double)Number(times, 8 + (run * 8)) * Number(times, 12 + (run * 8));
        }
    }

    private void ReadFragment(Box fragment)
    {
        var header = Find(fragment, "tfhd");
        if (!_tracks.TryGetValue(Number(header, 4), out var track))
        {
            return;
        }

        // Each flag announces an optional field. The first one of this header is twice as wide as the others.
        var flags = Number(header, 0);
        var usual =
            (flags & 0x8) == 0 ? track.SampleTicks : Number(header, 8 + Width(flags & 0x3) + Width(flags & 0x1));
        foreach (var run in Children(fragment, "trun"))
        {
            var (fields, count) = (Number(run, 0), Number(run, 4));
            if ((fields & 0x100) == 0)
            {
                track.Ticks += (double)count * usual;
                continue;
            }

            for (var sample = 0L; sample < count; sample++)
            {
                track.Ticks += Number(run, 8 + Width(fields & 0x5) + (sample * Width(fields & 0xF00)));
            }
        }

        static long Width(long flags) => 4 * long.PopCount(flags);
    }

    /// <summary>The profiles Baseline, Main and High: phones cannot play 10-bit or 4:4:4 video.</summary>
    private bool IsH264(Box format) =>
        format.Type is "avc1" or "avc3" && Number(Find(format.Skip(78), "avcC"), 1, bytes: 1) is 66 or 77 or 100;

    private static bool IsHevc(Box format) => format.Type is "hvc1" or "hev1" or "dvh1" or "dvhe";

    /// <summary>The transfer function is PQ or HLG.</summary>
    private bool IsHdr(Box format) =>
        Children(format.Skip(78), "colr", toDamage: true)
            .Any(colour => Name(colour, 0) is "nclx" or "nclc" && Number(colour, 6, bytes: 2) is 16 or 18);

    private bool IsAac(Box format)
    {
        if (format.Type != "mp4a")
        {
            return false;
        }

        // An iPhone's camera writes QuickTime, which has longer versions of this entry and wraps the descriptors in "wave".
        var extensions = format.Skip(
            Number(format, 8, bytes: 2) switch
            {
                0 => 28,
                1 => 44,
                _ => 64,
            }
        );
        var stream = Descriptor(Find(Children(extensions, "wave").FirstOrDefault(extensions), "esds").Skip(4), tag: 3);
        // MPEG-4 audio, or MPEG-2 AAC-LC. "mp4a" alone could also be Vorbis or DTS.
        return Number(Descriptor(stream.Skip(3), tag: 4), 0, bytes: 1) is 0x40 or 0x67;
    }

    private Box Descriptor(Box box, int tag)
    {
        Require(Number(box, 0, bytes: 1) == tag);
        var last = 1;
        while (Number(box, last, bytes: 1) >= 0x80)
        {
            last++;
        }

        return box.Skip(last + 1);
    }

    /// <summary>The field after a header's two dates, whose width depends on its version.</summary>
    private long AfterDates(Box header) => Number(header, Number(header, 0, bytes: 1) == 1 ? 20 : 12);

    private Box Find(Box parent, params string[] path) =>
        path.Aggregate(parent, (box, type) =>
            Children(box, type).ToList() is [var only] ? only : throw new InvalidDataException()
        );

    /// <param name="toDamage">Ends at the first box that is not whole, instead of throwing.</param>
    private IEnumerable<Box> Children(Box parent, string? type = null, bool toDamage = false)
    {
        for (var rest = parent; rest.End - rest.Start >= 8; )
        {
            var (size, header) = Number(rest, 0) switch
            {
                0 => (rest.End - rest.Start, 8),
                1 => (Number(rest, 8, bytes: 8), 16),
                var given => (given, 8),
            };
            if (size < header || size > rest.End - rest.Start)
            {
                Require(toDamage);
                yield break;
            }

            var box = new Box(Name(rest, 4), rest.Start + header, rest.Start + size, rest.Start + 4);
            if (type is null || box.Type == type)
            {
                yield return box;
            }

            rest = rest.Skip(size);
        }
    }

    private long Number(Box box, long offset, int bytes = 4)
    {
        Span<byte> value = stackalloc byte[8];
        Fill(value[^bytes..], box, offset);
        return BinaryPrimitives.ReadInt64BigEndian(value);
    }

    private string Name(Box box, long offset)
    {
        Span<byte> name = stackalloc byte[4];
        Fill(name, box, offset);
        return Encoding.Latin1.GetString(name);
    }

    private void Fill(Span<byte> target, Box box, long offset)
    {
        Require(_readsLeft-- > 0 && box.Start + offset + target.Length <= box.End);
        file.Position = box.Start + offset;
        file.ReadExactly(target);
    }

    private static void Require(bool condition)
    {
        if (!condition)
        {
            throw new InvalidDataException();
        }
    }

    /// <summary>Where the content of a box is in the file.</summary>
    private readonly record struct Box(string Type, long Start, long End, long TypeAt = 0)
    {
        public Box Skip(long bytes) => this with { Start = Start + bytes };
    }

    /// <param name="Scale">Ticks per second.</param>
    private sealed record Track(bool IsVideo, long Scale)
    {
        public double Ticks { get; set; }

        public long SampleTicks { get; set; }
    }
}
