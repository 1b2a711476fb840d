using System.Buffers.Binary;
using System.Text;

namespace Platform.Core;

/// <summary>Finds where the bytes of a stream lie in a compound file (MS-CFB). It trusts no number in the file.</summary>
internal sealed class CompoundFile
{
    private const int HeaderBytes = 512;
    private const int EntryBytes = 128;
    private const int MiniSectorBytes = 64;
    private const int MiniStreamBelow = 4_096;
    private const int TablesInHeader = 109;

    private readonly byte[] _bytes;
    private readonly int _sectorBytes;

    /// <summary>Where the sectors of the allocation table begin.</summary>
    private readonly List<long> _table;

    private CompoundFile(byte[] bytes)
    {
        (_bytes, _sectorBytes) = (bytes, bytes[0x1E] == 12 ? 4_096 : 512);
        _table = [.. Enumerable.Range(0, TablesInHeader).Select(nth => Start(Number(0x4C + (4 * nth))))];
        var (next, listed) = (Number(0x44), (_sectorBytes / 4) - 1);
        for (; next >= 0 && _table.Count < bytes.Length / _sectorBytes; next = Number(Start(next) + (4 * listed)))
        {
            var start = Start(next);
            _table.AddRange(Enumerable.Range(0, listed).Select(nth => Start(Number(start + (4 * nth)))));
        }
    }

    /// <summary>Turns a position in the stream into one in the file, or into -1 beyond its end.</summary>
    /// <returns>Null where the file has no stream of these names.</returns>
    public static Func<long, long>? Stream(byte[] bytes, params string[] names) =>
        bytes.Length > HeaderBytes ? new CompoundFile(bytes).Find(names) : null;

    private static long Place(List<long> sectors, int sectorBytes, long position) =>
        position >= 0 && position / sectorBytes < sectors.Count
            ? sectors[(int)(position / sectorBytes)] + (position % sectorBytes)
            : -1;

    private Func<long, long>? Find(string[] names)
    {
        var entries = Sectors(Number(0x30))
            .SelectMany(start =>
                Enumerable.Range(0, _sectorBytes / EntryBytes).Select(nth => start + (nth * EntryBytes))
            )
            .Where(it => it + EntryBytes <= _bytes.Length)
            .ToList();
        var entry = names
            .Select(static name => Encoding.Unicode.GetBytes(name + '\0'))
            .SelectMany(name => entries.Where(it => _bytes.AsSpan((int)it).StartsWith(name)))
            .FirstOrDefault(-1);
        if (entry < 0)
        {
            return null;
        }

        var (first, size) = (Number(entry + 0x74), Number(entry + 0x78));
        var sectors = Sectors(size < MiniStreamBelow ? Number(entries[0] + 0x74) : first);
        if (size >= MiniStreamBelow)
        {
            return position => position < size ? Place(sectors, _sectorBytes, position) : -1;
        }

        // Small streams lie in small sectors inside the root's stream.
        List<long> small = [.. Chain(first, Sectors(Number(0x3C))).Select(static it => (long)it * MiniSectorBytes)];
        return position => position < size ? Place(sectors, _sectorBytes, Place(small, MiniSectorBytes, position)) : -1;
    }

    private List<long> Sectors(int first) => [.. Chain(first, _table).Select(Start)];

    // A damaged table may lead in a circle.
    private IEnumerable<int> Chain(int first, List<long> table)
    {
        var seen = new HashSet<int>();
        for (var next = first; next >= 0 && seen.Add(next); next = Number(Place(table, _sectorBytes, 4L * next)))
        {
            yield return next;
        }
    }

    private long Start(int sector) => (sector + 1L) * _sectorBytes;

    /// <summary>Negative for the marks that end a chain, and outside of the file.</summary>
    private int Number(long at) =>
        at >= 0 && at + 4 <= _bytes.Length ? BinaryPrimitives.ReadInt32LittleEndian(_bytes.AsSpan((int)at)) : -1;
}
