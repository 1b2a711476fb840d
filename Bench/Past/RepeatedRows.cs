using System.Globalization;
using Platform.Storage;

namespace Bench.Past;

/// <summary>
/// Fills the areas of the offices with copies of the demo's own rows, under new ids and moved back in time. The copies are finished,
/// so that they wait for nobody.
/// </summary>
internal static class RepeatedRows
{
    private const int MinDaysAgo = 120;
    private const long DayMs = 86_400_000;

    /// <summary>A number above this is a moment.</summary>
    private const long FirstMoment = 1_500_000_000_000;

    private static Sql Every => $"1 = 1";

    private static Sql Certified => $"id in (select class from training_certificate)";

    private static readonly Family[] Families =
    [
        new("study_item", 700, "study_text.item", "study_place.item") { Finished = new() { ["quiz"] = "" } },
        new(
            "case_file",
            600,
            "case_entry.file",
            "case_party.file",
            "case_answer.file",
            "service_request.file",
            "case_suggestion.file"
        )
        {
            Only = $"kind in ('Service', 'Suggestion', 'Mediation')",
            Finished = new()
            {
                ["state"] = "Closed",
                ["ending"] = "Ended",
                ["wakes_at"] = null,
                ["deadline"] = null,
                ["secret"] = null,
                ["question"] = null,
                ["chat"] = null,
            },
        },
        new("consultation", 600, "consultation_entry.consultation")
        {
            Finished = new() { ["state"] = "Closed", ["wakes_at"] = null },
        },
        new("result", 1_000, "result_person.result") { Only = $"state = 'Confirmed'" },
        new("stint", 3_000) { Only = $"state = 'Confirmed'" },
        new("activity", 150, "activity_host.activity", "activity_option.activity", "activity_place.activity")
        {
            Only = $"state = 'Open'",
        },
        new(
            "training_class",
            24,
            "training_enrolment.class",
            "training_half_day.class",
            "training_check_in.class",
            "training_certificate.class"
        )
        {
            Only = Certified,
            Finished = new() { ["remind_at"] = null },
        },
        new("report_form", 24, "report.form") { Finished = new() { ["repeats"] = 0L } },
    ];

    public static async Task AddAsync(PastWriter writer, int years)
    {
        foreach (var family in Families)
        {
            var originals = await writer.RowsAsync(family.Table, family.Only);
            var count = family.EachYear * years;
            Copy[] copies =
            [
                .. Enumerable
                    .Range(0, count)
                    .Select(nth => new Copy(
                        (string)originals[nth % originals.Length]["id"]!,
                        nth,
                        MinDaysAgo + ((count - nth) * ((years * 365) - MinDaysAgo) / count)
                    )),
            ];
            await AddAsync(family.Table, "id");
            foreach (var part in family.Parts.Select(static it => it.Split('.')))
            {
                await AddAsync(part[0], part[1]);
            }

            async Task AddAsync(string table, string owner)
            {
                var rows = await writer.RowsAsync(table, Every);
                var owned = rows.ToLookup(it => it[owner]);
                await writer.InsertAsync(
                    table,
                    string.Join(", ", rows[0].Keys),
                    from copy in copies
                    from row in owned[copy.Of]
                    select row.Select(cell => Moved(family, copy, cell.Key, cell.Value)).ToArray()
                );
            }
        }
    }

    private static object? Moved(Family family, Copy copy, string column, object? value) =>
        value switch
        {
            null => null,
            _ when family.Finished.TryGetValue(column, out var finished) => finished,
            string id when id == copy.Of || column is "id" or "series" => copy.IdOf(id),
            long moment and > FirstMoment => moment - (copy.DaysAgo * DayMs),
            string text
                when DateOnly.TryParseExact(
                    text,
                    "O",
                    CultureInfo.InvariantCulture,
                    DateTimeStyles.None,
                    out var day
                ) => day.AddDays(-copy.DaysAgo),
            _ => value,
        };

    /// <param name="Parts">Each as <c>table.column</c>, where the column names the row that it belongs to.</param>
    private sealed record Family(string Table, int EachYear, params string[] Parts)
    {
        public Sql Only { get; init; } = Every;

        /// <summary>The values that these columns have in a copy.</summary>
        public Dictionary<string, object?> Finished { get; init; } = [];
    }

    private sealed record Copy(string Of, int Nth, int DaysAgo)
    {
        /// <summary>Keeps the prefix, which says what kind of thing it is.</summary>
        public string IdOf(string original) =>
            $"{original[..(original.IndexOf('-', StringComparison.Ordinal) + 1)]}past{Nth:D10}{original.GetHashCode(StringComparison.Ordinal):x8}";
    }
}
