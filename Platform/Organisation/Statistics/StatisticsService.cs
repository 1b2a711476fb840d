using System.Globalization;
using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>A node's figures on one line. <c>lagMs</c>: how old they are at most; <c>mayName</c>: whether the names behind them may be asked for.</summary>
public sealed record NodeFigures(
    string Node,
    string Name,
    NodeKind Kind,
    Line Line,
    DateTimeOffset AsOf,
    long LagMs,
    long Seq,
    bool MayName,
    bool MayRecount,
    NodeName[] Above,
    Composition Totals,
    int OwnMembers,
    CountCell[] Cells,
    KindCount[] Kinds,
    Ratio[] Ratios,
    ChildCounts[] Children
);

/// <summary>Organisations and enterprises of a subtree. <c>enterprises</c> is absent where there is no registry of them.</summary>
public sealed record NodeCoverage(
    DateTimeOffset AsOf,
    Composition Organisations,
    int Seats,
    EnterpriseFigures? Enterprises,
    Ratio[] Ratios
);

/// <summary>The rosters of a subtree month by month, in today's tree.</summary>
public sealed record RosterGrowth(DateTimeOffset AsOf, RosterMonth[] Months);

/// <summary>Who came onto the rosters in a month and who left them. <paramref name="Total"/>: at the month's end, or now.</summary>
public sealed record RosterMonth(string Month, long Came, long Left, long Total);

/// <summary>Somebody behind a figure.</summary>
[method: ExplicitConstructor]
public sealed record CountedPerson(
    string Member,
    [property: NameOf("Member", At = "Path")] string Name,
    Category Category,
    Relation Relation,
    string NodeName,
    [property: JsonIgnore] string Path
);

