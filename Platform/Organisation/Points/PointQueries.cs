using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>Totals of the local date, of the local month, and of all time.</summary>
[method: ExplicitConstructor]
public sealed record PointTotals(int Today, int Month, int Total);

/// <summary>A rule in force with what it gave today; no cap where <paramref name="Cap"/> is absent.</summary>
[method: ExplicitConstructor]
public sealed record PointsByRule(string Rule, string Zh, string En, int Today, int? Cap);

/// <summary>One entry of the ledger with its rule's sentence and what earned it.</summary>
/// <param name="Origin">The source as stored.</param>
[method: ExplicitConstructor]
public sealed record EarnedPoints(
    long Seq,
    string Rule,
    string Zh,
    string En,
    int Points,
    DateTimeOffset At,
    DateOnly Date,
    [property: JsonIgnore] string Origin,
    [property: JsonIgnore] string? Topic
)
{
    public PointSource Source => PointSource.From(Origin, Topic);

    /// <summary>The kind of the gathering that earned it.</summary>
    public GatheringType? Kind { get; init; }

    public bool Reversal { get; init; }

    /// <summary>The points were taken back because their meeting was voided.</summary>
    public bool? Voided { get; init; }
}

/// <summary>What earned points: a gathering, maybe one of its messages, or a reflection. All absent for what has no page, such as a visit.</summary>
/// <param name="Topic">Of the gathering, or the title of the item.</param>
/// <param name="Item">The study item.</param>
public sealed record PointSource(string? Gathering, string? Topic, long? Seq, string? Item = null)
{
    /// <summary>Reads a source such as <c>g-…/17</c>.</summary>
    public static PointSource From(string source, string? topic)
    {
        var (place, seq) = source.Split('/', 2) is [var before, var after]
            ? (before, long.TryParse(after, out var entry) ? entry : (long?)null)
            : (source, null);
        return RoomId.IsMeeting(place) ? new PointSource(place, topic, seq)
            : RoomId.IsStudyItem(place) ? new PointSource(null, topic, seq, place)
            : new PointSource(null, null, null);
    }
}

/// <summary>A member's own points.</summary>
public sealed class PointQueries(HubDatabase database, IEnumerable<IPointOrigin> origins, IGatheringHistory gatherings)
    : IFeature
{
    /// <param name="today">The day in the hub's calendar.</param>
    public async Task<PointTotals> Totals(string member, DateOnly today, CancellationToken cancellation = default)
    {
        var month = new DateOnly(today.Year, today.Month, 1);
        return (
            await database.First<PointTotals>(
                $"""
                select (select cast(coalesce(sum(points), 0) as bigint) from ledger where member = {member}) as total,
                    cast(coalesce(sum(points), 0) as bigint) as month,
                    cast(coalesce(sum(case when local_date = {today} then points else 0 end), 0) as bigint) as today
                from ledger where member = {member} and local_date >= {month} and local_date < {month.AddMonths(1)}
                """,
                cancellation
            )
        )!;
    }

    /// <summary>
    /// The rules in force, each in its latest version. A cap that rules share is shown less what the others have used.
    /// </summary>
    public async Task<IReadOnlyList<PointsByRule>> Rules(
        string member,
        DateOnly today,
        CancellationToken cancellation = default
    )
    {
        var rules = await InForce(member, today, cancellation);
        var sharing = rules.ToLookup(static it => PointRules.CapOf(it.Rule));
        return
        [
            .. sharing.SelectMany(static all =>
                all.Select(it => it with { Cap = it.Cap + it.Today - all.Sum(static other => other.Today) })
            ),
        ];
    }

    private Task<IReadOnlyList<PointsByRule>> InForce(string member, DateOnly today, CancellationToken cancellation) =>
        database.Query<PointsByRule>(
            $"""
            select r.id as rule, r.zh, r.en, r.daily_cap as cap,
                (select cast(coalesce(sum(l.points), 0) as bigint) from ledger l
                    where l.member = {member} and l.local_date = {today} and l.rule = r.id) as today
            from point_rule r
            where r.version = (
                select max(n.version) from point_rule n where n.id = r.id and n.from_date <= {today}
                    and (n.to_date is null or n.to_date >= {today}))
            order by r.id
            """,
            cancellation
        );

    /// <summary>A page of entries, the newest first; what is null is not asked.</summary>
    /// <param name="before">Continue below this seq.</param>
    public Task<IReadOnlyList<EarnedPoints>> Page(
        string member,
        string? rule = null,
        DateOnly? day = null,
        long? before = null,
        CancellationToken cancellation = default
    ) =>
        database.Query<EarnedPoints>(
            $"""
            select l.seq, l.rule, coalesce(r.zh, l.rule) as zh, coalesce(r.en, l.rule) as en, l.points, l.at,
                l.local_date as "date", l.source as origin,
                {Sql.FirstOf(origins.Select(static origin => origin.Title(OriginId)))} as topic,
                l.reversal, ({gatherings.TypeOf(OriginId)}) as kind,
                case when l.reversal = 1 and {gatherings.WasVoidedAt(OriginId, $"l.at")} then 1 end as voided
            from ledger l
            left join point_rule r on r.id = l.rule and r.version = l.rule_version
            where l.member = {member} and l.seq < {before ?? long.MaxValue}
                and ({rule ?? ""} = '' or l.rule = {rule ?? ""})
                and l.local_date >= {day ?? DateOnly.MinValue} and l.local_date <= {day ?? DateOnly.MaxValue}
            order by l.seq desc limit {Paging.Default}
            """,
            cancellation
        );

    // A source begins with the id of its gathering or item: 24 characters.
    private static Sql OriginId => $"substr(l.source, 1, 24)";
}
