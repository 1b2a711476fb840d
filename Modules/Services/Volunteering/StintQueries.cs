using System.Globalization;
using System.Text.Json.Serialization;
using Grains.Gatherings;
using Modules.Registry;
using Platform.Storage.Queries;

namespace Modules.Services;

/// <param name="Months">In branches with a quota.</param>
/// <param name="Minutes">Of all confirmed work, whether it counts as a stint or not.</param>
/// <param name="LeastMinutes">How long a stint has to be.</param>
internal sealed record VolunteerYear(
    int Year,
    int Owed,
    int Months,
    int Done,
    int Minutes,
    int LeastMinutes,
    Stint[] Stints
);

/// <param name="Disputed">The person says that <paramref name="Done"/> is wrong, and nobody has decided yet.</param>
internal sealed record ShortPerson(
    [property: NameOf("Member", Line = WithheldLine.IsDropped)] string Name,
    int Owed,
    int Done,
    bool Disputed
)
{
    [JsonIgnore]
    public string? Member { get; init; }
}

/// <param name="People">Absent before 1 October.</param>
internal sealed record ShortBranch([property: JsonIgnore] string Node, string Name, ShortPerson[]? People);

/// <param name="Hosts">Where the look is put on record.</param>
internal sealed record HostedStints([property: JsonIgnore] string[] Hosts, IReadOnlyList<Stint> Stints);

