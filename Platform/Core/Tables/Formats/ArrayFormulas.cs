namespace Platform.Core;

/// <summary>
/// In an XLS, the text that a formula gave follows it, after the record ShrFmla, Array or Table if there is one (MS-XLS,
/// 2.1.7.20.6). ExcelDataReader steps over the first of these only, and takes the cell for empty after the others. It reads
/// none of the three, so the others are renamed to the first.
/// </summary>
internal static class ArrayFormulas
{
    private const int Formula = 0x0006;
    private const int ArrayFormula = 0x0221;
    private const int DataTable = 0x0236;
    private const int SharedFormula = 0x04BC;

    /// <summary>Changes the file in place.</summary>
    public static void MakeReadable(BinaryRecords records)
    {
        var before = 0;
        foreach (var (id, at, _) in records.All())
        {
            if (before == Formula && id is ArrayFormula or DataTable)
            {
                records.Rename(at, SharedFormula);
            }

            before = id;
        }
    }
}
