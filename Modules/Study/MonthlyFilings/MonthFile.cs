using System.Text.Json;
using Modules.Registry;

namespace Modules.Study;

/// <summary>A row of <c>month_line</c>.</summary>
[method: ExplicitConstructor]
internal sealed record MonthRow(
    string Month,
    string Member,
    string About,
    DateOnly Since,
    DateOnly Until,
    string Node,
    string Centre,
    string Office,
    long? Days,
    long? Columns,
    long? Items,
    long? Reflections,
    long? Articles,
    long? Lessons,
    long? Suggestions,
    long? Spoke,
    long? Expected,
    long? Attended
)
{
    public long?[] Figures =>
        [Days, Columns, Items, Reflections, Articles, Lessons, Suggestions, Spoke, Expected, Attended];
}

/// <summary>Sums of the lines that an addressee got, for the month itself and for each earlier one that was added to.</summary>
/// <param name="Month">The month that was counted.</param>
/// <param name="Disputed">People of whom a figure is left out because it was in dispute.</param>
[method: ExplicitConstructor]
internal sealed record MonthSums(
    string Month,
    long Members,
    long Disputed,
    long Days,
    long Columns,
    long Items,
    long Reflections,
    long Articles,
    long Lessons,
    long Suggestions,
    long Spoke,
    long Expected,
    long Attended
)
{
    internal long?[] Figures =>
        [Days, Columns, Items, Reflections, Articles, Lessons, Suggestions, Spoke, Expected, Attended];
}

/// <summary>What an addressee's file says about itself.</summary>
/// <param name="Previous">What the file before it hashes to; empty for the first.</param>
/// <param name="Format">1 for files from before lessons and suggestions were counted.</param>
internal sealed record MonthHead(
    Month Month,
    FilingTo To,
    string Addressee,
    string Previous,
    IReadOnlyList<MonthSums> Sums,
    int Format = MonthFile.Format
);

/// <summary>
/// The file that is filed of a month: canonical JSON (RFC 8785), so the same lines are always the same bytes. Names of
/// properties stand in the order of their letters, and all texts are ids, days and words of the program.
/// </summary>
internal static class MonthFile
{
    public const int Format = 2;
    private const int Flushed = 64 * 1024;
    private static readonly (string Name, int At)[] Names =
    [
        .. Enum.GetValues<MonthFigure>()
            .Select(static it => (JsonNamingPolicy.CamelCase.ConvertName($"{it}"), (int)it))
            .OrderBy(static it => it.Item1, StringComparer.Ordinal),
    ];

    /// <param name="lines">Ordered by member, month and day; null where the policy is to file sums only.</param>
    public static async Task Write(
        Stream stream,
        MonthHead head,
        IAsyncEnumerable<MonthRow>? lines,
        CancellationToken cancellation
    )
    {
        await using var json = new Utf8JsonWriter(stream);
        json.WriteStartObject();
        json.WriteString("addressee", head.Addressee);
        if (lines is not null)
        {
            json.WriteStartArray("lines");
            var line = new List<MonthRow>();
            await foreach (var row in lines.WithCancellation(cancellation))
            {
                if (line.Count > 0 && line[0].Member != row.Member)
                {
                    Write(json, line, head.Format);
                    line.Clear();
                    if (json.BytesPending > Flushed)
                    {
                        await json.FlushAsync(cancellation);
                    }
                }

                line.Add(row);
            }

            Write(json, line, head.Format);
            json.WriteEndArray();
        }

        json.WriteString("month", $"{head.Month}");
        json.WriteString("previous", head.Previous);
        Write(json, head.Sums, head.Format);
        json.WriteEndObject();
    }

    /// <summary>What the addressee is told beside the file, in the same form.</summary>
    public static string Notice(MonthHead head, string sha256)
    {
        using var stream = new MemoryStream();
        using (var json = new Utf8JsonWriter(stream))
        {
            json.WriteStartObject();
            json.WriteString("month", $"{head.Month}");
            json.WriteString("previous", head.Previous);
            json.WriteString("sha256", sha256);
            Write(json, head.Sums, head.Format);
            json.WriteEndObject();
        }

        return System.Text.Encoding.UTF8.GetString(stream.ToArray());
    }

    private static void Write(Utf8JsonWriter json, List<MonthRow> line, int format)
    {
        if (line.Count == 0)
        {
            return;
        }

        json.WriteStartObject();
        if (line.Exists(static row => row.About != row.Month))
        {
            json.WriteStartArray("adjustments");
            foreach (var row in line.Where(static row => row.About != row.Month))
            {
                json.WriteStartObject();
                Write(json, row.Figures, format, isAddition: true);
                json.WriteString("month", row.About);
                json.WriteEndObject();
            }

            json.WriteEndArray();
        }

        json.WriteString("member", line[0].Member);
        json.WriteStartArray("periods");
        foreach (var row in line.Where(static row => row.About == row.Month))
        {
            json.WriteStartObject();
            Write(json, row.Figures, format, isAddition: false);
            json.WriteString("from", row.Since.Text());
            json.WriteString("place", row.Node);
            json.WriteString("to", row.Until.Text());
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    /// <param name="isAddition">Only what changes is said.</param>
    private static void Write(Utf8JsonWriter json, long?[] figures, int format, bool isAddition)
    {
        json.WriteStartObject("figures");
        foreach (var (name, at) in Names)
        {
            if (format == 1 && (MonthFigure)at is MonthFigure.Lessons or MonthFigure.Suggestions)
            {
                continue;
            }

            if (figures[at] is not { } count)
            {
                json.WriteString(name, "disputed");
            }
            else if (!isAddition || count != 0)
            {
                json.WriteNumber(name, count);
            }
        }

        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, IReadOnlyList<MonthSums> sums, int format)
    {
        json.WriteStartArray("sums");
        foreach (var sum in sums)
        {
            json.WriteStartObject();
            json.WriteNumber("disputed", sum.Disputed);
            Write(json, sum.Figures, format, isAddition: false);
            json.WriteNumber("members", sum.Members);
            json.WriteString("month", sum.Month);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }
}