/// <summary>A member's own year, what waits for a host, and who still lacks a stint.</summary>
[PartOf(OptionalPart.Activities)]
internal sealed class StintQueries(HubDatabase database, Quotas quotas, HubCalendar calendar, TimeProvider clock)
    : IFeature,
        IApprovals
{
    internal const int MaxYear = 366;
    private const int ListedFromMonth = 10;

    private DateOnly Today => calendar.DateOf(clock.Now());

    /// <summary>Null for a year in which nothing can have been.</summary>
    public async Task<VolunteerYear?> Find(Actor actor, int? requested = null)
    {
        var (member, year) = (actor.Member, requested ?? Today.Year);
        if (year < 2000 || year > Today.Year)
        {
            return null;
        }

        var (min, owed) = ((await quotas.PolicyOf(year)).Minutes, (await quotas.Owed([member], year))[member]);
        var all = await Read($"s.member = {member} and {In(year)} and s.state <> {StintState.Withdrawn}", int.MaxValue);
        var counting = all.Where(it => it is { State: StintState.Confirmed, FrontLine: true } && it.Minutes >= min)
            .DistinctBy(static it => it.Day)
            .ToHashSet();
        return new VolunteerYear(
            year,
            Rights.IsPartyMember(actor.Category) ? owed.Stints : 0,
            owed.Months,
            await Done(member, year),
            all.Where(static it => it.State == StintState.Confirmed).Sum(static it => it.Minutes),
            min,
            [.. all.Select(it => it with { Counts = counting.Contains(it) })]
        );
    }

    /// <summary>The confirmation is the certificate: for the person and for the host that issued it.</summary>
    public async Task<Stint?> Certificate(Actor actor, string id) =>
        await One(id) is { State: StintState.Confirmed } stint
        && (stint.Member == actor.Member || Hosts.ActsFor(actor, stint.Host))
            ? stint
            : null;

    /// <summary>What waits for the officer's units, and what they confirmed in the past year.</summary>
    public async Task<HostedStints> Hosted(Actor actor)
    {
        var stints = await Read(
            $"""
            s.member <> {Flow.Stint.Barred(actor)} and (({WaitsAt(actor)})
                or (s.host in {Hosts.UnitsOf(actor)} and s.state = 'Confirmed' and s.day > {Today.AddYears(-1)}))
            """
        );
        return new HostedStints([.. stints.Select(static it => it.Host).Distinct()], stints);
    }

    /// <summary>
    /// For a secretary, of their own branch alone, in name order. A secretary who heads the person's enterprise is the
    /// employer, and does not see them.
    /// </summary>
    public async Task<ShortBranch[]> Short(Actor actor)
    {
        var (year, min, branches) = (Today.Year, (await quotas.PolicyOf(Today.Year)).Minutes, new List<ShortBranch>());
        string[] own =
        [
            .. actor
                .Offices.Where(static it => it.Role == Role.Secretary && !OutsideTree.IsOutside(it.Path))
                .Select(static it => it.Node),
        ];
        foreach (
            var (node, name) in await database.Query<(string, string)>(
                $"select id, name from node where id in {own} order by path"
            )
        )
        {
            var people =
                Today.Month < ListedFromMonth
                    ? null
                    : await database.Query<(string Id, string Name, int Done, long Disputes)>(
                        $"""
                        select m.id, m.name, {Counted(year, min)},
                            (select count(*) from correction c where c.member = m.id and c.about = {About(year)}
                            and c.state = 'Open')
                        from member m join node n on n.id = m.node
                        where (n.id = {node} or (n.parent = {node} and n.kind = 'Group')) and {Rosters.PartyMember}
                            and not exists (
                            select 1 from enterprise e join enterprise_member d on d.enterprise = e.id
                                where e.holder = {actor.Member} and d.member = m.id and d.ended_at is null)
                        order by m.name, m.id
                        """
                    );
            var owed = await quotas.Owed([.. people?.Select(static it => it.Id) ?? []], year);
            branches.Add(
                new ShortBranch(
                    node,
                    name,
                    people
                        ?.Select(it => new ShortPerson(it.Name, owed[it.Id].Stints, it.Done, it.Disputes > 0)
                        {
                            Member = it.Id,
                        })
                        .Where(static it => it.Done < it.Owed)
                        .ToArray()
                )
            );
        }

        return [.. branches];
    }

    async Task<IEnumerable<OpenRequest>> IApprovals.Requests(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        Hosts.UnitsOf(officer) is []
            ? []
            : (await Read(WaitsAt(officer))).Select(static it => new OpenRequest(
                Stints.ApprovalOf(it),
                new WorkItem(WorkItemKind.Stint, it.Id, null, it.ReportedAt, null)
                {
                    To = "/org/volunteering",
                    Name = new WorkItemName(it.Name, it.Member),
                }
            ));

    private static Sql Desk => Flow.Stint.DeskOf($"s.host", $"s.member");

    private static Sql WaitsAt(Actor officer) =>
        $"s.state = 'Reported' and s.host in ({OfficerScope.Near(Hosts.UnitsOf(officer))}) and {Desk} in {Hosts.UnitsOf(officer)}";

    internal async Task<Stint?> One(string id) => await Read($"s.id = {id}") is [var stint] ? stint : null;

    /// <summary>
    /// For 有误: the figure's stored name, its value now, and the officers who decided its stints. Null if there is no
    /// such figure.
    /// </summary>
    internal async Task<DisputedFigure?> Figure(string member, string? about) =>
        Enumerable.Range(Today.Year - 1, 2).FirstOrDefault(it => About(it) == about) is > 0 and var year
            ? new DisputedFigure(
                About(year),
                (await Done(member, year)).ToString(CultureInfo.InvariantCulture),
                await database.Query<string>(
                    $"select distinct s.decided_by from stint s where s.member = {member} and {In(year)} and s.decided_by is not null"
                )
            )
            : null;

    private async Task<int> Done(string member, int year)
    {
        var min = (await quotas.PolicyOf(year)).Minutes;
        return Math.Max(
            0,
            await database.First<int>($"select {Counted(year, min)} from member m where m.id = {member}")
        );
    }

    private static string About(int year) => $"{year}/stints";

    /// <summary>The stints of the member <c>m</c>: one a day, and what was decided on a dispute is added.</summary>
    private static Sql Counted(int year, int min) =>
        $"""
            (select count(distinct s.day) from stint s where s.member = m.id and {In(year)}
                and s.state = 'Confirmed' and s.front_line = 1 and s.minutes >= {min})
                + (select cast(coalesce(sum(cast(c.wanted as bigint) - cast(c.was as bigint)), 0) as bigint)
                    from correction c
                    where c.member = m.id and c.about = {About(year)} and c.state = 'Applied')
            """;

    private static Sql In(int year) => $"s.day >= {new DateOnly(year, 1, 1)} and s.day <= {new DateOnly(year, 12, 31)}";

    private Task<IReadOnlyList<Stint>> Read(Sql which, int max = Paging.Max) =>
        database.Query<Stint>(
            $"""
            select s.id, s.member, m.name, s.host, n.name as host_name, s.day, s.minutes, s.front_line, s.work, s.state,
                s.answer, s.decided_at, s.at as reported_at, case when s.state = 'Reported' then {Desk} end as desk
                from stint s join member m on m.id = s.member join node n on n.id = s.host
            where {which} order by case when s.state = 'Reported' then 0 else 1 end, s.day desc, s.at, s.id limit {max}
            """
        );
}
