using Modules.Registry;

namespace Modules.Study;

/// <summary>A member's figures as the database adds them up, in the order of <see cref="MonthFigure"/>.</summary>
[method: ExplicitConstructor]
internal sealed record MonthCounts(
    string Member,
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
    public long?[] All =>
        [Days, Columns, Items, Reflections, Articles, Lessons, Suggestions, Spoke, Expected, Attended];
}

/// <summary>
/// Counts what members did in a month, for any number of them in one statement, and lists the events behind a figure.
/// </summary>
internal sealed class MonthFacts(HubDatabase database, HubCalendar calendar) : IFeature
{
    private const int MaxEvents = 500;
    private const string Visit = "visit/";

    /// <summary>The forum's topics that still stand. They count together with suggestions.</summary>
    private static Sql Topics => $"forum_topic t join reflection o on o.item = t.id and o.seq = 1 and o.gone is null";

    /// <summary>
    /// Where these people took part in the month. People who were not Party members at the end of the month are left
    /// out, because nothing is filed about them.
    /// </summary>
    internal async Task<ILookup<string, MonthStay>> Stays(string[] members, Month month, CancellationToken cancellation)
    {
        var (from, to) = Span(month.First, month.Last);
        // The first stay begins with the import, but a meeting before that can have been entered later.
        Sql firstMeeting = $"""
            case when s.since > {from} and not exists (select 1 from membership e where e.member = m.id and e.since < s.since)
                then (select min(g.opened_at) from roster_line r join gathering g on g.id = r.gathering
                    where r.member = m.id and g.opened_at >= {from} and g.opened_at < s.since) end
            """;
        return (
            await database.Query<MonthStay>(
                $"""
                select s.member, s.node, s.kind, coalesce({firstMeeting}, s.since) as since, s.until
                from member m join membership s on s.member = m.id
                where m.id in {members} and s.kind in ('Home', 'Card') and s.since < {to}
                    and (s.until is null or s.until > {from})
                    and {RosterAsItWas.CategoryOnFile($"m", $"{to} - 1")} in ('Full', 'Probationary', 'Disciplined')
                order by s.member, s.since, s.node
                """,
                cancellation
            )
        ).ToLookup(static stay => stay.Member);
    }

    /// <summary>Those of these people who are on the roster of a 补录 of that month or a later one.</summary>
    internal async Task<string[]> Backfilled(string[] members, Month since, CancellationToken cancellation) =>
        [
            .. await database.Query<string>(
                $"""
                select distinct r.member from roster_line r join backfill f on f.gathering = r.gathering
                where r.member in {members} and f.opens_at >= {Span(since.First, since.Last).From}
                """,
                cancellation
            ),
        ];

    /// <summary>What stands in the facts of these days.</summary>
    /// <param name="daily">False leaves out visits and reading, which are most of the work.</param>
    // Each part is a range of an index that begins with the member, so the cost follows what was done in the month.
    internal async Task<Dictionary<string, long?[]>> Count(
        string[] members,
        DateOnly since,
        DateOnly until,
        CancellationToken cancellation,
        bool daily = true
    )
    {
        var first = daily ? since : until.AddDays(1);
        var (from, to) = Span(since, until);
        Sql sessions = $"""
            from roster_line r join gathering g on g.id = r.gathering
            where r.member = m.id and g.trial = 0 and g.opened_at >= {from} and g.opened_at < {to}
            """;
        return (
            await database.Query<MonthCounts>(
                $"""
                select m.id as member,
                    (select count(*) from participation p where p.member = m.id and p.kind = 'login'
                        and p.key >= {Visit + first.Text()} and p.key <= {Visit + until.Text()}) as days,
                    (select count(distinct r.day || r.col) from reading r
                        where r.member = m.id and r.day >= {first} and r.day <= {until}
                            and r.col is not null) as columns,
                    (select count(*) from reading r
                        where r.member = m.id and r.day >= {first} and r.day <= {until} and r.col is not null
                            and r.counted = 1) as items,
                    (select count(*) from reflection f where f.member = m.id and f.at >= {from} and f.at < {to}
                        and f.gone is null and substr(f.item, 1, 2) = 's-') as reflections,
                    (select count(*) from study_item i join study_text t on t.item = i.id and t.version = 1
                        where i.member = m.id and t.at >= {from} and t.at < {to}) as articles,
                    (select count(*) from lesson l where l.member = m.id and l.at >= {from} and l.at < {to}
                        and l.withdrawn_at is null) as lessons,
                    (select count(*) from case_suggestion s where s.member = m.id and s.at >= {from} and s.at < {to})
                        + (select count(*) from {Topics} where t.member = m.id and t.at >= {from}
                            and t.at < {to}) as suggestions,
                    (select count(*) {sessions} and {Speaks}) as spoke,
                    (select count(*) {sessions} and r.expected = 1) as expected,
                    (select count(*) {sessions} and r.expected = 1 and {Came}) as attended
                from member m where m.id in {members}
                """,
                cancellation
            )
        ).ToDictionary(static row => row.Member, static row => row.All);
    }

