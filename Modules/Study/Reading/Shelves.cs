using System.Collections.Concurrent;
using System.Data.Common;
using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>What a node has published, in one week or of one kind.</summary>
internal sealed record PublishedItems(IReadOnlyList<Placed> Items);

/// <summary>
/// What there is today for all nodes: emergencies that may still stand on top, and what nodes have picked.
/// </summary>
internal sealed record TodaysItems(
    DateOnly Day,
    IReadOnlyList<Placed> Urgent,
    IReadOnlyDictionary<string, string> Picks
);

/// <summary>
/// What many members read is read from the database once and held until it changes. One small question a second, for all
/// of them together, tells whether it has: so whatever is withdrawn is gone everywhere after a second, also where no message
/// of it arrived.
/// </summary>
public sealed class Shelves(HubDatabase database, TreeQueries tree, HubCalendar calendar, TimeProvider clock) : IFeature
{
    public static readonly TimeSpan Trust = TimeSpan.FromSeconds(1);

    /// <summary>How long an emergency may stand on top.</summary>
    public static readonly TimeSpan UrgentFor = TimeSpan.FromHours(48);

    /// <summary>Weeks further from today are rarely asked for, and not held.</summary>
    private const int WeeksHeld = 5;
    private const int MaxStories = 50;
    private const string Stories = "stories";

    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<string, ConcurrentDictionary<string, Task<PublishedItems?>>> _held = new(
        StringComparer.Ordinal
    );
    private readonly ConcurrentDictionary<string, Task<Opened?>> _texts = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Task<string[]>> _lines = new(StringComparer.Ordinal);
    private readonly GatheredReads<PublishedItems> _reads = new(keys => Read(database, calendar, keys));
    private readonly GatheredReads<Opened> _opens = new(ids => Read(database, ids));
    private Task<TodaysItems>? _today;
    private Task? _look;
    private DateTimeOffset _lookedAt;
    private (long Tree, long Study) _seen = (-1, -1);

    /// <summary>
    /// What these nodes have published in the week that begins on this Monday, also what is still to appear.
    /// </summary>
    internal async Task<IEnumerable<Placed>> Week(IEnumerable<string> nodes, DateOnly monday)
    {
        var isHeld = Math.Abs(calendar.DateOf(clock.GetUtcNow()).DayNumber - monday.DayNumber) < 7 * WeeksHeld;
        return isHeld
            ? await GetAll(nodes, monday.Text())
            : (await Task.WhenAll(nodes.Select(node => _reads.OfAsync($"{monday.Text()}|{node}")))).SelectMany(
                static published => published?.Items ?? []
            );
    }

    /// <summary>The latest stories of these nodes.</summary>
    internal Task<IEnumerable<Placed>> Archive(IEnumerable<string> nodes) => GetAll(nodes, Stories);

    /// <summary>An item with the text of now; null where nothing of it has been released.</summary>
    internal async ValueTask<Opened?> Open(string id)
    {
        await Fresh();
        var item = await Held(_texts, id, static (id, opens) => opens.OfAsync(id), _opens);
        if (item is null)
        {
            // Ids that somebody makes up must not fill the memory.
            _texts.TryRemove(id, out _);
        }

        return item;
    }

    internal async Task<TodaysItems> Today()
    {
        await Fresh();
        var (day, held) = (calendar.DateOf(clock.GetUtcNow()), _today);
        if (held is { IsFaulted: false } && (!held.IsCompleted || (await held).Day == day))
        {
            return await held;
        }

        var read = Read(day);
        _today = read;
        return await read;
    }

    /// <summary>The node and those above it, the nearest first: along its path, and then along its sector's line.</summary>
    internal ValueTask<string[]> Line(string node, string path) =>
        Held(_lines, path, static (path, it) => ReadLine(it.tree, it.node, path), (tree, node));

    /// <summary>Something has just been committed here: the next reading asks whether it still knows.</summary>
    internal void Forget()
    {
        lock (_gate)
        {
            _look = null;
        }
    }

    private async Task<IEnumerable<Placed>> GetAll(IEnumerable<string> nodes, string which)
    {
        await Fresh();
        var shelves = await Task.WhenAll(
            nodes.Select(node =>
                Held(
                        _held.GetOrAdd(node, static _ => new(StringComparer.Ordinal)),
                        which,
                        static (which, it) => it._reads.OfAsync($"{which}|{it.node}"),
                        (_reads, node)
                    )
                    .AsTask()
            )
        );
        return shelves.SelectMany(static published => published?.Items ?? []);
    }

    /// <summary>The reader gets its state as an argument, so that finding what is held allocates nothing.</summary>
    private static async ValueTask<T> Held<T, TState>(
        ConcurrentDictionary<string, Task<T>> held,
        string key,
        Func<string, TState, Task<T>> read,
        TState state
    )
    {
        var mine = held.GetOrAdd(key, read, state);
        try
        {
            return await mine;
        }
        catch
        {
            held.TryRemove(KeyValuePair.Create(key, mine));
            throw;
        }
    }

    private static async Task<string[]> ReadLine(TreeQueries tree, string node, string path) =>
        [.. NodePaths.Upwards(path).Union((await tree.SectorLine(node)).Select(static step => step.Id).Reverse())];

    private Task Fresh()
    {
        lock (_gate)
        {
            var now = clock.GetUtcNow();
            // A clock that was set back must not hold up what is to go.
            if (_look is null || (_look.IsCompleted && (now < _lookedAt || now - _lookedAt >= Trust)))
            {
                _lookedAt = now;
                _look = Look();
            }

            return _look;
        }
    }

