using System.Globalization;
using System.IO.Compression;
using System.Text.Json;
using Grains.Admin;
using Grains.Organisation;
using Grains.Study;
using Storage;
using Web.Core;

namespace Web.Registry;

/// <summary>
/// Everything about one member as a ZIP of two files that say the same: <c>my-data.json</c> for programs and
/// <c>my-data.xlsx</c>, a sheet a part, to read. Written row by row into a spool, so that it costs no memory.
/// </summary>
public sealed class MyDataFile(
    MyDataQueries data, AuditQueries audit, Hours hours, IGrainFactory grains, HubCalendar calendar, TimeProvider clock, Spool spools) : IFeature
{
    private const int LooksMost = 10_000;

    public async Task WriteAsync(Stream stream, string member, CancellationToken cancellation)
    {
        await grains.GetGrain<IReadingGrain>(member).StoreTotals();
        object?[][] looks =
        [
            ["at", "by", "action", "what", "place"],
            .. (await audit.LooksAtAsync(member, null, LooksMost, cancellation)).Select(static row => new object?[] { row.At, row.By, row.Action, row.What, row.Place }),
        ];
        object?[][] credited = [["year", "kind", "title", "at", "hours"], .. (await hours.History(member).ToListAsync(cancellation)).SelectMany(static it => Rows(it.Year, it))];
        var own = Rows(await grains.GetGrain<IOwnStateGrain>(member).Read());
        Part[] parts =
        [
            .. MyDataQueries.Parts.Select(part => new Part(part.Key, part.Title, () => data.ReadAsync(part, member, cancellation))),
            new("hours", "学时", credited.ToAsyncEnumerable),
            new("looks", "谁查看过", looks.ToAsyncEnumerable),
            new("own", "各设备共用", own.ToAsyncEnumerable),
        ];
        using var zip = new ZipArchive(stream, ZipArchiveMode.Create, leaveOpen: true);
        await using (var entry = zip.CreateEntry("my-data.json").Open())
        {
            await WriteJsonAsync(entry, parts, cancellation);
        }

        // A workbook is itself an archive and needs a stream that it can seek in.
        await using var spool = spools.Create();
        await WriteBookAsync(spool, parts);
        spool.Position = 0;
        await using var book = zip.CreateEntry("my-data.xlsx", CompressionLevel.NoCompression).Open();
        await spool.CopyToAsync(book, cancellation);
    }

    private async Task WriteJsonAsync(Stream stream, Part[] parts, CancellationToken cancellation)
    {
        await using var writer = new Utf8JsonWriter(stream, new JsonWriterOptions
        {
            Indented = true,
            Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        });
        writer.WriteStartObject();
        writer.WriteString("writtenAt", Moment(clock.Now().ToUnixTimeMilliseconds()));
        foreach (var part in parts)
        {
            writer.WriteStartArray(part.Key);
            string[]? names = null;
            await foreach (var row in part.Rows())
            {
                if (names is null)
                {
                    names = [.. row.Cast<string>()];
                }
                else
                {
                    Write(writer, names, row);
                    await writer.FlushAsync(cancellation);
                }
            }

            writer.WriteEndArray();
        }

        writer.WriteEndObject();
    }

    private async Task WriteBookAsync(Stream stream, Part[] parts)
    {
        using var book = new WorkbookWriter(stream, parts[0].Title);
        foreach (var part in parts)
        {
            if (part != parts[0])
            {
                book.Sheet(part.Title);
            }

            string[]? names = null;
            await foreach (var row in part.Rows())
            {
                book.Row(names is null ? row.Cast<object>() : row.Select((value, column) => Cell(names[column], value)));
                names ??= [.. row.Cast<string>()];
            }
        }
    }

    private static object?[][] Rows(long number, YearHours year) =>
    [
        .. year.Figures.SelectMany(static it => it.Events).OrderBy(static it => it.At).Select(it => new object?[] { number, it.Kind, it.Title, it.At.ToUnixTimeMilliseconds(), it.Hours }),
        .. year.Figures.Where(static it => it.Adjustment != 0).Select(it => new object?[] { number, it.Kind, "更正", null, it.Adjustment }),
        [number, "Total", "全年合计", null, year.Hours],
    ];

    // What the member's devices share stands in no table that a part could read.
    private static object?[][] Rows(OwnState own) =>
    [
        ["what", "place", "text", "at"],
        .. own.Drafts.Select(static draft => new object?[] { "draft", draft.Place, draft.Text, draft.At.ToUnixTimeMilliseconds() }),
        .. own.Muted.Select(static place => new object?[] { "muted", place, null, null }),
        .. own.Read.Select(static mark => new object?[] { "read", mark.Place, mark.Seq.ToString(CultureInfo.InvariantCulture), null }),
        ["points-seen", null, own.Points.ToString(CultureInfo.InvariantCulture), null],
    ];

    private void Write(Utf8JsonWriter writer, string[] names, object?[] row)
    {
        writer.WriteStartObject();
        for (var column = 0; column < names.Length; column++)
        {
            switch (row[column])
            {
                case null:
                    writer.WriteNull(names[column]);
                    break;
                case long number when IsMoment(names[column]):
                    writer.WriteString(names[column], Moment(number));
                    break;
                case long number:
                    writer.WriteNumber(names[column], number);
                    break;
                case double number:
                    writer.WriteNumber(names[column], number);
                    break;
                case var text:
                    writer.WriteString(names[column], Convert.ToString(text, CultureInfo.InvariantCulture));
                    break;
            }
        }

        writer.WriteEndObject();
    }

    private object Cell(string name, object? value) => value switch
    {
        null => "",
        long number when IsMoment(name) => Moment(number),
        long number when number is >= int.MinValue and <= int.MaxValue => (int)number,
        _ => Convert.ToString(value, CultureInfo.InvariantCulture) ?? "",
    };

    private static bool IsMoment(string name) => name is "at" or "since" or "until" || name.EndsWith("_at", StringComparison.Ordinal);

    private string Moment(long ms) =>
        DateTimeOffset.FromUnixTimeMilliseconds(ms).ToOffset(calendar.Offset).ToString("yyyy-MM-dd'T'HH:mm:sszzz", CultureInfo.InvariantCulture);

    /// <summary>Rows of one kind; the first is the names of the columns.</summary>
    private sealed record Part(string Key, string Title, Func<IAsyncEnumerable<object?[]>> Rows);
}
