using Dapper;
using Grains.Lessons;
using Grains.Members;
using Grains.Points;
using Grains.Rules;
using Grains.Time;
using Storage;

namespace Grains.Study;

/// <summary>
/// Holds the member's last minutes, so that what several nodes report is counted once, and stores sums: their rows say the
/// same however often they are written, so nothing is lost or counted twice where a node or this grain goes down.
/// </summary>
[CollectionAgeLimit(Minutes = 5)]
internal sealed class ReadingGrain(CommandRunner commands, HubDatabase database, HubCalendar calendar, TimeProvider clock) : Grain, IReadingGrain
{
    private ReadingBook _book = new(calendar);
    // Under which number of its day an item is stored.
    private Dictionary<(DateOnly Day, string Item), int> _rows = [];
    // What the rows say: a report that could not be stored is made up for by the next.
    private Dictionary<(DateOnly Day, string Item), ReadingTime> _stored = [];
    private Dictionary<(string Rule, DateOnly Day), int> _given = [];

    private string Id => this.GetPrimaryKeyString();

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        (_book, _rows, _given) = (new ReadingBook(calendar), [], []);
        var yesterday = calendar.DateOf(clock.GetUtcNow()).AddDays(-1);
        foreach (var row in await database.Query<ReadingRow>($"""
            select day, nth, coalesce(item, cleared_item, '') as item, read_ms, heard_ms from reading where member = {Id} and day >= {yesterday}
            """, cancellationToken))
        {
            // What was cleared still counts, under no name that an item can have.
            var item = row.Item.Length > 0 ? row.Item : $"#{row.Nth}";
            _rows[(row.Day, item)] = row.Nth;
            _book.Restore(row.Day, item, new ReadingTime(TimeSpan.FromMilliseconds(row.ReadMs), TimeSpan.FromMilliseconds(row.HeardMs)));
        }

        _stored = _book.Times.ToDictionary();
        // The last of each may have been stored without its points: it is claimed again, and the ledger knows.
        foreach (var (rule, day, count) in Earned())
        {
            _given[(rule, day)] = Math.Max(0, count - 1);
        }
    }

    public async Task Add(Stretch[] stretches)
    {
        foreach (var stretch in stretches)
        {
            _book.Add(stretch);
        }

        var changes = new Changes();
        foreach (var (key, time) in _book.Times.Where(it => !_stored.TryGetValue(it.Key, out var was) || was != it.Value))
        {
            if (!_rows.TryGetValue(key, out var nth))
            {
                _rows.Add(key, nth = _rows.Keys.Count(it => it.Day == key.Day) + 1);
            }

            changes.Must($"""
                insert into reading (member, day, nth, item, read_ms, heard_ms, col, counted)
                values ({Id}, {key.Day}, {nth}, {key.Item}, {(long)time.Read.TotalMilliseconds}, {(long)time.Heard.TotalMilliseconds},
                    (select col from study_item where id = {key.Item} and col <> {StudyColumn.News}), {time.All >= ReadingBook.OpenLeast})
                on conflict (member, day, nth) do update set item = excluded.item, read_ms = excluded.read_ms, heard_ms = excluded.heard_ms,
                    counted = case when reading.counted = 1 then 1 else excluded.counted end
                """);
        }

        if (await commands.Run(changes, Id) is not null)
        {
            return;
        }

        _stored = _book.Times.ToDictionary();

        Award[] awards = [.. Earned().SelectMany(it => Enumerable.Range(1, it.Count).Skip(_given.GetValueOrDefault((it.Rule, it.Day)))
            .Select(nth => new Award(Id, it.Rule, $"{it.Day.Text()}/{nth}", clock.Now())))];
        if (awards.Length > 0)
        {
            await GrainFactory.GetGrain<IMemberGrain>(Id).Award(awards);
            foreach (var (rule, day, count) in Earned())
            {
                _given[(rule, day)] = Math.Max(count, _given.GetValueOrDefault((rule, day)));
            }
        }
    }

    public async Task<Refusal?> Clear()
    {
        // An item counts once a day, so rows that can still grow have to recognise theirs until the day is over.
        var open = calendar.DateOf(clock.GetUtcNow() - ReadingBook.Open);
        var changes = new Changes().May($"""
            update reading set cleared_item = case when day >= {open} then coalesce(item, cleared_item) end, item = null where member = {Id}
            """).May(LessonShares.ForgetPlayed(Id));
        // A current emergency stays opened, or it would return to the top.
        changes.May($"""
            delete from study_opened where member = {Id} and item not in (select id from study_item where urgent_at > {clock.Now() - Shelves.UrgentFor})
            """);
        var refusal = await commands.Run(changes, Id);
        if (refusal is null)
        {
            await OnActivateAsync(CancellationToken.None);
        }

        return refusal;
    }

    /// <summary>How often each rule has been met on each day.</summary>
    private IEnumerable<(string Rule, DateOnly Day, int Count)> Earned() => _book.Times.GroupBy(static it => it.Key.Day, static it => it.Value).SelectMany(static day =>
    {
        var (read, heard) = (day.Sum(static it => it.Read.TotalMinutes), day.Sum(static it => it.Heard.TotalMinutes));
        return new[]
        {
            (PointRules.Read, day.Key, day.Count(static it => it.Read >= ReadingBook.ReadLeast)),
            (PointRules.Reading, day.Key, (int)(read / ReadingBook.ReadingMinutes)),
            (PointRules.Listening, day.Key, (int)(heard / ReadingBook.ListeningMinutes)),
        };
    });
}

[method: ExplicitConstructor]
internal sealed record ReadingRow(DateOnly Day, int Nth, string Item, long ReadMs, long HeardMs);