    private async Task Look()
    {
        try
        {
            var now = await database.First<(long Tree, long Study)>(
                $"""
                select (select version from organisation_tree where id = 1) as tree, (select version from study_state
                    where id = 1) as study
                """
            );
            var before = _seen;
            if (now.Tree != before.Tree)
            {
                _held.Clear();
                _texts.Clear();
                _lines.Clear();
                _today = null;
            }
            else if (now.Study != before.Study)
            {
                foreach (
                    var (node, item) in await database.Query<(string Node, string Item)>(
                        $"""
                        select coalesce(p.node, i.node) as node, i.id as item from study_item i
                            left join study_place p on p.item = i.id
                        where i.changed > {before.Study}
                        union all select l.node, l.item from study_item i join study_place_left l on l.item = i.id
                        where i.changed > {before.Study}
                        """
                    )
                )
                {
                    _held.TryRemove(node, out _);
                    _texts.TryRemove(item, out _);
                }

                _today = null;
            }

            _seen = now;
        }
        catch (DbException)
        {
            // The database is away: what was read goes on.
        }
    }

    private async Task<TodaysItems> Read(DateOnly day)
    {
        var since = clock.GetUtcNow() - UrgentFor;
        var urgent = await database.Query<Placed>(
            $"{Select} where i.urgent_at > {since} and p.node = i.node and i.withdrawn_at is null order by i.urgent_at desc, i.id"
        );
        var picks = await database.Query<(string Node, string Item)>(
            $"select node, item from study_pick where day = {day}"
        );
        return new TodaysItems(day, urgent, picks.ToDictionary(static pick => pick.Node, static pick => pick.Item));
    }

    private static async Task<IReadOnlyDictionary<string, PublishedItems>> Read(
        HubDatabase database,
        HubCalendar calendar,
        IReadOnlyCollection<string> keys
    )
    {
        var found = new Dictionary<string, PublishedItems>();
        foreach (
            var which in keys.GroupBy(
                static key => key[..key.IndexOf('|', StringComparison.Ordinal)],
                static key => key[(key.IndexOf('|', StringComparison.Ordinal) + 1)..]
            )
        )
        {
            string[] nodes = [.. which];
            var items =
                which.Key == Stories
                    ? await database.Query<Placed>(
                        $"""
                        select * from (
                            select s.*, row_number() over (partition by s.place order by s.at desc, s.id) as nth from (
                                {Select} where p.node in {nodes} and p.col = {StudyColumn.History}
                                    and i.withdrawn_at is null) s) latest
                        where nth <= {MaxStories} order by at desc, id
                        """
                    )
                    : await Week(
                        DateOnly.ParseExact(which.Key, "yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture)
                    );
            foreach (var shelf in items.GroupBy(static item => item.Place))
            {
                found[$"{which.Key}|{shelf.Key}"] = new PublishedItems([.. shelf]);
            }

            Task<IReadOnlyList<Placed>> Week(DateOnly monday)
            {
                var (from, to) = (
                    calendar.At(monday, TimeOnly.MinValue),
                    calendar.At(monday.AddDays(7), TimeOnly.MinValue)
                );
                return database.Query<Placed>(
                    $"{Select} where p.node in {nodes} and p.at >= {from} and p.at < {to} and i.withdrawn_at is null"
                );
            }
        }

        return found;
    }

    private static async Task<IReadOnlyDictionary<string, Opened>> Read(
        HubDatabase database,
        IReadOnlyCollection<string> ids
    )
    {
        string[] some = [.. ids];
        var places = (await database.Query<Placed>($"{Select} where i.id in {some}")).ToLookup(static place =>
            place.Id
        );
        var texts = (
            await database.Query<StudyText>(
                $"""
                select t.item, t.version, t.title, t.body, t.minutes, t.author, t.source, t.link, t.reprint, t.editor,
                    t.reason, t.at
                from study_text t join study_item i on i.id = t.item and i.version = t.version where i.id in {some}
                """
            )
        ).ToDictionary(static text => text.Item);
        var fates = await database.Query<Fate>(
            $"""
            select i.id, t.studio, s.name as studio_name, i.withdrawn_at as at, i.withdrawn_why as why
            from study_item i join study_text t on t.item = i.id and t.version = i.version
                left join study_studio s on s.id = t.studio where i.id in {some}
            """
        );
        return fates.ToDictionary(
            static fate => fate.Id,
            fate => new Opened(
                [.. places[fate.Id]],
                texts[fate.Id],
                fate.Studio,
                fate.StudioName,
                fate.At,
                fate.Why ?? ""
            )
        );
    }

    [method: ExplicitConstructor]
    private sealed record Fate(string Id, string? Studio, string? StudioName, DateTimeOffset? At, string? Why);

    /// <summary>Rows of <see cref="Placed"/>: <c>p</c> the place, <c>i</c> the item.</summary>
    internal static Sql Select =>
        $"""
            select p.node as place, i.id, i.node, n.name as node_name, n.path, p.col as column, p.at, t.title, t.lead,
                t.minutes, t.topics, t.open, i.version, i.urgent_at
            from study_place p join study_item i on i.id = p.item join study_text t on t.item = i.id
                and t.version = i.version join node n on n.id = i.node
            """;
}

/// <summary>An item with its text of now and everywhere it stands.</summary>
/// <param name="WithdrawnAt">Null: it can be read.</param>
internal sealed record Opened(
    Placed[] Places,
    StudyText Text,
    string? Studio,
    string? StudioName,
    DateTimeOffset? WithdrawnAt,
    string WithdrawnWhy
);
