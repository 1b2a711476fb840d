using Grains.Members;

namespace Modules.Study;

/// <summary>
/// Holds a member's reading progress as persistent state, and counts what several web nodes report only once.
/// The totals become facts when the member stops reading.
/// </summary>
[CollectionAgeLimit(Minutes = 5)]
internal sealed class ReadingGrain(
    [PersistentState("progress", ReadingStorage.Name)] IPersistentState<ReadingProgress> progress,
    CommandRunner commands,
    ReadingRows stored,
    HubCalendar calendar,
    TimeProvider clock
) : Grain, IReadingGrain
{
    private ReadingState _book = new(calendar);

    // Under which number of its day an item is stored.
    private Dictionary<(DateOnly Day, string Item), int> _rows = [];

    // The totals that are facts already.
    private Dictionary<(DateOnly Day, string Item), ReadingTime> _stored = [];
    private Dictionary<(string Rule, DateOnly Day), int> _given = [];

    private string Id => this.GetPrimaryKeyString();

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        (_book, _rows, _given) = (new ReadingState(calendar, progress.State.Latest), [], []);
        var yesterday = calendar.DateOf(clock.GetUtcNow()).AddDays(-1);
        // After a long outage, the progress is older than that.
        var since = progress.State.Totals.Select(static it => it.Day).Append(yesterday).Min();
        foreach (var row in await stored.TotalsSince(Id, since))
        {
            // What was cleared still counts, under no name that an item can have.
            var item = row.Item.Length > 0 ? row.Item : $"#{row.Nth}";
            _rows[(row.Day, item)] = row.Nth;
            _book.Restore(
                row.Day,
                item,
                new ReadingTime(TimeSpan.FromMilliseconds(row.ReadMs), TimeSpan.FromMilliseconds(row.HeardMs))
            );
        }

        _stored = _book.Times.ToDictionary();
        foreach (var total in progress.State.Totals)
        {
            _book.Restore(total.Day, total.Item, new ReadingTime(total.Read, total.Heard));
        }

        // The last of each may have been stored without its points: it is claimed again, and the ledger knows.
        foreach (var (rule, day, count) in Earned())
        {
            _given[(rule, day)] = Math.Max(0, count - 1);
        }
    }

    public async Task Add(ReadingStretch[] stretches)
    {
        foreach (var stretch in stretches)
        {
            _book.Add(stretch);
        }

        // Somebody who reads past midnight must not hold up the close of the month.
        var open = calendar.DateOf(clock.GetUtcNow() - ReadingState.Open);
        if (Pending().Any(it => it.Key.Day < open))
        {
            await StoreTotals();
        }

        progress.State = new ReadingProgress(
            [
                .. Pending()
                    .Select(static it => new ReadingTotal(it.Key.Day, it.Key.Item, it.Value.Read, it.Value.Heard)),
            ],
            [.. _book.Latest]
        );
        if (await Try(progress.WriteStateAsync) is null)
        {
            await GivePoints();
        }
    }

    public async Task<Refusal?> StoreTotals()
    {
        if (!Pending().Any())
        {
            return null;
        }

        var changes = new Changes();
        foreach (var (key, time) in Pending())
        {
            if (!_rows.TryGetValue(key, out var nth))
            {
                _rows.Add(key, nth = _rows.Keys.Count(it => it.Day == key.Day) + 1);
            }

            changes.Row(
                ReadingRows.Total,
                Id,
                key.Day,
                nth,
                key.Item,
                (long)time.Read.TotalMilliseconds,
                (long)time.Heard.TotalMilliseconds,
                time.All >= ReadingState.MinOpen
            );
        }

        var refusal = await commands.Run(changes, Id);
        if (refusal is null)
        {
            _stored = _book.Times.ToDictionary();
        }

        return refusal;
    }

    public async Task<Refusal?> Finish()
    {
        if (await StoreTotals() is { } refusal)
        {
            return refusal;
        }

        await GivePoints();
        return await Try(progress.ClearStateAsync);
    }

    public async Task<Refusal?> Clear()
    {
        // An item counts once a day, so rows that can still grow have to recognise theirs until the day is over.
        var open = calendar.DateOf(clock.GetUtcNow() - ReadingState.Open);
        var changes = new Changes()
            .May(
                $"""
                update reading set cleared_item = case when day >= {open} then coalesce(item, cleared_item) end,
                    item = null where member = {Id}
                """
            )
            .May(LessonShares.ForgetPlayed(Id));
        // A current emergency stays opened, or it would return to the top.
        changes.May(
            $"""
            delete from study_opened
            where member = {Id}
                and item not in (select id from study_item where urgent_at > {clock.Now() - Shelves.UrgentFor})
            """
        );
        var refusal = await Finish() ?? await commands.Run(changes, Id);
        if (refusal is null)
        {
            await OnActivateAsync(CancellationToken.None);
        }

        return refusal;
    }

    // What could not be stored stays in memory and goes out with the next report.
    private static async Task<Refusal?> Try(Func<Task> store)
    {
        try
        {
            await store();
            return null;
        }
        catch (OrleansException)
        {
            return CommonRefusals.Unavailable;
        }
    }

    private IEnumerable<KeyValuePair<(DateOnly Day, string Item), ReadingTime>> Pending() =>
        _book.Times.Where(it => !_stored.TryGetValue(it.Key, out var was) || was != it.Value);

    private async Task GivePoints()
    {
        Award[] awards =
        [
            .. Earned()
                .SelectMany(it =>
                    Enumerable
                        .Range(1, it.Count)
                        .Skip(_given.GetValueOrDefault((it.Rule, it.Day)))
                        .Select(nth => new Award(Id, it.Rule, $"{it.Day.Text()}/{nth}", clock.Now()))
                ),
        ];
        if (awards.Length > 0)
        {
            await GrainFactory.GetCachedGrain<IMemberGrain>(Id).Award(awards);
            foreach (var (rule, day, count) in Earned())
            {
                _given[(rule, day)] = Math.Max(count, _given.GetValueOrDefault((rule, day)));
            }
        }
    }

    /// <summary>How often each rule has been met on each day.</summary>
    private IEnumerable<(string Rule, DateOnly Day, int Count)> Earned() =>
        _book
            .Times.GroupBy(static it => it.Key.Day, static it => it.Value)
            .SelectMany(static day =>
            {
                var (read, heard) = (
                    day.Sum(static it => it.Read.TotalMinutes),
                    day.Sum(static it => it.Heard.TotalMinutes)
                );
                return new[]
                {
                    (PointRules.Read, day.Key, day.Count(static it => it.Read >= ReadingState.MinRead)),
                    (PointRules.Reading, day.Key, (int)(read / ReadingState.ReadingMinutes)),
                    (PointRules.Listening, day.Key, (int)(heard / ReadingState.ListeningMinutes)),
                };
            });
}
