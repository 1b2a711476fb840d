using System.Text.Json.Serialization;

namespace Modules.Registry;

/// <summary>Somebody who was invited or visited. Id and name are absent where the reader may not know who it is.</summary>
/// <param name="Key">Of the first invitation or visit, which was at <paramref name="At"/> on the roster of <paramref name="NodeName"/>.</param>
/// <param name="Home">Path of the member's roster today.</param>
[method: ExplicitConstructor]
public sealed record SoughtMember(
    [property: JsonIgnore] string Key,
    string? Member,
    [property: NameOf("Member", At = "Home")] string? Name,
    string NodeName,
    [property: JsonIgnore] string Path,
    [property: JsonIgnore] string Home,
    DateTimeOffset At,
    DateTimeOffset? FoundAt
);

/// <summary>A grid and the Party members who declared themselves through its card. Those whom an officer turned away are not counted.</summary>
[method: ExplicitConstructor]
public sealed record GridCard(string Node, string Name, [property: JsonIgnore] string Path, int Found, int Waiting);

/// <summary>Pocket members who came back: after an invitation or a visit, or by the card of a grid.</summary>
public sealed class FoundAgain(HubDatabase database, DistrictTotals districts, HubCalendar calendar)
    : IFeature,
        IFigures,
        ITallies
{
    public static readonly Definition Figure = new(
        "foundAgain",
        "口袋党员找回",
        "Pocket members found again",
        "其中在邀请或寻访后 12 个月内转为在册的党员，每人只算一次",
        "those of them who were registered within 12 months of an invitation or visit, each counted once",
        "受到邀请或寻访的党员",
        "members who were invited or visited"
    );

    public int Position => 20;

    IReadOnlyList<Definition> IFigures.Defines => [Figure];

    /// <summary>
    /// A member belongs to the period and node of their first invitation or visit, so that no sum counts anybody twice.
    /// </summary>
    Task<IReadOnlyList<NodeShare>> IFigures.Shares(
        Definition figure,
        Stretch stretch,
        Period period,
        CancellationToken cancellation
    ) => Shares(stretch, $"o.at >= {period.Begins(calendar)} and o.at < {period.Ends(calendar)}", cancellation);

    public async Task<Ratio> Ever(string path, CancellationToken cancellation = default) =>
        Catalogue.Sum(
            Figure,
            (await districts.Read(path, Tally, cancellation)).Counts.Select(static it => (it.Found, it.Sought))
        );

    /// <summary>The people behind the figure, in tree order.</summary>
    public Task<IReadOnlyList<SoughtMember>> People(string path, ListMark after, CancellationToken cancellation) =>
        districts.Page(
            path,
            Tally,
            static it => it.Sought > 0,
            after,
            stretch => Sought(stretch, after, cancellation),
            cancellation: cancellation
        );

    public Task<IReadOnlyList<GridCard>> Grids(string path, ListMark after, CancellationToken cancellation) =>
        database.Query<GridCard>(
            $"""
            select n.id as node, n.name, n.path,
                (select count(*) from declaration d where d.grid = n.id and d.state <> 'Answered'
                    and d.category in ('Full', 'Probationary', 'Disciplined')) as found,
                (select count(*) from declaration d where d.grid = n.id and d.state = 'Waiting'
                    and d.category in ('Full', 'Probationary', 'Disciplined')) as waiting
            from node n where n.kind in ('Cluster', 'Grid') and n.kind = 'Grid' and {after.After(path, $"n.id")}
            order by n.path limit {ListMark.PageSize}
            """,
            cancellation
        );

    IEnumerable<Tally> ITallies.Ready(DateOnly today) => [Tally];

    private Tally<Search> Tally => new("sought", async (stretch, _) =>
        {
            var (found, sought) = NodeShare.Sum(await Shares(stretch, $"1 = 1", default));
            return new Search(found, sought);
        });

    private Task<IReadOnlyList<SoughtMember>> Sought(Stretch stretch, ListMark after, CancellationToken cancellation) =>
        database.Query<SoughtMember>(
            $"""
            select o.id as "key", o.member, m.name, {BranchOfGroup.PlaceName(
                $"n"
            )} as node_name, n.path, h.path as home, o.at,
                {FoundAt} as found_at
            from node n cross join outreach o cross join member m cross join node h
            where {after.After(stretch, $"o.id")} and o.node = n.id and m.id = o.member and h.id = m.node
                and {IsFirst} order by n.path, o.id limit {ListMark.PageSize}
            """,
            cancellation
        );

    private Task<IReadOnlyList<NodeShare>> Shares(Stretch stretch, Sql when, CancellationToken cancellation) =>
        database.Query<NodeShare>(
            $"""
            select n.id as node, n.path, count({FoundAt}) as numerator, count(*) as denominator
            from node n cross join outreach o
            where {Subtree.Below(stretch)} and o.node = n.id and {when} and {IsFirst} group by n.path, n.id
            """,
            cancellation
        );

    private static Sql IsFirst =>
        $"not exists (select 1 from outreach p where p.member = o.member and (p.at < o.at or (p.at = o.at and p.id < o.id)))";

    private static Sql FoundAt =>
        $"""
            (select min(c.at) from outreach a cross join organisation_change c
                where a.member = o.member and c.subject = a.member and c.kind = 'Standing'
                    and c.to_relation = 'Registered' and c.from_relation <> 'Registered'
                    and c.at >= a.at and c.at <= a.counts_until)
            """;

    private sealed record Search(long Found, long Sought);
}