    /// <summary>
    /// What a decision about a disputed figure adds to the facts, and which figures are still in dispute.
    /// </summary>
    internal async Task<ILookup<string, MonthDispute>> Disputes(string[] members, CancellationToken cancellation) => (
            await database.Query<MonthDispute>(
                $"""
                select member, about, state, was, wanted, filed_at from correction where member in {members}
                    and field = {CorrectionField.Figure} order by member, filed_at, id
                """,
                cancellation
            )
        ).Where(static it => it.State is CorrectionState.Open or CorrectionState.Applied).Select(it => it with { AfterMonthEnd = calendar.DateOf(it.FiledAt) > Month.Parse(it.Month)?.Last }).ToLookup(static it => it.Member);

    /// <summary>What stands behind a figure, the latest first. For the member's own eyes.</summary>
    public Task<IReadOnlyList<MonthEvent>> Events(
        string member,
        Month month,
        MonthFigure figure,
        CancellationToken cancellation = default
    )
    {
        var (from, to) = Span(month.First, month.Last);
        Sql which = figure switch
        {
            MonthFigure.Spoke => Speaks,
            MonthFigure.Attended => $"r.expected = 1 and {Came}",
            _ => $"r.expected = 1",
        };
        Sql reflections = $"""
            select f.at, t.title, f.item, null as gathering from reflection f
            join study_item i on i.id = f.item join study_text t on t.item = i.id and t.version = i.version
            where f.member = {member} and f.at >= {from} and f.at < {to} and f.gone is null
            """;
        Sql articles = $"""
            select t.at, t.title, i.id as item, null as gathering from study_item i join study_text t on t.item = i.id
                and t.version = 1
            where i.member = {member} and t.at >= {from} and t.at < {to}
            """;
        Sql sessions = $"""
            select g.opened_at as at, g.topic as title, null as item, g.id as gathering from roster_line r
                join gathering g on g.id = r.gathering
            where r.member = {member} and g.trial = 0 and g.opened_at >= {from} and g.opened_at < {to} and {which}
            """;
        Sql lessons =
            $"select at, title, id as item, null as gathering from lesson where member = {member} and at >= {from} and at < {to} and withdrawn_at is null";
        Sql suggestions = $"""
            select at, text as title, null as item, null as gathering from case_suggestion where member = {member}
                and at >= {from} and at < {to}
            union all select t.at, t.title, null, null from {Topics} where t.member = {member} and t.at >= {from}
                and t.at < {to}
            """;
        return figure switch
        {
            MonthFigure.Days => database.Query<MonthEvent>(
                $"""
                select substr(p.key, 7) as day, null as "column", null as title, null as item, null as gathering
                    from participation p
                where p.member = {member} and p.kind = 'login' and p.key >= {Visit + month.First.Text()}
                    and p.key <= {Visit + month.Last.Text()} order by p.key desc
                """,
                cancellation
            ),
            MonthFigure.Columns => database.Query<MonthEvent>(
                $"""
                select distinct r.day, r.col as "column", null as title, null as item, null as gathering from reading r
                where r.member = {member} and r.day >= {month.First} and r.day <= {month.Last} and r.col is not null
                    order by r.day desc, r.col limit {MaxEvents}
                """,
                cancellation
            ),
            MonthFigure.Items => database.Query<MonthEvent>(
                $"""
                select r.day, r.col as "column", t.title, r.item, null as gathering from reading r
                left join study_item i on i.id = r.item left join study_text t on t.item = i.id
                    and t.version = i.version
                where r.member = {member} and r.day >= {month.First} and r.day <= {month.Last} and r.col is not null
                    and r.counted = 1
                order by r.day desc, r.nth desc limit {MaxEvents}
                """,
                cancellation
            ),
            MonthFigure.Reflections => Dated(reflections),
            MonthFigure.Articles => Dated(articles),
            MonthFigure.Lessons => Dated(lessons),
            MonthFigure.Suggestions => Dated(suggestions),
            _ => Dated(sessions),
        };

        async Task<IReadOnlyList<MonthEvent>> Dated(Sql events) =>
            [
                .. (
                    await database.Query<EventRow>(
                        $"select * from ({events}) what order by at desc limit {MaxEvents}",
                        cancellation
                    )
                ).Select(row => new MonthEvent(calendar.DateOf(row.At), null, row.Title, row.Item, row.Gathering)),
            ];
    }

