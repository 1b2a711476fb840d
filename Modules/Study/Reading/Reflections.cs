using System.Collections.Concurrent;
using System.Diagnostics;
using Grains.Gatherings;
using Modules.Meetings;
using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>Reads the threads below items and those of the forum, for who may read them.</summary>
[PartOf(OptionalPart.Study)]
public sealed class Reflections(HubDatabase database, ThreadAccessRules access) : IFeature, IWorklistSource
{
    private const int MaxRoots = 20;

    /// <summary>Answers that come with what they answer; the others are asked for.</summary>
    private const int AnswersFirst = 5;
    private const int MaxAnswers = 100;

    /// <summary>Threads whose first page is held.</summary>
    private const int MaxHeld = 200;

    /// <summary>Only erasing changes a thread without moving its head.</summary>
    private static readonly TimeSpan HeldFor = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, FirstPage> _firstPages = new(StringComparer.Ordinal);

    /// <param name="before">Continue below this one at the top of its branch.</param>
    /// <param name="root">Only what was answered to this one, after <paramref name="after"/>.</param>
    public async Task<ReflectionPage?> Page(
        Actor actor,
        string item,
        long? before = null,
        long? root = null,
        long after = 0,
        CancellationToken cancellation = default
    )
    {
        if (await access.Enter(actor, item) is not { } entry)
        {
            return null;
        }

        var rows =
            root is { } top
                ? await Read(
                    item,
                    $"r.root = {top} and r.seq > {Math.Max(top, after)} order by r.seq limit {MaxAnswers + 1}",
                    cancellation
                )
            : before is { } last ? await Read(item, First(item, last), cancellation)
            : await Newest(item, cancellation);
        var shown = root is null ? MaxRoots : MaxAnswers;
        var groups = rows.GroupBy(row => root is null ? row.Root : row.Seq).ToList();
        ReflectionView[] views = [.. groups.Take(shown).SelectMany(static rows => rows)];
        long[] mine = [.. views.Where(view => view.By == actor.Member).Select(static view => view.Seq)];
        var own =
            mine.Length == 0
                ? []
                : await database.Query<OwnReflection>(
                    $"""
                    select r.seq, r.worth, case when a.seq is null then 0 else 1 end as appealed, a.restored
                    from reflection r left join appeal a on a.gathering = r.item and a.seq = r.seq where r.item = {item}
                        and r.seq in {mine} order by r.seq
                    """,
                    cancellation
                );
        return new ReflectionPage(entry.Officer, views, own, groups.Count > shown);
    }

    /// <summary>Whether somebody judges what stands below an item; null: for them it is not there.</summary>
    public async Task<bool?> Officer(Actor actor, string item) => (await access.Enter(actor, item))?.Officer;

    /// <summary>How many there are below each of these items.</summary>
    public async Task<IReadOnlyDictionary<string, long>> Counts(string[] items, CancellationToken cancellation) =>
        (
            await database.Query<(string Item, long Count)>(
                $"select item, count(*) as count from reflection where item in {items} and gone is null group by item",
                cancellation
            )
        ).ToDictionary(static it => it.Item, static it => it.Count);

    /// <summary>How far each of these threads has got.</summary>
    public Task<IReadOnlyList<(string Item, long Head)>> Heads(string[] items) =>
        database.Query<(string, long)>($"select id as item, head from study_thread where id in {items}");

    /// <summary>
    /// What has come or changed since, as everybody may see it; at most <paramref name="count"/>, the latest.
    /// </summary>
    public async Task<ReflectionView[]> Since(string item, long seq, int count)
    {
        long[] touched =
        [
            .. await database.Query<long>(
                $"""
                select distinct case when kind = 'Message' then seq else target end from message
                where gathering = {item} and seq > {seq} and kind in ('Message', 'Hidden', 'Restored')
                    order by 1 desc limit {count}
                """
            ),
        ];
        return touched.Length == 0 ? [] : await Read(item, $"r.seq in {touched} order by r.seq", default);
    }