/// <summary>
/// Statistics of a subtree: figures from the counts in memory, names, history and enterprises from the database.
/// </summary>
public sealed class StatisticsService(
    HubDatabase database,
    IGrainFactory grains,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const int DayMs = 86_400_000;
    private static readonly TimeSpan ConversionReach = TimeSpan.FromDays(90);

    /// <summary>The figures; null where the node is gone by now.</summary>
    /// <param name="names">Whether the reader may ask for the names behind them.</param>
    public async Task<NodeFigures?> Figures(
        Actor actor,
        NodeRow node,
        Line line,
        bool names,
        CancellationToken cancellation
    )
    {
        if (await Counts(node, line) is not { } counts)
        {
            return null;
        }

        var (now, asOf, totals) = (clock.Now(), counts.Position.AsOf, Composition.From(counts.Cells, counts.Kinds));
        var ratios = totals.Ratios();
        if (line == Line.Territorial)
        {
            ratios = [.. ratios, await Conversion(node, totals, cancellation)];
        }

        return new NodeFigures(
            counts.Id,
            counts.Name,
            counts.Kind,
            line,
            asOf,
            Math.Max(0, (long)(now - asOf).TotalMilliseconds),
            counts.Position.Seq,
            names,
            Rights.AuthorizeOperator(actor) is null,
            counts.Above,
            totals,
            counts.Cells.Where(static cell => Rights.IsPartyMember(cell.Category)).Sum(static cell => cell.Own),
            counts.Cells,
            counts.Kinds,
            [.. ratios],
            counts.Children
        );
    }

    /// <summary>How organisations cover the subtree; null where the node is gone by now.</summary>
    public async Task<NodeCoverage?> Coverage(NodeRow node, CancellationToken cancellation)
    {
        if (await Counts(node, Line.Territorial) is not { } counts)
        {
            return null;
        }

        var totals = Composition.From(counts.Cells, counts.Kinds);
        var enterprises = await Enterprises(node.Path, cancellation);
        var seats = await database.First<int>(
            $"""
            select count(distinct s.member) from membership s join node n on n.id = s.node
            where s.kind = 'Seat' and s.until is null and {Below(node.Path)}
            """,
            cancellation
        );
        return new NodeCoverage(
            counts.Position.AsOf,
            totals,
            seats,
            enterprises,
            [new Ratio(Definitions.Joint, totals.JointBranches, totals.Branches), .. enterprises?.Ratios() ?? []]
        );
    }

    /// <summary>Every ratio that tells how the subtree stands today.</summary>
    public async Task<Ratio[]> Ratios(NodeRow node, CancellationToken cancellation) =>
        await Coverage(node, cancellation) is not { } coverage
            ? []
            :
            [
                .. coverage.Organisations.Ratios(),
                await Conversion(node, coverage.Organisations, cancellation),
                .. coverage.Ratios,
            ];

    /// <summary>
    /// The enterprises of the subtree that are in business; null where there is none, so that no ratio has a
    /// denominator.
    /// </summary>
    public async Task<EnterpriseFigures?> Enterprises(string path, CancellationToken cancellation)
    {
        // Three full members make a branch due (rules §2). A declaration counts while the person is there.
        var figures = await database.First<EnterpriseFigures>(
            $"""
            select count(*) as enterprises,
                coalesce(sum(case when e.cover = 'Own' then 1 else 0 end), 0) as own,
                coalesce(sum(case when e.cover = 'Joint' then 1 else 0 end), 0) as joint,
                coalesce(sum(case when e.full_members >= 3 then 1 else 0 end), 0) as due,
                coalesce(sum(case when e.full_members >= 3 and e.cover = 'Own' then 1 else 0 end), 0) as due_founded,
                coalesce(sum(case when e.cover <> 'Own' and e.seat is not null then 1 else 0 end), 0) as seats,
                cast(coalesce(sum(e.staff), 0) as bigint) as staff,
                    cast(coalesce(sum(e.declared), 0) as bigint) as declared
            from (
                select r.cover, r.seat, r.staff,
                    (select count(*) from enterprise_member d where d.enterprise = r.id and d.ended_at is null
                        and d.category = 'Full') as full_members,
                    (select count(*) from enterprise_member d
                        where d.enterprise = r.id and d.ended_at is null and d.category in ('Full', 'Probationary',
                            'Disciplined')) as declared
                from enterprise r join node n on n.id = r.node
                where r.state = 'Active' and {Below(path)}
            ) e
            """,
            cancellation
        );
        return figures is { Enterprises: 0 } ? null : figures;
    }

    /// <summary>The last months, today's among them. The first import is a day like any other.</summary>
    public async Task<RosterGrowth> Growth(NodeRow node, int months, CancellationToken cancellation)
    {
        var now = clock.Now();
        var today = calendar.DateOf(now);
        var first = new DateOnly(today.Year, today.Month, 1).AddMonths(1 - months);
        // Who moves from one roster of the subtree to another came and left on one day: together that is nothing.
        var days = (
            await database.Query<RosterDay>(
                $"""
                select (ms + {(long)calendar.Offset.TotalMilliseconds}) / {DayMs} as day,
                    cast(sum(came) as bigint) as came, cast(sum(gone) as bigint) as gone
                from (
                    select s.since as ms, count(*) as came, 0 as gone from node n join membership s on s.node = n.id
                    where s.kind = 'Home' and {Below(node.Path)} group by s.since
                    union all
                    select s.until as ms, 0 as came, count(*) as gone from node n join membership s on s.node = n.id
                    where s.kind = 'Home' and s.until is not null and {Below(node.Path)} group by s.until
                ) moves
                group by 1 order by 1
                """,
                cancellation
            )
        ).Select(static day => (Date: DateOnly.FromDateTime(DateTime.UnixEpoch.AddDays(day.Day)), day.Came, day.Gone)).ToList();
        var total = days.Where(day => day.Date < first).Sum(static day => day.Came - day.Gone);
        var shown = new List<RosterMonth>();
        for (var month = first; month <= today; month = month.AddMonths(1))
        {
            var inside = days.Where(day => day.Date >= month && day.Date < month.AddMonths(1)).ToList();
            var (came, gone) = (inside.Sum(static day => day.Came), inside.Sum(static day => day.Gone));
            total += came - gone;
            shown.Add(new RosterMonth(month.ToString("yyyy-MM", CultureInfo.InvariantCulture), came, gone, total));
        }

        return new RosterGrowth(now, [.. shown]);
    }

    /// <summary>A page of the people behind one figure, by id.</summary>
    public Task<IReadOnlyList<CountedPerson>> People(
        string path,
        Category category,
        Relation relation,
        string? after,
        CancellationToken cancellation
    ) =>
        database.Query<CountedPerson>(
            $"""
            select m.id as member, m.name, m.category, m.relation, n.name as node_name, n.path
            from node n join member m on m.node = n.id
            where {Below(path)} and m.category = {category} and m.relation = {relation} and m.id > {after ?? ""}
            order by m.id limit {Paging.Default}
            """,
            cancellation
        );

    private async Task<Ratio> Conversion(NodeRow node, Composition totals, CancellationToken cancellation)
    {
        var converted = await Converted(node.Path, clock.Now() - ConversionReach, cancellation);
        return new Ratio(Definitions.Converted, converted, converted + totals.Unregistered);
    }

    /// <summary>Party members who became registered since, and are.</summary>
    private Task<long> Converted(string path, DateTimeOffset since, CancellationToken cancellation) =>
        database.First<long>(
            $"""
            select count(distinct m.id)
            from organisation_change c join member m on m.id = c.subject join node n on n.id = m.node
            where c.kind = 'Standing' and c.at >= {since} and c.from_relation <> 'Registered'
                and c.to_relation = 'Registered'
                and m.relation = 'Registered' and m.category in ('Full', 'Probationary', 'Disciplined')
                and {Below(path)}
            """,
            cancellation
        );

    private Task<NodeCounts?> Counts(NodeRow node, Line line) =>
        grains.GetGrain<ICountsGrain>(ICountsGrain.Key).Read(node.Id, line);

    private static Sql Below(string path) =>
        $"n.path >= {path} and n.path < {Paths.End(path)} and n.dissolved_at is null";

    /// <summary>
    /// Who came onto the rosters and who left them, on a day counted from 1970 in the hub's calendar.
    /// </summary>
    [method: ExplicitConstructor]
    private sealed record RosterDay(long Day, long Came, long Gone);
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class CountsActions
{
    public const string Export = "counts.export";
    public const string Names = "counts.names";
    public const string Recount = "counts.recount";
}