    private static Sql Came =>
        $"exists (select 1 from attendance_mark a where a.member = r.member and a.gathering = r.gathering and a.inside = 1)";

    private static Sql Speaks =>
        $"""
            exists (select 1 from message x where x.gathering = r.gathering and x.author = r.member
                and x.client_id is not null and x.kind = 'Message'
                and not exists (select 1 from message h where h.gathering = x.gathering and h.target = x.seq
                    and h.kind = 'Hidden'))
            """;

    private (DateTimeOffset From, DateTimeOffset To) Span(DateOnly since, DateOnly until) =>
        (calendar.At(since, TimeOnly.MinValue), calendar.At(until.AddDays(1), TimeOnly.MinValue));

    [method: ExplicitConstructor]
    private sealed record EventRow(DateTimeOffset At, string? Title, string? Item, string? Gathering);
}

/// <summary>
/// A disputed figure: <paramref name="About"/> is the month and the figure, such as <c>2026-10/Days</c>.
/// </summary>
[method: ExplicitConstructor]
internal sealed record MonthDispute(
    string Member,
    string About,
    CorrectionState State,
    string Was,
    string Wanted,
    DateTimeOffset FiledAt
)
{
    public const char Sign = '/';
    private const int ColumnsPerDay = 7;
    private const int MaxCount = 10_000;

    public string Month => About.Split(Sign)[0];

    public MonthFigure Figure => Enum.Parse<MonthFigure>(About.Split(Sign)[1]);

    public bool IsOpen => State == CorrectionState.Open;

    public bool AfterMonthEnd { get; init; }

    /// <summary>
    /// The figure after this decision. During the month, the decision is a difference and counting goes on. After the month, a fact
    /// that still arrives is usually the one the member was missing, so it must not count a second time.
    /// </summary>
    public long Apply(long counted)
    {
        var (was, wanted) = (long.Parse(Was, null), long.Parse(Wanted, null));
        return Math.Clamp(
            AfterMonthEnd && wanted > was ? Math.Max(counted, wanted) : counted + wanted - was,
            0,
            Maximum(About)
        );
    }

    /// <summary>The highest value that a decision can give the figure.</summary>
    public static int Maximum(string about)
    {
        var parts = about.Split(Sign);
        var days = Modules.Study.Month.Parse(parts[0])!.Value.Last.Day;
        return Enum.Parse<MonthFigure>(parts[1]) switch
        {
            MonthFigure.Days => days,
            MonthFigure.Columns => days * ColumnsPerDay,
            _ => MaxCount,
        };
    }

    public static string Name(Month month, MonthFigure figure) => $"{month}{Sign}{figure}";
}