    /// <summary>
    /// Whether somebody may hear a recording below an item: not after it was taken back, and a hidden one only who
    /// judges it.
    /// </summary>
    public async Task<bool> MayHear(
        Actor actor,
        string item,
        string owner,
        string media,
        CancellationToken cancellation
    )
    {
        if (await access.Enter(actor, item) is not { } entry)
        {
            return false;
        }

        var gone = await database.Query<string>(
            $"""
            select r.gone from message m join reflection r on r.item = m.gathering and r.seq = m.seq
            where m.gathering = {item} and m.author = {owner} and m.client_id is not null and r.gone is not null
                and m.body like '%"media":"' || {media} || '"%'
            """,
            cancellation
        );
        return gone.All(fate => entry.Officer && fate == Gone.Hidden.ToString());
    }

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        string[] own =
        [
            .. officer
                .Offices.Where(static o => StudyRules.Publishers.Contains(o.Role))
                .Select(static o => o.Node)
                .Distinct(),
        ];
        return own.Length == 0
            ? []
            : (
                await database.Query<(string Id, string Title, DateTimeOffset At)>(
                    $"""
                    select i.id, t.title, w.at from ({GatheringWorklist.Judged(officer)}) w
                    join study_item i on i.id = w.gathering join study_text t on t.item = i.id and t.version = i.version
                        join node n on n.id = i.node
                    where i.withdrawn_at is null and (i.node in {own} or n.parent in {own})
                    order by w.at, i.id limit {Paging.Max}
                    """,
                    cancellation
                )
            ).Select(static it => new WorkItem(WorkItemKind.Flags, it.Id, it.Title, it.At, null));
    }

    /// <summary>The first page of a long thread is read once for all who open it before it grows.</summary>
    private async Task<ReflectionView[]> Newest(string item, CancellationToken cancellation)
    {
        var head = await Heads([item]) is [var thread] ? thread.Head : 0;
        if (
            _firstPages.TryGetValue(item, out var held)
            && held.Head == head
            && Stopwatch.GetElapsedTime(held.At) < HeldFor
        )
        {
            return held.Views;
        }

        var page = new FirstPage(
            head,
            Stopwatch.GetTimestamp(),
            head == 0 ? [] : await Read(item, First(item, long.MaxValue), cancellation)
        );
        if (_firstPages.Count >= MaxHeld)
        {
            _firstPages.Clear();
        }

        return (head > MaxRoots ? _firstPages[item] = page : page).Views;
    }

    private static Sql First(string item, long before) =>
        $"""
            r.seq in (
                select a.seq from (
                    select seq, row_number() over (partition by root order by seq) as place from reflection
                    where item = {item} and root in ({Roots(item, before)})) a
                where a.place <= {1 + AnswersFirst})
            order by r.root desc, r.seq
            """;

    // What its author took back stands only where somebody has answered it.
    private static Sql Roots(string item, long before) =>
        $"""
            select t.seq from reflection t
            where t.item = {item} and t.parent is null and t.seq < {before}
                and (t.gone is null or t.gone = 'Hidden' or exists (select 1 from reflection a where a.item = t.item
                    and a.root = t.seq and a.seq > t.seq))
            order by t.seq desc limit {MaxRoots + 1}
            """;

    private async Task<ReflectionView[]> Read(string item, Sql which, CancellationToken cancellation) =>
        [
            .. (
                await database.Query<Row>(
                    $"""
                    select r.seq, r.parent, r.root, r.member, r.at, r.gone, m.body, h.body as hidden_body,
                        case when r.parent is null then (select count(*) - 1 from reflection a where a.item = r.item
                            and a.root = r.seq) end as answers
                    from reflection r join message m on m.gathering = r.item and m.seq = r.seq
                        left join message h on h.gathering = r.item and h.seq = r.hidden
                    where r.item = {item} and {which}
                    """,
                    cancellation
                )
            ).Select(static row => row.View),
        ];

    private sealed record FirstPage(long Head, long At, ReflectionView[] Views);

    [method: ExplicitConstructor]
    private sealed record Row(
        long Seq,
        long? Parent,
        long Root,
        string Member,
        DateTimeOffset At,
        Gone? Gone,
        string Body,
        string? HiddenBody,
        int? Answers
    )
    {
        public ReflectionView View
        {
            get
            {
                var body = EntryBody.Read(Body);
                return new ReflectionView(
                    Seq,
                    Parent,
                    Root,
                    Member,
                    body.AuthorName ?? "",
                    At,
                    Gone is null ? body.Text : null,
                    Gone is null ? body.Clip : null,
                    Gone,
                    Gone == Modules.Study.Gone.Hidden ? EntryBody.Read(HiddenBody!).Text : null,
                    Answers
                );
            }
        }
    }
}
