using Grains.Gatherings;
using Modules.Meetings;
using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>Which nodes a member reads, the nearest first.</summary>
/// <param name="Open">Followed nodes of which only what is open to all is shown.</param>
internal sealed record Reading(IReadOnlyList<string> Nodes, IReadOnlySet<string> Open)
{
    public IEnumerable<string> All => Nodes.Concat(Open);

    public bool Covers(Placed item) => (item.Open && Open.Contains(item.Place)) || Nodes.Contains(item.Place);

    public bool Opens(Placed item, DateTimeOffset now) => item.At <= now && (item.Open || Covers(item));
}

/// <summary>What members read, and what they have chosen, opened and sent in.</summary>
public sealed partial class Readership(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    Shelves shelves,
    HubCalendar calendar,
    WorkingDays workingDays,
    TimeProvider clock,
    IBulletins published
) : IFeature, IInterests, IStudyMaterial
{
    private const int MaxNodes = 100;
    private const int RecentWeeks = 4;
    private const int MaxPlace = 1_000;
    private const int MaxReplies = 3;
    private static readonly TimeSpan Remembered = TimeSpan.FromDays(90);

    /// <summary>How long what somebody wrote is looked at for answers, and how long an answer is new.</summary>
    private static readonly TimeSpan Answerable = TimeSpan.FromDays(30);
    private static readonly TimeSpan Fresh = TimeSpan.FromDays(3);

    /// <param name="monday">Null: this week, with what is for today.</param>
    public async Task<StudyWeek> Week(Actor actor, DateOnly? monday, CancellationToken cancellation = default)
    {
        var now = clock.Now();
        var today = calendar.DateOf(now);
        var first = StudyRules.MondayOf(monday ?? today);
        // One that is published on a Sunday is still news on Monday.
        var news = published.Between(
            actor,
            calendar.At(monday is null ? today.AddDays(-6) : first, TimeOnly.MinValue),
            calendar.At(first.AddDays(7), TimeOnly.MinValue),
            cancellation
        );
        var answers = monday is null ? AnswersTo(actor, now, cancellation) : null;
        var own = await Own(actor, cancellation);
        var (reading, brief) = (await Get(actor, own), Brief(own));
        var items = Merge(await shelves.Week(reading.All, first), reading, now);
        var bulletins = await news;
        if (answers is null)
        {
            return new StudyWeek(first, StudyRules.NumberOf(first), [.. items.Select(brief)], [], [], null, [], [])
            {
                Bulletins = bulletins,
            };
        }

        var urgent = Merge((await shelves.Today()).Urgent, reading, now)
            .Where(it => it.UrgentAt > now - Shelves.UrgentFor && !own.Opened.ContainsKey(it.Id));
        var corrected = await Task.WhenAll(
            own.Opened.Values.Where(static it => it.Now > it.Version).Select(it => Find(actor, reading, it.Item, now))
        );
        var pick = await Pick(actor, reading, own, first, now);
        return new StudyWeek(
            first,
            StudyRules.NumberOf(first),
            [.. items.Select(brief)],
            [.. urgent.Select(brief)],
            [.. corrected.Where(static it => it is { Item.WithdrawnAt: null }).Select(it => brief(it!.Value.Place))],
            pick is null ? null : brief(pick),
            await Replies(actor, reading, now, await answers),
            [.. items.Where(own.IsOnTopic).Select(static it => it.Id)],
            own.Interests,
            own.Reminder is { } minute ? calendar.At(today, TimeOnly.MinValue.AddMinutes(minute)) : null
        )
        {
            Bulletins = bulletins,
        };
    }

    /// <summary>The item; null where it is not there for this member.</summary>
    public async Task<StudyPage?> Item(Actor actor, string id, CancellationToken cancellation = default)
    {
        var own = await Own(actor, cancellation);
        return await Find(actor, await Get(actor, own), id, clock.Now()) is not { } found
            ? null
            : new StudyPage(
                Brief(own)(found.Place),
                found.Item.WithdrawnAt is null ? found.Item.Text : null,
                found.Item.Studio,
                found.Item.StudioName,
                found.Item.WithdrawnAt,
                found.Item.WithdrawnAt is null ? null : found.Item.WithdrawnWhy
            );
    }

    public async Task<Refusal?> Read(Actor actor, string id, ReadItem request)
    {
        // What the member follows is read only for an item that is not theirs anyway.
        var now = clock.Now();
        var found = await Find(actor, await Get(actor, OwnStudy.None), id, now)
            ?? await Find(actor, await Get(actor, await Followed(actor, default)), id, now);
        return found is not { Item: { WithdrawnAt: null, Text: var text } } ? CommonRefusals.NotFound
            : request.Place is < 0 or > MaxPlace || request.Version < 1 || request.Version > text.Version
                ? CommonRefusals.Invalid
            : await commands.Run(
                new Changes()
                    .Row(ReadingRows.Opened, actor.Member, id, request.Version, request.Place, now)
                    .Row(Notification.SeenRow, actor.Member, id, now),
                actor.Member
            );
    }

    public async Task<StudyChoices> Choices(Actor actor, CancellationToken cancellation = default)
    {
        var own = await Own(actor, cancellation);
        var mine = await Get(actor, own with { Follows = [] });
        string[] offered = [.. (await Formal(actor)).Except(mine.Nodes).Concat(own.Follows)];
        var nodes = await database.Query<FollowedNode>(
            $"""
            select n.id, n.name, case when n.id in {own.Follows} then 1 else 0 end as follows from node n
            where n.dissolved_at is null and not (n.id in {mine.Nodes.ToArray()}) and (n.id in {offered} or n.id in (
                select i.node from study_item i join study_text t on t.item = i.id and t.version = i.version
                    where t.open = 1 and i.withdrawn_at is null))
            order by length(n.path), n.name, n.id limit {MaxNodes}
            """,
            cancellation
        );
        return new StudyChoices(own.Topics, nodes);
    }

    /// <summary>The member's topics as words that names of groups hold.</summary>
    public async Task<string[]> Interests(Actor actor, CancellationToken cancellation = default) =>
        (await Own(actor, cancellation)).Interests;

    public async Task<Refusal?> Choose(Actor actor, ChooseStudy request)
    {
        var (topics, follows) = (
            (request.Topics ?? []).Distinct().ToArray(),
            (request.Follows ?? []).Distinct().ToArray()
        );
        if (topics.Length > StudyRules.MaxTopics || follows.Length > StudyRules.MaxFollows)
        {
            return StudyRefusals.Choices;
        }

        var allowed = (await Choices(actor)).Nodes.Select(static node => node.Id).ToHashSet();
        if (!topics.All(Enum.IsDefined) || !follows.All(allowed.Contains))
        {
            return CommonRefusals.Invalid;
        }

        var changes = new Changes().May(
            $"delete from study_choice where member = {actor.Member} and kind <> {OwnReading.Goal}"
        );
        foreach (
            var (kind, value) in topics
                .Select(static topic => ("Topic", topic.ToString()))
                .Concat(follows.Select(static node => ("Node", node)))
        )
        {
            changes.Must($"insert into study_choice (member, kind, value) values ({actor.Member}, {kind}, {value})");
        }

        return await commands.Run(changes, actor.Member);
    }

    /// <summary>What a studio has published, as far as it is for this member.</summary>
    public async Task<StudioPage?> Studio(Actor actor, StudioRow? studio, CancellationToken cancellation = default)
    {
        var own = await Own(actor, cancellation);
        var reading = await Get(actor, own);
        if (studio is null)
        {
            return null;
        }

        var items = Merge(
            await database.Query<Placed>(
                $"{Shelves.Select} where t.studio = {studio.Id} and i.withdrawn_at is null order by p.at desc limit {Paging.Max}",
                cancellation
            ),
            reading,
            clock.Now()
        );
        return reading.Nodes.Contains(studio.Node) || items.Count > 0
            ? new StudioPage(studio, [.. items.Select(Brief(own))])
            : null;
    }

    /// <summary>What the member could read in the last weeks, the newest first.</summary>
    /// <param name="followed">Also what they follow, which takes a query.</param>
    internal async Task<string[]> Recent(Actor actor, bool followed, CancellationToken cancellation)
    {
        var (now, reading) = (
            clock.Now(),
            await Get(actor, followed ? await Followed(actor, cancellation) : OwnStudy.None)
        );
        return
        [
            .. (await Recent(reading, StudyRules.MondayOf(calendar.DateOf(now)), now)).Select(static item => item.Id),
        ];
    }

    /// <summary>Today's pick and the recent items whose reading counts, the unopened ones first.</summary>
    internal async Task<List<Placed>> OnOffer(Actor actor, CancellationToken cancellation)
    {
        var (now, own) = (clock.Now(), await Own(actor, cancellation));
        var (reading, monday) = (await Get(actor, own), StudyRules.MondayOf(calendar.DateOf(now)));
        var items = await Recent(reading, monday, now);
        if (await Pick(actor, reading, own, monday, now) is { } pick)
        {
            items.Insert(0, pick);
        }

        return
        [
            .. items
                .Where(static it => it.Column != StudyColumn.News)
                .DistinctBy(static it => it.Id)
                .OrderBy(it => own.Opened.ContainsKey(it.Id)),
        ];
    }

    private Task<IReadOnlyList<(string Item, long Seq, DateTimeOffset At, string Body)>> AnswersTo(
        Actor actor,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        database.Query<(string Item, long Seq, DateTimeOffset At, string Body)>(
            $"""
            select r.item, r.seq, r.at, m.body
            from reflection p join reflection r on r.item = p.item and r.parent = p.seq
                join message m on m.gathering = r.item and m.seq = r.seq
            where p.member = {actor.Member} and substr(p.item, 1, 2) = 's-' and p.at > {now - Answerable}
                and r.member <> {actor.Member} and r.gone is null and r.at > {now - Fresh}
            order by r.at desc, r.item, r.seq limit {MaxReplies}
            """,
            cancellation
        );

    private async Task<StudyReply[]> Replies(
        Actor actor,
        Reading reading,
        DateTimeOffset now,
        IEnumerable<(string, long, DateTimeOffset, string)> rows
    )
    {
        var replies = new List<StudyReply>();
        foreach (var (item, seq, at, body) in rows)
        {
            if (
                await Find(actor, reading, item, now) is { Item.WithdrawnAt: null } found
                && EntryBody.Read(body) is var said
            )
            {
                replies.Add(new StudyReply(item, found.Place.Title, seq, said.AuthorName ?? "", said.Text ?? "", at));
            }
        }

        return [.. replies];
    }

    private List<Placed> Merge(IEnumerable<Placed> items, Reading reading, DateTimeOffset now) =>
        [
            .. items
                .Where(it => it.At <= now && reading.Covers(it))
                .GroupBy(static it => it.Id)
                .Select(static same => same.MinBy(static it => it.Place == it.Node ? 0 : 1)!)
                .OrderByDescending(it => calendar.DateOf(it.At))
                .ThenBy(static it => it.Level)
                .ThenByDescending(static it => it.At)
                .ThenBy(static it => it.Id, StringComparer.Ordinal),
        ];

    private async Task<(Placed Place, Opened Item)?> Find(
        Actor actor,
        Reading reading,
        string id,
        DateTimeOffset now
    ) =>
        await shelves.Open(id) is { } item
        && item
            .Places.Where(place => reading.Opens(place, now) || StudyRules.AuthorizeOversee(actor, place.Path) is null)
            .MinBy(static place => place.Place == place.Node ? 0 : 1)
            is { } found
            ? (found, item)
            : null;

    private async Task<List<Placed>> Recent(Reading reading, DateOnly monday, DateTimeOffset now) =>
        Merge(
            (
                await Task.WhenAll(
                    Enumerable.Range(0, RecentWeeks).Select(ago => shelves.Week(reading.All, monday.AddDays(-7 * ago)))
                )
            ).SelectMany(static week => week),
            reading,
            now
        );

    /// <summary>
    /// What the nearest level has picked for today, else the newest unread on a topic of the member's, else a story of
    /// the archive.
    /// </summary>
    private async Task<Placed?> Pick(Actor actor, Reading reading, OwnStudy own, DateOnly monday, DateTimeOffset now)
    {
        var (picks, today) = ((await shelves.Today()).Picks, calendar.DateOf(now));
        foreach (var node in reading.Nodes.Where(picks.ContainsKey))
        {
            if (await Find(actor, reading, picks[node], now) is { Item.WithdrawnAt: null } picked)
            {
                return picked.Place;
            }
        }

        if (own.Topics.Length > 0)
        {
            // What was opened today stays today's: nobody is led from one to the next.
            if (
                (await Recent(reading, monday, now)).Find(it =>
                    it.Column != StudyColumn.News
                    && own.IsOnTopic(it)
                    && (!own.Opened.TryGetValue(it.Id, out var opened) || calendar.DateOf(opened.At) == today)
                ) is
                { } unread
            )
            {
                return unread;
            }
        }

        var stories = Merge(await shelves.Archive(reading.All), reading, now);
        return stories.Count == 0 ? null : stories[today.DayNumber % stories.Count];
    }

    private static Func<Placed, StudyBrief> Brief(OwnStudy own) =>
        it =>
            own.Opened.GetValueOrDefault(it.Id) is { } opened
                ? StudyBrief.From(it) with
                {
                    Read = opened.Version,
                    Place = opened.Place,
                }
                : StudyBrief.From(it);

    /// <summary>Only the nodes that the member follows.</summary>
    private async Task<OwnStudy> Followed(Actor actor, CancellationToken cancellation) =>
        OwnStudy.None with
        {
            Follows =
            [
                .. await database.Query<string>(
                    $"select value from study_choice where member = {actor.Member} and kind = 'Node'",
                    cancellation
                ),
            ],
        };

    private async Task<OwnStudy> Own(Actor actor, CancellationToken cancellation)
    {
        // With "between", SQLite asks the narrow index study_item_corrected. With "=", it reads each item's whole row.
        var rows = await database.Query<OwnRow>(
            $"""
            select kind, value as item, 0 as version, 0 as now, 0 as place, 0 as at from study_choice
                where member = {actor.Member}
            union all
            select 'Reminder', '', 0, 0, minute, 0 from reading_reminder where member = {actor.Member}
            union all
            select 'Opened', o.item, o.version, i.version, o.place, o.at from study_opened o cross join study_item i
            where o.member = {actor.Member} and i.id = o.item and i.withdrawn_at is null
                and (o.at > {clock.GetUtcNow() - Remembered} or exists (select 1 from study_item c
                    where c.id between o.item and o.item and c.version > 1 and c.version > o.version))
            """,
            cancellation
        );
        return new OwnStudy(
            [
                .. rows.Where(static row => row.Kind == "Topic")
                    .Select(static row => Enum.Parse<StudyTopic>(row.Item))
                    .Order(),
            ],
            [.. rows.Where(static row => row.Kind == "Node").Select(static row => row.Item)],
            rows.Where(static row => row.Kind == "Opened").ToDictionary(static row => row.Item),
            rows.FirstOrDefault(static row => row.Kind == "Reminder")?.Place
        );
    }
}

/// <param name="Text">What readers see now.</param>
/// <param name="Officer">They answer for it: for its own organisation, or above.</param>
internal sealed record ItemAccess(StudyText Text, bool Officer);
