using System.Buffers.Binary;
using System.Text;
using Platform.Core;

namespace Grains.Tests.Core;

/// <summary>The bytes of files: long text, wrapped files and the records of XLS.</summary>
public sealed class TableFormatTests
{
    private static readonly TableKind Hundred = new(
        100,
        new TableShape([new TableField("name", "姓名", "name", "姓名")], [])
    );

    [Theory]
    [InlineData("utf-8")]
    [InlineData("gb18030")]
    public void Text_is_the_same_wherever_a_piece_of_the_file_ends(string encoding)
    {
        // Lines of an odd length put every one of their bytes at the end of some piece.
        const string line = "沈砚𠮷,\"甲\r\n\"\"乙\"\"\"\r\n";
        var coding = CodePagesEncodingProvider.Instance.GetEncoding(encoding) ?? Encoding.UTF8;
        var odd = coding.GetByteCount(line) % 2 == 0 ? $"a{line}" : line;
        using var file = TableFile.Open(
            new MemoryStream(coding.GetBytes(string.Concat(Enumerable.Repeat(odd, 40_000))))
        );

        var rows = file.Tables[0].Rows.ToList();

        Assert.Equal(Enumerable.Range(0, 40_000).Select(static it => (2 * it) + 1), rows.Select(static it => it.Line));
        Assert.Equal(
            $"{odd.Split(',')[0]}|甲\r\n\"乙\"",
            Assert.Single(rows.Select(static it => string.Join('|', it.Cells)).Distinct())
        );
    }

    [Theory]
    [InlineData(100, null)]
    [InlineData(101, "too-many")]
    public void One_record_too_many_is_refused_before_the_import_gets_any(int records, string? problem)
    {
        using var file = TableFile.From($"名册\n姓名\n{string.Concat(Enumerable.Repeat("沈砚\n", records))}合计");

        var reading = new TableReading(file, Hundred);

        Assert.Equal(problem, reading.Problems.SingleOrDefault()?.Kind);
        Assert.Equal(problem is null ? records : 0, reading.Records().Count());
    }

    [Fact]
    public void A_file_that_encryption_software_has_wrapped_is_refused_with_advice()
    {
        var problem = Assert
            .Throws<TableException>(() => TableFile.Open(new MemoryStream(OfficeFiles.Wrapped())))
            .Problem;

        Assert.Contains("加密软件", problem.Zh, StringComparison.Ordinal);
        Assert.Contains("ask IT", problem.En, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(5_000)]
    public void The_text_of_an_array_formula_is_read_from_scattered_sectors(int padding)
    {
        using var file = TableFile.Open(new MemoryStream(Compound(ArrayFormulaWorkbook(padding))));

        Assert.Equal(["13900010001"], Assert.Single(file.Tables[0].Rows).Cells);
    }

    /// <summary>One cell, as MS-XLS lays it out.</summary>
    private static byte[] ArrayFormulaWorkbook(int padding)
    {
        byte[] Globals(int sheetAt) =>
            [
                .. Record(0x0809, [0, 6, 5, 0, .. new byte[12]]),
                .. Record(0x00E0, new byte[20]),
                .. Record(0x0085, [.. BitConverter.GetBytes(sheetAt), 0, 0, 1, 0, (byte)'S']),
                .. Record(0x0FFF, new byte[padding]),
                .. Record(0x000A, []),
            ];
        return
        [
            .. Globals(Globals(0).Length),
            .. Record(0x0809, [0, 6, 0x10, 0, .. new byte[12]]),
            .. Record(0x0006, [.. new byte[12], 0xFF, 0xFF, .. new byte[6], 5, 0, 1, 0, 0, 0, 0]),
            .. Record(0x0221, new byte[14]),
            .. Record(0x0207, [11, 0, 0, .. "13900010001"u8]),
            .. Record(0x000A, []),
            .. new byte[8],
        ];

        static byte[] Record(ushort id, byte[] body) =>
            [.. BitConverter.GetBytes(id), .. BitConverter.GetBytes((ushort)body.Length), .. body];
    }

    /// <summary>Sector 0 is the allocation table, 1 the directory, 2 the table of small sectors; the rest run backwards.</summary>
    private static byte[] Compound(byte[] stream)
    {
        const int Sector = 512;
        const int End = -2;
        var sectors = (stream.Length + Sector - 1) / Sector;
        var (file, first, isSmall) = (new byte[(4 + sectors) * Sector], 2 + sectors, stream.Length < 4_096);
        byte[] header =
        [
            0xD0,
            0xCF,
            0x11,
            0xE0,
            0xA1,
            0xB1,
            0x1A,
            0xE1,
            .. new byte[16],
            0x3E,
            0,
            3,
            0,
            0xFE,
            0xFF,
            9,
            0,
            6,
            0,
        ];
        header.CopyTo(file, 0);
        file.AsSpan(0x4C, (2 * Sector) - 0x4C).Fill(0xFF);
        Put(0x2C, 1, 1, 0, 4_096, 2, 1, End, 0, 0);
        Put(Sector, -3, End, End);
        for (var nth = 0; nth < sectors; nth++)
        {
            Put(Sector + (4 * (first - nth)), nth == sectors - 1 ? End : first - nth - 1);
            stream.Skip(nth * Sector).Take(Sector).ToArray().CopyTo(file, (first - nth + 1) * Sector);
        }

        Put(3 * Sector, [.. Enumerable.Range(1, Math.Min(127, (stream.Length - 1) / 64)), End]);
        Entry(2 * Sector, "Root Entry", 5, isSmall ? first : End, isSmall ? sectors * Sector : 0);
        Entry((2 * Sector) + 128, "Workbook", 2, isSmall ? 0 : first, stream.Length);
        return file;

        void Put(int at, params int[] numbers)
        {
            foreach (var (nth, number) in numbers.Index())
            {
                BinaryPrimitives.WriteInt32LittleEndian(file.AsSpan(at + (4 * nth)), number);
            }
        }

        void Entry(int at, string name, byte type, int start, int size)
        {
            Encoding.Unicode.GetBytes(name).CopyTo(file, at);
            (file[at + 0x40], file[at + 0x42]) = ((byte)(2 * (name.Length + 1)), type);
            Put(at + 0x44, -1, -1, type == 5 ? 1 : -1);
            Put(at + 0x74, start, size);
        }
    }
}
