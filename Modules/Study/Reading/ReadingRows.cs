using Platform.Storage.Journal;
using Platform.Storage.Queries;

namespace Modules.Study;

[method: ExplicitConstructor]
internal sealed record ReadingRow(string Member, DateOnly Day, int Nth, string Item, long ReadMs, long HeardMs);

/// <summary>What readers write and read by the thousand: where they are in a text, their progress and their totals.</summary>
public sealed class ReadingRows(HubDatabase database) : IFeature
{
    private const string Totals = "insert into reading (member, day, nth, item, read_ms, heard_ms, counted, col) ",
        TotalsGrow =
            """
                 on conflict (member, day, nth) do update set item = excluded.item, read_ms = excluded.read_ms,
                    heard_ms = excluded.heard_ms, counted = case when reading.counted = 1 then 1 else excluded.counted end
                """;

    internal static readonly RowStatement Opened = RowStatement.Insert(
        "study_opened",
        "member, item, version, place, at",
        """
        on conflict (member, item) do update set place = excluded.place,
            at = case when study_opened.version < excluded.version then excluded.at else study_opened.at end,
            version = case when study_opened.version < excluded.version then excluded.version else study_opened.version end
        """
    );

    internal static readonly RowStatement Progress = RowStatement.Insert(
        "reading_progress",
        "member, at, state",
        "on conflict (member) do update set at = excluded.at, state = excluded.state"
    );

    internal static readonly RowStatement NoProgress = new(
        "delete from reading_progress where member = $1",
        "delete from reading_progress where member = any($1)"
    );

    internal static readonly RowStatement Total = new(
        Totals
            + "values ($1, $2, $3, $4, $5, $6, $7, (select col from study_item where id = $4 and col <> 'News'))"
            + TotalsGrow,
        Totals
            + """
            select f.*, (select col from study_item where id = f.item and col <> 'News')
            from unnest($1, $2, $3, $4, $5, $6, $7) as f (member, day, nth, item, read_ms, heard_ms, counted)
            """
            + TotalsGrow
    );

    private readonly GatheredReads<string> _progress = new(members => ReadProgress(database, [.. members]));
    private readonly DailyReads<ReadingRow[]> _totals = new((members, since) => ReadTotals(database, members, since));

    /// <summary>As JSON; null if the member is not reading.</summary>
    internal Task<string?> ProgressOf(string member) => _progress.OfAsync(member);

    internal Task<ReadingRow[]> TotalsSince(string member, DateOnly since) => _totals.OfAsync(member, since);

    private static async Task<IReadOnlyDictionary<string, string>> ReadProgress(
        HubDatabase database,
        string[] members
    ) =>
        (
            await database.Query<(string, string)>(
                $"select member, state from reading_progress where member in {members}"
            )
        ).ToDictionary();

    private static async Task<Func<string, ReadingRow[]>> ReadTotals(
        HubDatabase database,
        string[] members,
        DateOnly since
    )
    {
        var rows = await database.Query<ReadingRow>(
            $"""
            select member, day, nth, coalesce(item, cleared_item, '') as item, read_ms, heard_ms from reading
            where member in {members} and day >= {since}
            """
        );
        var own = rows.ToLookup(static row => row.Member);
        return member => [.. own[member]];
    }
}
