using System.Text.Json;
using Modules.Registry;
using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>A month that an organisation received, as sums.</summary>
/// <param name="Addressee">The organisation's name.</param>
/// <param name="Sha256">What the file hashes to, and the one before it in the chain.</param>
/// <param name="Sums">Of the month itself first, then of earlier months that were added to.</param>
internal sealed record ReceivedMonth(
    string Month,
    string Addressee,
    DateTimeOffset At,
    string Sha256,
    string Previous,
    MonthSums[] Sums
);

/// <summary>A transfer that an organisation was told of.</summary>
/// <param name="Category">As it was on that day. Absent where a whole unit moved.</param>
internal sealed record ReceivedTransfer(DateTimeOffset At, string From, string To, Category? Category, long Members);

/// <summary>How many came into the organisations below and how many left them in a month.</summary>
internal sealed record TransferSums(string Month, long In, long Out);

/// <summary>What was filed with an officer's organisations, the latest first.</summary>
internal sealed record ReceivedFilings(
    ReceivedMonth[] Months,
    IReadOnlyList<ReceivedTransfer> Transfers,
    TransferSums[] Sums
);

/// <summary>Reads what organisations of this hub received. No line of a person is in it.</summary>
internal sealed class ReceivedQueries(HubDatabase database, HubCalendar calendar) : IFeature
{
    private const int MonthsShown = 13;
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web);

    public async Task<ReceivedFilings> Get(string[] nodes, DateTimeOffset now, CancellationToken cancellation = default)
    {
        var since = calendar.At(Month.From(calendar.DateOf(now)).Add(1 - MonthsShown).First, TimeOnly.MinValue);
        var months = await database.Query<NoticeRow>(
            $"""
            select n.name as addressee, i.at, i.body from filing_inbox i join filing f on f.id = i.id
                join node n on n.id = i.addressee
            where i.addressee in {nodes} and f.sent_to in ('Centre', 'County') order by f.matter desc, n.name,
                n.id limit {Paging.Default}
            """,
            cancellation
        );
        var transfers = await database.Query<TransferRow>(
            $"""
            select i.at, t.source_name as "from", t.target_name as "to", t.members,
                coalesce({RosterAsItWas.CategoryOnFile($"m", $"f.queued_at")}, '') as category
            from filing_inbox i join filing f on f.id = i.id join transfer t on t.id = f.matter
                left join member m on m.id = t.member
            where i.addressee in {nodes} and f.sent_to in ('Source', 'Target')
                order by i.at desc, i.id limit {Paging.Default}
            """,
            cancellation
        );
        var days = await database.Query<DayRow>(
            $"""
            select (i.at + {(long)calendar.Offset.TotalMilliseconds}) / 86400000 as day, f.sent_to as side,
                cast(sum(t.members) as bigint) as members
            from filing_inbox i join filing f on f.id = i.id join transfer t on t.id = f.matter
            where i.addressee in {nodes} and i.at >= {since} and f.sent_to in ('Source', 'Target') group by 1, 2
            """,
            cancellation
        );
        return new ReceivedFilings(
            [
                .. months.Select(static row =>
                    JsonSerializer.Deserialize<NoticeBody>(row.Body, Json)!.Received(row.Addressee, row.At)
                ),
            ],
            [
                .. transfers.Select(static row => new ReceivedTransfer(
                    row.At,
                    row.From,
                    row.To,
                    row.Category.Length == 0 ? null : Enum.Parse<Category>(row.Category),
                    row.Members
                )),
            ],
            [
                .. days.GroupBy(static row => Month.From(DateOnly.FromDateTime(DateTime.UnixEpoch.AddDays(row.Day))))
                    .OrderByDescending(static it => it.Key.First)
                    .Select(static it => new TransferSums(
                        $"{it.Key}",
                        Sum(it, FilingTo.Target),
                        Sum(it, FilingTo.Source)
                    )),
            ]
        );
    }

    private static long Sum(IEnumerable<DayRow> days, FilingTo side) =>
        days.Where(day => day.Side == side).Sum(static day => day.Members);

    [method: ExplicitConstructor]
    private sealed record NoticeRow(string Addressee, DateTimeOffset At, string Body);

    [method: ExplicitConstructor]
    private sealed record DayRow(long Day, FilingTo Side, long Members);

    // SQLite takes a computed column's type from the first row, so a null there would make later categories unreadable.
    [method: ExplicitConstructor]
    private sealed record TransferRow(DateTimeOffset At, string From, string To, long Members, string Category);

    private sealed record NoticeBody(string Month, string Previous, string Sha256, NoticeSums[] Sums)
    {
        public ReceivedMonth Received(string addressee, DateTimeOffset at) =>
            new(Month, addressee, at, Sha256, Previous, [.. Sums.Select(static sum => sum.Read())]);
    }

    private sealed record NoticeSums(long Disputed, Dictionary<string, long> Figures, long Members, string Month)
    {
        public MonthSums Read() =>
            new(
                Month,
                Members,
                Disputed,
                Get(MonthFigure.Days),
                Get(MonthFigure.Columns),
                Get(MonthFigure.Items),
                Get(MonthFigure.Reflections),
                Get(MonthFigure.Articles),
                Get(MonthFigure.Lessons),
                Get(MonthFigure.Suggestions),
                Get(MonthFigure.Spoke),
                Get(MonthFigure.Expected),
                Get(MonthFigure.Attended)
            );

        private long Get(MonthFigure figure) =>
            Figures.GetValueOrDefault(JsonNamingPolicy.CamelCase.ConvertName($"{figure}"));
    }
}
