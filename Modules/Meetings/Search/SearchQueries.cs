using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Where something was found.</summary>
internal enum SearchKind
{
    Article,
    Reflection,
    Chat,
    Gathering,
}

/// <summary>A text that has all the words, and where it stands.</summary>
/// <param name="Place">Id of the item, the chat or the gathering; <paramref name="Name"/>: what it is called.</param>
/// <param name="Name">In pieces, of which every second one is words that were looked for; <paramref name="Text"/> too.</param>
/// <param name="By">Who said it; of an article the organisation that published it.</param>
/// <param name="Seq">The entry of the log; absent where the place itself was found, or stands open at what was found.</param>
/// <param name="Root">Of a reflection: what stands at the top of its branch.</param>
/// <param name="File">An upload that is there for the reader although the message with it is not: they came later.</param>
internal sealed record SearchHit(
    SearchKind Kind,
    string Place,
    string[] Name,
    string By,
    DateTimeOffset At,
    string[] Text,
    long? Seq,
    long? Root,
    string? File
);

/// <summary>What was found, the newest first. <paramref name="Next"/> is the <c>after</c> of what follows, also where nothing was found so far; absent at the end.</summary>
internal sealed record SearchPage(SearchHit[] Items, string? Next);

/// <summary>
/// Finds what a member may read at this moment. The index only says where to look: whether the member comes to the place, and
/// what stands there now, is read from the places themselves, by their rules.
/// </summary>
internal sealed class SearchQueries(
    HubDatabase database,
    SearchIndex index,
    ChatQueries chats,
    LapsedPlaces lapsedPlaces,
    ISearchSource source,
    TimeProvider clock,
    IThreadSource threads
) : IFeature
{
    private const int MaxPage = 20;
    private const int Part = 40;

    /// <summary>
    /// After so many that were nothing for the member, the page ends: no question occupies the hub for long.
    /// </summary>
    private const int MaxLookedAt = 400;

    /// <summary>Who may read in more organisations is not looked up one by one.</summary>
    private const int MaxNodes = 200;
    private const int AtOnce = 4;

    private static readonly SemaphoreSlim All = new(AtOnce);
    private static readonly SemaphoreSlim[] Each =
    [
        .. Enumerable.Range(0, 64).Select(static _ => new SemaphoreSlim(1)),
    ];

    /// <param name="before">Continue behind this one.</param>
    public async Task<SearchPage> Find(
        Actor actor,
        SearchWords words,
        long before = long.MaxValue,
        CancellationToken cancellation = default
    )
    {
        // Who asks a hundred things at once waits for oneself, not the others.
        var mine = Each[(uint)SearchIndex.KeyOf(actor.Member) % Each.Length];
        await mine.WaitAsync(cancellation);
        try
        {
            await All.WaitAsync(cancellation);
            try
            {
                return await Look(actor, words, before, cancellation);
            }
            finally
            {
                All.Release();
            }
        }
        finally
        {
            mine.Release();
        }
    }

    private async Task<SearchPage> Look(Actor actor, SearchWords words, long before, CancellationToken cancellation)
    {
        var own = (await chats.GetOwnChats(actor.Member, cancellation)).ToDictionary(static chat => chat.Id);
        var places = Array.ConvertAll(await Places(actor, own.Keys, cancellation), SearchIndex.KeyOf);
        var hits = new List<SearchHit>();
        for (var lookedAt = 0; lookedAt < MaxLookedAt; lookedAt += Part)
        {
            var found = await index.Find(words.Keys, places, before, Part, cancellation);
            var there = await Read(actor, own, found, cancellation);
            foreach (var candidate in found)
            {
                before = candidate.Id;
                if (there(candidate) is { } it && words.StandIn(it.Text, it.IsNamed ? it.Name : ""))
                {
                    hits.Add(
                        new SearchHit(
                            it.Kind,
                            candidate.Place,
                            words.Show(it.Name),
                            it.By,
                            candidate.At,
                            words.Show(it.Text),
                            it.Seq,
                            it.Root,
                            it.File
                        )
                    );
                    if (hits.Count == MaxPage)
                    {
                        return new SearchPage([.. hits], $"{before}");
                    }
                }
            }

            if (found.Count < Part)
            {
                return new SearchPage([.. hits], null);
            }
        }

        return new SearchPage([.. hits], $"{before}");
    }

    /// <summary>Where there may be something for the member: too much does no harm.</summary>
    private async Task<string[]> Places(Actor actor, IEnumerable<string> own, CancellationToken cancellation)
    {
        var nodes = new HashSet<string>(actor.Memberships.Select(static membership => membership.Node));
        nodes.UnionWith(
            await database.Query<string>(
                $"""
                select distinct g.node from roster_line r join gathering g on g.id = r.gathering
                    where r.member = {actor.Member}
                """,
                cancellation
            )
        );
        foreach (var path in actor.Offices.Select(static office => office.Path).Distinct())
        {
            nodes.UnionWith(
                await database.Query<string>(
                    $"select id from node where path >= {path} and path < {Paths.End(path)} limit {MaxNodes + 1}",
                    cancellation
                )
            );
        }

        return [.. own, SearchIndex.Items, .. nodes.Count > MaxNodes ? [SearchIndex.Gatherings] : nodes];
    }

    /// <summary>
    /// Reads the places of these as they are now. The answer says what one of them is for the member; null: nothing.
    /// </summary>
    private async Task<Func<SearchCandidate, There?>> Read(
        Actor actor,
        Dictionary<string, OwnChat> own,
        IReadOnlyList<SearchCandidate> found,
        CancellationToken cancellation
    )
    {
        var (now, ids, rooms) = (
            clock.GetUtcNow(),
            found.Select(static it => it.Id).ToArray(),
            found.Select(static it => it.Place).Distinct().ToArray()
        );
        var items = await source.Readable(actor, rooms, cancellation);
        var articles = await source.Texts(
            [.. found.Where(hit => hit.Seq == 0 && items.ContainsKey(hit.Place)).Select(static hit => hit.Place)],
            cancellation
        );
        var lapsed = await lapsedPlaces.FindLapsed(actor, rooms, cancellation);
        var gatherings = (
            await database.Query<(
                string Id,
                string Topic,
                GatheringType Type,
                string Path,
                string Summoner,
                bool Mine
            )>(
                $"""
                select g.id, g.topic, g.type, g.node_path as path, g.summoner, case when r.member is null then 0
                    else 1 end as mine
                from gathering g left join roster_line r on r.gathering = g.id and r.member = {actor.Member}
                where g.id in {rooms} and {LogPrivacy.IsReadableBy(actor.Member)}
                """,
                cancellation
            )
        ).Where(it => (it.Mine && !lapsed.Contains(it.Id)) || RosterScope.IsOpenTo(it.Type, it.Path, it.Summoner, actor)).ToDictionary(static it => it.Id, static it => it.Topic);
        var entries = (await Entries($"m.seq = t.seq", ids, cancellation)).ToDictionary(static row =>
            (row.Place, row.Seq)
        );
        // Read after them, so that what is hidden or changed meanwhile does not slip through.
        var later = (
            await Entries($"m.target = t.seq and m.kind in ('Hidden', 'Restored', 'Edited')", ids, cancellation)
        ).ToLookup(static row => (row.Place, row.Target));

        return candidate =>
            candidate.Seq == 0 ? Article(candidate)
            : !entries.TryGetValue((candidate.Place, candidate.Seq), out var row) ? null
            : Said(row, Told(row));

        Entry Told(Row row)
        {
            var told = new Retractions();
            foreach (var change in later[(row.Place, row.Seq)])
            {
                told.Note(change.Entry);
            }

            return told.ApplyTo(row.Entry);
        }

        // Where the day of an item was changed before it appeared, only the last one stands.
        There? Article(SearchCandidate at) =>
            items.GetValueOrDefault(at.Place) is { } article && at.At <= now && article.At == at.At
                ? new There(SearchKind.Article, article.Title, articles[at.Place], article.Publisher, IsNamed: true)
                : null;

        There? Said(Row row, Entry entry)
        {
            var (text, actorId) = ($"{entry.Text}\n{entry.File?.Name}".Trim(), entry.AuthorName ?? "");
            return gatherings.TryGetValue(row.Place, out var topic)
                ? entry.Kind == EntryKind.Opened
                    ? new There(SearchKind.Gathering, topic, "", actorId, IsNamed: true)
                    // Questions have a place of their own in the room.
                    : new There(
                        SearchKind.Gathering,
                        topic,
                        text,
                        actorId,
                        entry.Kind == EntryKind.Question ? null : row.Seq
                    )
                : items.TryGetValue(row.Place, out var item)
                    ? new There(SearchKind.Reflection, item.Title, text, actorId, row.Seq, row.Root)
                    : !own.TryGetValue(row.Place, out var chat)
                        ? null
                        : entry.At >= chat.Since
                            ? new There(SearchKind.Chat, chat.Name, text, actorId, row.Seq)
                            // Who came later sees what is on top, and the files.
                            : entry.IsNotice && entry.Value > now.ToUnixTimeMilliseconds()
                                ? new There(SearchKind.Chat, chat.Name, text, actorId)
                                : entry.File is { } file
                                    ? new There(SearchKind.Chat, chat.Name, file.Name, actorId, File: file.Media)
                                    : null;
        }
    }

    private Task<IReadOnlyList<Row>> Entries(Sql which, long[] ids, CancellationToken cancellation) =>
        database.Query<Row>(
            $"""
            select m.gathering as place, m.seq, m.kind, m.at, m.author, m.target, m.body,
                ({threads.Root($"m.gathering", $"m.seq")}) as root
            from search_text t join message m on m.gathering = t.place and {which}
            where t.id in {ids} order by m.gathering, m.seq
            """,
            cancellation
        );

    /// <param name="IsNamed">The words may stand in the name too.</param>
    private sealed record There(
        SearchKind Kind,
        string Name,
        string Text,
        string By,
        long? Seq = null,
        long? Root = null,
        string? File = null,
        bool IsNamed = false
    );

    [method: ExplicitConstructor]
    private sealed record Row(
        string Place,
        long Seq,
        EntryKind Kind,
        DateTimeOffset At,
        string? Author,
        long? Target,
        string Body,
        long? Root
    )
    {
        public Entry Entry => new EntryRow(Seq, Kind, At, Author, null, Target, Body).Entry;
    }
}
