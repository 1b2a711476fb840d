namespace Platform.Core;

/// <summary>Finds the cells of an XLS whose font strikes through (MS-XLS: Font, XF and the cells' records). Single runs are not seen.</summary>
internal static class StruckCells
{
    private const int Begin = 0x0809;
    private const int Encrypted = 0x002F;
    private const int Font = 0x0031;
    private const int Style = 0x00E0;
    private const int SheetName = 0x0085;
    private const int Formula = 0x0006;
    private const int SeveralNumbers = 0x00BD;
    private const int RichText = 0x00D6;
    private const int SharedText = 0x00FD;
    private const int Number = 0x0203;
    private const int Text = 0x0204;
    private const int ShortNumber = 0x027E;
    private const int StrikeOut = 0x08;

    /// <summary>No font has this index.</summary>
    private const int NoFont = 4;

    /// <summary>Worksheets, rows and columns count from 0.</summary>
    public static HashSet<(int Sheet, int Row, int Column)> In(BinaryRecords records)
    {
        var (fonts, styles, sheets) = (new List<bool>(), new List<bool>(), new Dictionary<long, int>());
        var (found, sheet) = (new HashSet<(int, int, int)>(), -1);
        foreach (var (id, at, size) in records.All().TakeWhile(static it => it.Id != Encrypted))
        {
            switch (id)
            {
                case Font:
                    fonts.Add((Word(1) & StrikeOut) != 0);
                    break;
                case Style:
                    styles.Add(fonts.ElementAtOrDefault(Word(0) > NoFont ? Word(0) - 1 : Word(0)));
                    break;
                // The high byte is the sheet's type, which is 0 for a worksheet.
                case SheetName when Word(2) >> 8 == 0:
                    sheets.TryAdd(((long)Word(1) << 16) + Word(0), sheets.Count);
                    break;
                case Begin:
                    sheet = sheets.GetValueOrDefault(at, -1);
                    break;
                case Formula or RichText or SharedText or Number or Text or ShortNumber:
                    Look(Word(1), Word(2));
                    break;
                // A row, the first column, six bytes for each cell, and the last column.
                case SeveralNumbers:
                    for (var nth = 0; nth < (size / 6) - 1; nth++)
                    {
                        Look(Word(1) + nth, Word(2 + (3 * nth)));
                    }

                    break;
            }

            int Word(int nth) => records.Word(at + BinaryRecords.HeaderBytes + (2 * nth));

            void Look(int column, int style)
            {
                if (styles.ElementAtOrDefault(style))
                {
                    found.Add((sheet, Word(0), column));
                }
            }
        }

        return found;
    }
}
