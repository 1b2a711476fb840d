namespace Platform.Core;

internal sealed partial class Mp4Probe
{
    private const int MaxMetadata = 64 * 1024;
    private static readonly byte[] Zeros = new byte[MaxMetadata];

    /// <summary>Never more than the file holds, unless a hostile one names the same bytes again and again.</summary>
    private long _erased;

    /// <summary>
    /// Turns metadata that names a place into padding of the same size, so every offset in the file stays valid. What
    /// follows the last whole box, such as a maker's trailer, does not keep it from that.
    /// </summary>
    public void RemoveLocation()
    {
        var root = new Box("", 0, file.Length);
        var movie = Children(root, "moov").FirstOrDefault();
        Require(movie.End > 0);
        var tracks = Children(movie, "trak", toDamage: true).ToList();
        foreach (var box in tracks.Append(movie).Append(root).SelectMany(parent => Children(parent, toDamage: true)))
        {
            if (box.Type is "udta" or "meta" or "uuid" && MayHoldLocation(box))
            {
                file.Position = box.TypeAt;
                file.Write("free"u8);
                Erase(box.Start, box.End - box.Start);
            }
        }

        foreach (var samples in tracks.Select(track => Find(track, "mdia", "minf", "stbl")).Where(IsTrail))
        {
            EraseSamples(samples);
        }
    }

    /// <summary>Android writes ©xyz, 3GPP loci, an iPhone a key that ends in ISO6709, and XMP GPSLatitude.</summary>
    private bool MayHoldLocation(Box box)
    {
        if (box.End - box.Start > MaxMetadata)
        {
            return true;
        }

        Span<byte> content = new byte[box.End - box.Start];
        Fill(content, box, 0);
        return content.IndexOf("xyz"u8) >= 0
            || content.IndexOf("loci"u8) >= 0
            || content.IndexOf("ISO6709"u8) >= 0
            || content.IndexOf("GPS"u8) >= 0;
    }

    /// <summary>A track that notes the position while filming: GoPro's, Google's, Sony's or Apple's.</summary>
    private bool IsTrail(Box samples) =>
        Children(Find(samples, "stsd").Skip(8))
            .Any(format =>
                format.Type is "gpmd" or "camm" or "rtmd" || (format.Type == "mebx" && MayHoldLocation(format))
            );

    private void EraseSamples(Box samples)
    {
        var (sizes, runs) = (Find(samples, "stsz"), Find(samples, "stsc"));
        var width = Children(samples, "co64").Any() ? 8 : 4;
        var offsets = Find(samples, width == 8 ? "co64" : "stco");
        var usual = Number(sizes, 4);
        for (long chunk = 0, chunks = Number(offsets, 4), run = 0, sample = 0; chunk < chunks; chunk++)
        {
            // A run names its first chunk, counted from 1, and how many samples each of its chunks has.
            if (run + 1 < Number(runs, 4) && Number(runs, 8 + ((run + 1) * 12)) == chunk + 1)
            {
                run++;
            }

            var count = Number(runs, 12 + (run * 12));
            var length = usual * count;
            for (; usual == 0 && count > 0; count--)
            {
                length += Number(sizes, 12 + (sample++ * 4));
            }

            Erase(Number(offsets, 8 + (chunk * width), width), length);
        }
    }

    private void Erase(long start, long length)
    {
        Require(start >= 0 && length >= 0 && length <= file.Length - Math.Max(start, _erased));
        _erased += length;
        file.Position = start;
        for (; length > 0; length -= Zeros.Length)
        {
            file.Write(Zeros, 0, (int)Math.Min(Zeros.Length, length));
        }
    }
}
