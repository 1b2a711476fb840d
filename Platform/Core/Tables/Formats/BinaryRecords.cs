namespace Platform.Core;

/// <summary>The records of an XLS, for what ExcelDataReader does not tell. It trusts no number in the file.</summary>
internal sealed class BinaryRecords(byte[] file)
{
    public const int HeaderBytes = 4;

    private readonly Func<long, long> _place = file is [0xD0, ..]
        ? CompoundFile.Stream(file, "Workbook", "Book") ?? (static _ => -1)
        : static position => position;

    /// <summary>Each with the position of its header in the workbook's stream.</summary>
    public IEnumerable<(int Id, long At, int Size)> All()
    {
        for (var at = 0L; Word(at) is >= 0 and var id && Word(at + 2) is >= 0 and var size; at += HeaderBytes + size)
        {
            yield return (id, at, size);
        }
    }

    /// <summary>-1 beyond the end.</summary>
    public int Word(long at) =>
        (_place(at), _place(at + 1)) is (>= 0 and var low, >= 0 and var high) && Math.Max(low, high) < file.Length
            ? file[low] | (file[high] << 8)
            : -1;

    /// <summary>Changes the file in place.</summary>
    public void Rename(long record, int id) =>
        (file[_place(record)], file[_place(record + 1)]) = ((byte)id, (byte)(id >> 8));
}
